// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import static org.apache.zeppelin.clustering.confinement.Access.CLOSED;
import static org.apache.zeppelin.clustering.confinement.Access.READ_ONLY;
import static org.apache.zeppelin.clustering.confinement.Access.WRITABLE;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.confinement.Access;
import org.apache.zeppelin.clustering.fixtures.OutsideTmp;
import org.apache.zeppelin.clustering.zeppelin.folders.ParagraphFolders.Need;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests which folders a confined process gets, and which are refused. */
public class ParagraphFoldersTest {

  @Rule public final TemporaryFolder folder = OutsideTmp.folder();

  private final Map<String, String> properties = new HashMap<>();
  private FolderSite site;
  private Need need = Need.ALL;

  @Before
  public void install() throws IOException {
    site = new FolderSite(folder.getRoot().toPath());
  }

  private void assertAccess(Access expected, String... names) throws IOException {
    properties.replaceAll((name, value) -> value.replace("TOP", site.top.toString()));
    String programs = NamedPrograms.lines(properties);
    for (String name : names) {
      assertEquals(
          name, expected, site.folders().open(need, programs).access(site.top.resolve(name)));
    }
  }

  private void assertRefused(String folders, String reason) {
    site.set(Settings.INTERPRETER_FOLDERS, folders);
    String message =
        assertThrows(folders, IOException.class, () -> assertAccess(CLOSED, "")).getMessage();
    assertTrue(message, message.replace(site.top.toString(), "TOP").contains(reason));
  }

  @Test
  public void onlyAnInterpreterWithFilesGetsTheFoldersOfUsers() throws IOException {
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/data, TOP/rates:ro, TOP/rates/mine:rw");
    site.set(Settings.WORKING_DIR, "TOP/shared");
    assertAccess(WRITABLE, "data/x", "rates/mine", "shared", "account/paragraphs/home", "/tmp");
    assertAccess(READ_ONLY, "rates", "zeppelin/bin", "/etc/hosts");
    assertAccess(CLOSED, "", "account", "backup", "zeppelin", "zeppelin/conf/shiro.ini");
    need = Need.LOCAL;
    assertAccess(CLOSED, "shared");
    need = Need.NONE;
    assertAccess(CLOSED, "data", "rates", "account/paragraphs/home");
  }

  @Test
  public void noFolderIsOpenedThatHasAnythingOfTheServer() throws IOException {
    site.set(Settings.SECRET_FILE, site.file("a/keys/secret", "").toString());
    Files.createSymbolicLink(site.top.resolve("backup"), site.folder("b"));
    site.set(Settings.BACKUP_DIR, "TOP/backup/backups");
    site.set(Settings.MIRROR_URL, "file://" + site.folder("c/notes.git"));
    site.file("zeppelin/conf/zeppelin-env.sh", "[ -f x ] && . TOP/d/site.sh # of the site");
    site.file("d/site.sh", "");
    site.classPath.add(site.top + "/e/lib/*");
    site.file("zeppelin/conf/shiro.ini", "kerberos.keytab = TOP/f/http.keytab");
    for (String name : List.of("a", "b", "c", "f")) {
      assertRefused("TOP/" + name + ":ro", "which the server keeps private");
    }
    for (String name : List.of("d", "e", "e/lib/work")) {
      assertRefused("TOP/" + name, "from which the server runs programs");
    }
    assertRefused("TOP/b/backups/monday:ro", "is inside TOP/b/backups");
    assertRefused("TOP/zeppelin/data", "Zeppelin's own folder");
    for (String name : List.of("", "/bin", "/.local", "/.config/systemd")) {
      assertRefused("TOP/account" + name, "the home of the server's account");
    }
    assertRefused("TOP/account/.ssh:ro", "private");
    Files.createSymbolicLink(site.top.resolve("link"), site.top.resolve("zeppelin/cluster"));
    assertRefused("TOP/link:ro", "TOP/zeppelin/cluster");
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/account/data,TOP/d:ro");
    assertAccess(WRITABLE, "account/data");
  }

  @Test
  public void aFolderIsNotReadOnlyInsideAWritableOne() {
    assertRefused("TOP/data,TOP/data/rates:ro", "cannot be read-only");
  }

  @Test
  public void aLinkThatParagraphsCanChangeOpensNothing() throws IOException {
    site.folder("data/venv/bin");
    Files.createSymbolicLink(site.top.resolve("data/venv/bin/python"), site.file("backup/x", ""));
    Files.createSymbolicLink(site.top.resolve("data/more"), site.top.resolve("backup"));
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/data");
    properties.put("zeppelin.python", "TOP/data/venv/bin/python");
    properties.put("SPARK_HOME", "TOP/data");
    properties.put("spark.kerberos.keytab", "TOP/data/more/x");
    assertAccess(CLOSED, "backup", "backup/x");
    assertRefused("TOP/data,TOP/data/more", "a link that paragraphs could change");
  }

  @Test
  public void theProgramsOfASettingAreReadable() throws IOException {
    site.folder("conda/lib");
    site.folder("venv/lib");
    site.folder("venv/bin");
    Files.createSymbolicLink(
        site.top.resolve("venv/bin/python"), site.file("conda/bin/python3", ""));
    Files.createSymbolicLink(site.folder("spark").resolve("conf"), site.folder("spark-conf"));
    site.file("tickets/db.keytab", "");
    site.file("zeppelin/conf/other.keytab", "");
    properties.put("zeppelin.python", "TOP/venv/bin/python");
    properties.put("SPARK_HOME", "TOP/spark");
    properties.put("spark.jars", "hdfs:///x.jar,file://TOP/jars/a.jar");
    properties.put("zeppelin.jdbc.keytab.location", "TOP/tickets/db.keytab");
    properties.put("spark.kerberos.keytab", "TOP/zeppelin/conf/other.keytab");
    properties.put("PYTHONPATH", "TOP/zeppelin:TOP/zeppelin/notebook:TOP/modules");
    properties.put("DATA_HOME", "TOP/data");
    assertAccess(READ_ONLY, "conda/lib", "venv", "spark", "spark-conf", "jars/a.jar", "tickets");
    assertAccess(READ_ONLY, "modules");
    assertAccess(CLOSED, "jars", "data", "zeppelin/conf/other.keytab", "zeppelin/notebook");
  }

  @Test
  public void theSettingsOfSparkNameProgramsToo() throws IOException {
    site.file(
        "spark/conf/spark-env.sh",
        "BASE=TOP/hadoop\nexport HADOOP_CONF_DIR=\"${UNSET:-TOP/x}\" # TOP/y\nHADOOP_HOME=$BASE/3");
    site.file(
        "spark/conf/spark-defaults.conf", "spark.jars TOP/a.jar,TOP/b.jar\n#spark.files TOP/c");
    properties.put("SPARK_HOME", "TOP/spark");
    properties.put("SPARK_SUBMIT_OPTIONS", "--jars TOP/d.jar --master spark://host/TOP/e");
    assertAccess(READ_ONLY, "x", "hadoop/3", "a.jar", "b.jar", "d.jar");
    assertAccess(CLOSED, "y", "hadoop", "c", "e");
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/spark");
    assertAccess(CLOSED, "x", "a.jar");
  }

  @Test
  public void aDatabaseGetsItsKeysAndTheLaunchNoPassword() throws IOException {
    need = Need.NONE;
    site.file("certs/root.crt", "");
    site.file("vault/db.jceks", "");
    properties.put(
        "default.url", "jdbc:postgresql://db/x?password=s3cret&sslrootcert=TOP/certs/root.crt");
    properties.put("default.jceks.file", "jceks://fileTOP/vault/db.jceks");
    properties.put("ssl.keyStorePassword", "/s3cret");
    assertAccess(READ_ONLY, "certs", "vault");
    assertFalse(NamedPrograms.lines(properties).contains("s3cret"));
  }

  @Test
  public void whatNoSettingNamesIsFoundByASearch() throws IOException {
    site.set(Settings.INTERPRETER_HOME, "TOP/old");
    site.file("account/.bashrc", "cd TOP/old/work\n# . TOP/old/a\nPATH=$HOME/bin:$PATH");
    assertEquals(List.of(), Exposures.of(site.folders()));
    site.file("old/saved/first/conf/notebook-authorization.json", "{}");
    site.file("old/.zeppelin-login", "");
    site.file("account/.profile", "  . TOP/old/conda/conda.sh");
    String found = String.join("\n", Exposures.of(site.folders()));
    for (String part : List.of("old/saved/first.", "old/.zeppelin-login", "conda/conda.sh")) {
      assertTrue(found, found.contains(part));
    }
  }

  @Test
  public void ofConfOnlyTheStartFilesAreReadable() throws IOException {
    site.file(
        "zeppelin/conf/zeppelin-env.sh",
        "if true; then . \"$(dirname \"$0\")/site.sh\"; fi\n# . backup.sh\nsource $NOT_SET/more.sh");
    for (String name : List.of("site.sh", "more.sh", "backup.sh", "log4j2.properties")) {
      site.file("zeppelin/conf/" + name, "");
    }
    for (String name : List.of("zeppelin-env.sh", "site.sh", "more.sh", "log4j2.properties")) {
      assertAccess(READ_ONLY, "zeppelin/conf/" + name);
    }
    assertAccess(CLOSED, "zeppelin/conf/backup.sh");
  }

  @Test
  public void theKeytabOfTheLoginIsClosedUnlessSparkNeedsIt() throws IOException {
    site.file("zeppelin/conf/shiro.ini", "kerberos.keytab = " + site.file("keys/http.keytab", ""));
    when(site.zeppelin.getString(ConfVars.ZEPPELIN_SERVER_KERBEROS_KEYTAB))
        .thenReturn(site.file("keys/spark.keytab", "").toString());
    assertAccess(CLOSED, "keys/http.keytab");
    when(site.zeppelin.getString(ConfVars.ZEPPELIN_SERVER_KERBEROS_KEYTAB))
        .thenReturn(site.top + "/keys/http.keytab");
    assertAccess(READ_ONLY, "keys");
  }

  @Test
  public void aSecretWithoutAFolderOfItsOwnInTheSystemIsNamed() {
    site.set(Settings.SECRET_FILE, "/etc/cluster-secret");
    assertRefused("none", "it has /etc/cluster-secret");
  }

  @Test
  public void noBackupGoesWhereAParagraphReads() throws IOException {
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/rates:ro");
    site.set(Settings.WORKING_DIR, "TOP/shared");
    Files.createSymbolicLink(site.top.resolve("link"), Path.of("/var/tmp"));
    for (String name :
        List.of("/tmp/b", "/etc/b", "rates/b", "shared/b", "link/b", "account/paragraphs/home")) {
      Path target = site.top.resolve(name);
      assertThrows(
          name, IllegalArgumentException.class, () -> site.folders().requireClosed(target));
    }
    assertEquals(site.top.resolve("b"), site.folders().requireClosed(site.top.resolve("b")));
  }

  @Test
  public void anErrorNamesTheClosedPathsOfItsCode() {
    site.set(Settings.INTERPRETER_FOLDERS, "TOP/data");
    for (String code :
        List.of("open('TOP/x.csv')", "cat TOP/x.csv", "read(\"file://TOP/x.csv\")")) {
      assertTrue(code, explain(code).orElse("").contains("names " + site.top + "/x.csv."));
    }
    for (String code :
        List.of(
            "open('TOP/data/x')", "/bin/sh /tmp/x", "hdfs://nTOP/x", "a /no-such-top", "xTOP")) {
      assertEquals(code, Optional.empty(), explain(code));
    }
  }

  private Optional<String> explain(String code) {
    return ClosedPaths.explain(code.replace("TOP", site.top.toString()), site.folders(), true, "");
  }

  @Test
  public void aListThatWouldBeMisreadIsRefused() {
    for (String text :
        List.of(
            "data", "/a /b", "/a;/b", "/a:/b", "/a:r", "~/data", "/a,/a:ro", "/a,none", "\"/a\"")) {
      assertThrows(
          text, InvalidSettingException.class, () -> site.set(Settings.INTERPRETER_FOLDERS, text));
    }
    site.set(Settings.INTERPRETER_FOLDERS, " /b/:RO, /my data,");
    assertEquals("/b:ro,/my data", site.settings.text(Settings.INTERPRETER_FOLDERS));
  }
}
