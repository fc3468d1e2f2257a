// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.io.File;
import java.net.URI;
import java.security.PrivilegedActionException;
import java.security.PrivilegedExceptionAction;
import java.util.Base64;
import java.util.Map;
import javax.security.auth.Subject;
import javax.security.auth.login.AppConfigurationEntry;
import javax.security.auth.login.Configuration;
import javax.security.auth.login.LoginContext;
import javax.security.auth.login.LoginException;
import org.ietf.jgss.GSSContext;
import org.ietf.jgss.GSSException;
import org.ietf.jgss.GSSManager;
import org.ietf.jgss.GSSName;
import org.ietf.jgss.Oid;

/** Proves the user's Kerberos ticket to a web server (SPNEGO), as {@code curl --negotiate} does. */
final class Negotiation {

  static final String SCHEME = "Negotiate";

  private static final String SPNEGO = "1.3.6.1.5.5.2";
  private static final String CONFIGURATION = "java.security.krb5.conf";

  /** Reads the cache of {@code kinit}. Java's default would ask for a password. */
  private static final Configuration TICKET_CACHE =
      new Configuration() {
        @Override
        public AppConfigurationEntry[] getAppConfigurationEntry(String name) {
          return new AppConfigurationEntry[] {
            new AppConfigurationEntry(
                "com.sun.security.auth.module.Krb5LoginModule",
                AppConfigurationEntry.LoginModuleControlFlag.REQUIRED,
                Map.of("useTicketCache", "true", "doNotPrompt", "true"))
          };
        }
      };

  private Negotiation() {}

  /**
   * Returns the value of the header {@code Authorization}, which is valid for one request.
   *
   * @throws CommandException if the user has no ticket, or gets none for this server
   */
  static String authorization(URI server) throws CommandException {
    // Java reads KRB5CCNAME, but not this variable of kinit.
    String file = System.getenv("KRB5_CONFIG");
    if (file != null && System.getProperty(CONFIGURATION) == null) {
      System.setProperty(CONFIGURATION, file.split(File.pathSeparator, -1)[0]);
    }
    Subject user = new Subject();
    try {
      new LoginContext("zeppelin-cluster", user, null, TICKET_CACHE).login();
    } catch (LoginException e) {
      throw new CommandException(
          ExitStatus.NOT_PERMITTED,
          server
              + " requires a Kerberos ticket: run kinit, or use --login FILE with an API token."
              + " Java reads only a ticket cache that is a file, as with KRB5CCNAME=FILE:path");
    }
    try {
      byte[] token = Subject.doAs(user, (PrivilegedExceptionAction<byte[]>) () -> token(server));
      return SCHEME + " " + Base64.getEncoder().encodeToString(token);
    } catch (PrivilegedActionException e) {
      throw new CommandException(
          ExitStatus.NOT_PERMITTED,
          server
              + " requires a Kerberos ticket, but there is none for HTTP/"
              + server.getHost()
              + ": "
              + e.getCause().getMessage()
              + ". Give --url the host name that browsers use");
    }
  }

  private static byte[] token(URI server) throws GSSException {
    GSSManager manager = GSSManager.getInstance();
    GSSName service = manager.createName("HTTP@" + server.getHost(), GSSName.NT_HOSTBASED_SERVICE);
    GSSContext context =
        manager.createContext(service, new Oid(SPNEGO), null, GSSContext.DEFAULT_LIFETIME);
    try {
      return context.initSecContext(new byte[0], 0, 0);
    } finally {
      context.dispose();
    }
  }
}
