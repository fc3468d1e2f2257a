// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assume.assumeTrue;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;

/** The suite for logins with Samba as a domain controller, which serves only LDAP. Needs root. */
public class ActiveDirectoryIT extends DirectoryLogin {

  private static final String USERS = ",CN=Users,DC=example,DC=com";

  /** One process, because each start of samba-tool takes a second. */
  private static final String ACCOUNTS =
      String.join(
          "\n",
          "import sys",
          "from samba import auth, param, samdb",
          "settings = param.LoadParm()",
          "settings.load('etc/smb.conf')",
          "db = samdb.SamDB('private/sam.ldb', session_info=auth.system_session(), lp=settings)",
          "db.set_pwdProperties('0')",
          "db.set_minPwdLength('0')",
          "db.newuser('zeppelin', sys.argv[1])",
          "db.setpassword('(sAMAccountName=Administrator)', sys.argv[1])",
          "for user in 'ann bob eve max kim lee'.split(): db.newuser(user, 'of-' + user)",
          "for group, users in ('zeppelin-admins', 'ann max'), ('analysts', 'ann bob max kim lee'):",
          "  db.newgroup(group)",
          "  db.add_remove_group_members(group, users.split())");

  /** Samba's port is fixed, so each run takes another loopback address. */
  private final String address = "127.98." + (1 + new Random().nextInt(250)) + ".1";

  @Override
  void start() throws Exception {
    assumeTrue("Samba needs root", RealCluster.hasMachines());
    String samba = program("samba");
    Path home = folder.newFolder("samba").toPath();
    // Without a network, the tool cannot ask a name server.
    String provision =
        "unshare --net samba-tool domain provision -s /dev/null --targetdir=\"$PWD\""
            + " --realm=EXAMPLE.COM --domain=EXAMPLE --server-role=dc --dns-backend=NONE"
            + " --host-name=dc --host-ip=127.0.0.1"
            + " --option='vfs objects=dfs_samba4 acl_xattr xattr_tdb'"
            + " && unshare --net /usr/bin/python3 -c \"$1\" \"$2\"";
    cluster.execute(
        List.of("sh", "-c", "cd \"$0\" && " + provision, home.toString(), ACCOUNTS, SECRET));
    List<String> command =
        new ArrayList<>(
            List.of(
                samba,
                "-s",
                "etc/smb.conf",
                "--foreground",
                "--no-process-group",
                "--debug-stdout",
                "--model=single"));
    for (String option :
        List.of(
            "server services=ldap",
            "interfaces=" + address + "/8",
            "bind interfaces only=yes",
            "tls enabled=no",
            "ldap server require strong auth=no",
            "pid directory=" + home,
            "ncalrpc dir=" + home.resolve("rpc"),
            "winbindd socket directory=" + home.resolve("winbind"),
            "log file=" + home.resolve("log"))) {
      command.add("--option=" + option);
    }
    directory = started(LocalProgram.start(home, address, 389, command.toArray(new String[0])));
    startBalancer();
    addToConf(
        "jndi.properties",
        example("Active Directory", "properties").getBytes(StandardCharsets.UTF_8));
    Map<String, String> changes =
        Map.of(
            "ldaps://dc.example.com:636", "ldap://" + address, "[main]", "[main]\n" + WITH_CACHE);
    launch(SERVERS, shiroOfPage("Active Directory", changes), SHORT_AGE);
  }

  @Override
  void removeRolesOfMax() throws Exception {
    removeMember(
        "ldap://" + address,
        "Administrator@example.com",
        "CN=max" + USERS,
        "CN=zeppelin-admins" + USERS,
        "CN=analysts" + USERS);
  }
}
