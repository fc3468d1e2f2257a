// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;
import org.junit.Test;

public class ServerSecretsTest {

  @Test
  public void secretSettingsAreRecognisedByTheirNames() {
    assertTrue("after 0.12.1", ServerSecrets.isSecret("zeppelin.assistant.openai.api.key", "x"));
    assertEquals(
        new TreeSet<>(
            Set.of(
                "zeppelin.credentials.encryptKey",
                "zeppelin.notebook.azure.connectionString",
                "zeppelin.notebook.git.remote.access-token",
                "zeppelin.notebook.oss.accesskeyid",
                "zeppelin.notebook.oss.accesskeysecret",
                "zeppelin.notebook.run.servicecontext",
                "zeppelin.ssl.key.manager.password",
                "zeppelin.ssl.keystore.password",
                "zeppelin.ssl.pem.key.password",
                "zeppelin.ssl.truststore.password",
                "zeppelinhub.user.key")),
        Arrays.stream(ConfVars.values())
            .map(ConfVars::getVarName)
            .filter(name -> ServerSecrets.isSecret(name, "value"))
            .collect(Collectors.toCollection(TreeSet::new)));
  }

  @Test
  public void environmentVariablesAreAsSecretAsTheirSettings() {
    for (ConfVars setting : ConfVars.values()) {
      assertEquals(
          setting.name(),
          ServerSecrets.isSecret(setting.getVarName(), "value"),
          ServerSecrets.isSecret(setting.name(), "value"));
    }
  }

  @Test
  public void secretsAreEmptiedExceptThoseThatProcessesNeed() {
    Map<String, String> settings =
        new HashMap<>(
            Map.of(
                "zeppelin.ssl.keystore.password", "pw",
                "zeppelin.notebook.mongo.uri", "mongodb://sa:pw@host/notes",
                "zeppelin.proxy.password", "pw",
                "zeppelin.interpreter.dep.mvnRepo", "https://sa:pw@host/",
                "zeppelin.server.port", "8080"));
    settings.put("zeppelin.server.html.head.addon", null);
    ServerSecrets.removeFrom(settings);
    Map<String, String> expected =
        new HashMap<>(
            Map.of(
                "zeppelin.ssl.keystore.password", "",
                "zeppelin.notebook.mongo.uri", "",
                "zeppelin.proxy.password", "pw",
                "zeppelin.interpreter.dep.mvnRepo", "https://sa:pw@host/",
                "zeppelin.server.port", "8080"));
    expected.put("zeppelin.server.html.head.addon", null);
    assertEquals(expected, settings);
  }

  @Test
  public void processInheritsNoServerSecretsButKeepsItsOwn() {
    Map<String, String> server =
        Map.of(
            "ZEPPELIN_CREDENTIALS_ENCRYPT_KEY", "key",
            "ZEPPELIN_CLUSTER_SECRET_FILE", "conf/secret",
            "ZEPPELIN_SSL_KEYSTORE_PASSWORD", "pw",
            "AWS_SECRET_ACCESS_KEY", "aws",
            "ZEPPELIN_HOME", "/opt/zeppelin");
    Map<String, String> process = new HashMap<>(server);
    process.put("ZEPPELIN_SSL_KEYSTORE_PASSWORD", "of the interpreter's own properties");
    ServerSecrets.removeFromEnvironment(process, server);
    assertEquals(
        Map.of(
            "ZEPPELIN_SSL_KEYSTORE_PASSWORD", "of the interpreter's own properties",
            "AWS_SECRET_ACCESS_KEY", "aws",
            "ZEPPELIN_HOME", "/opt/zeppelin"),
        process);
  }
}
