// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.Visitor.expect;
import static org.apache.zeppelin.clustering.real.Visitor.location;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.clustering.ports.FreePorts;

/** Runs Debian's glewlwyd as an OpenID Connect provider, with a database of its own. */
final class Glewlwyd implements AutoCloseable {

  private static final String SCHEMA = "/usr/share/dbconfig-common/data/glewlwyd/install/sqlite3";
  private static final String MODULES = "/usr/lib/glewlwyd/";

  /** Lets the users of the database have groups. */
  private static final String GROUPS =
      "UPDATE g_user_module_instance SET gumi_parameters = json_set(gumi_parameters,"
          + " '$.\"data-format\".groups',"
          + " json('{\"multiple\": true, \"read\": true, \"write\": true}'))";

  private final String api;
  private final LocalProgram program;
  private final Visitor admin = new Visitor();

  /**
   * @param commands runs sqlite3
   */
  Glewlwyd(Path dir, RealCluster commands) throws IOException, InterruptedException {
    String glewlwyd = CompanyLogin.program("glewlwyd");
    Path database = dir.resolve("database");
    commands.execute(
        List.of(CompanyLogin.program("sqlite3"), database.toString(), ".read " + SCHEMA, GROUPS));
    int port = FreePorts.one();
    String url = "http://127.0.0.1:" + port;
    Files.write(
        dir.resolve("conf"),
        List.of(
            "port=" + port,
            setting("bind_address", "127.0.0.1"),
            setting("external_url", url),
            setting("login_url", "login.html"),
            setting("api_prefix", "api"),
            setting("log_mode", "console"),
            setting("log_level", "INFO"),
            "cookie_secure=0",
            setting("session_key", "PROVIDER"),
            setting("admin_scope", "g_admin"),
            setting("profile_scope", "g_profile"),
            setting("user_module_path", MODULES + "user"),
            setting("user_middleware_module_path", Files.createDirectory(dir.resolve("none"))),
            setting("client_module_path", MODULES + "client"),
            setting("user_auth_scheme_module_path", MODULES + "scheme"),
            setting("plugin_module_path", MODULES + "plugin"),
            setting("hash_algorithm", "SHA512"),
            "database={" + setting("type", "sqlite3") + setting("path", database) + "};"));
    api = url + "/api";
    program = LocalProgram.start(dir, port, glewlwyd, "-c", "conf");
  }

  private static String setting(String name, Object value) {
    return name + "=\"" + value + "\";";
  }

  String issuer() {
    return api + "/oidc";
  }

  /** Creates the provider, and its client zeppelin. The keys are in PEM. */
  void serve(String privateKey, String publicKey, String secret, String redirectUri)
      throws IOException, InterruptedException {
    // The schema contains this account.
    create("/auth/", Map.of("username", "admin", "password", "password"));
    Map<String, Object> oidc = new HashMap<>();
    oidc.putAll(Map.of("iss", issuer(), "key", privateKey, "cert", publicKey));
    oidc.putAll(Map.of("jwt-type", "rsa", "jwt-key-size", "256", "jwks-show", true));
    oidc.putAll(Map.of("auth-type-code-enabled", true, "auth-type-refresh-enabled", true));
    oidc.putAll(Map.of("pkce-allowed", true, "allowed-scope", List.of("openid", "profile")));
    List.of("access-token", "refresh-token", "code").forEach(t -> oidc.put(t + "-duration", 3_600));
    oidc.put("claims", List.of(claim("preferred_username", "username"), claim("groups", "groups")));
    create(
        "/mod/plugin/",
        Map.of("module", "oidc", "name", "oidc", "display_name", "oidc", "parameters", oidc));
    create("/scope/", Map.of("name", "profile", "password_required", true));
    Map<String, Object> client = new HashMap<>();
    client.putAll(Map.of("client_id", "zeppelin", "password", secret, "scope", List.of()));
    client.putAll(Map.of("confidential", true, "enabled", true));
    client.put("redirect_uri", List.of(redirectUri));
    client.put("authorization_type", List.of("code"));
    client.put("token_endpoint_auth_method", List.of("client_secret_basic"));
    create("/client/", client);
  }

  private static Map<String, Object> claim(String name, String property) {
    return Map.of("name", name, "user-property", property, "mandatory", true);
  }

  void addUser(String user, String... groups) throws IOException, InterruptedException {
    Map<String, Object> account = new HashMap<>(credentials(user));
    account.put("scope", List.of("openid", "profile", "g_profile"));
    account.put("groups", List.of(groups));
    account.put("enabled", true);
    create("/user/", account);
  }

  private static Map<String, String> credentials(String user) {
    return Map.of("username", user, "password", "password-of-" + user);
  }

  private void create(String path, Object body) throws IOException, InterruptedException {
    expect(200, admin.json("POST", api + path, body));
  }

  /**
   * Makes the calls of the provider's login page.
   *
   * @param request the address to which Zeppelin has sent the browser
   * @return the address to which the provider sends it back
   */
  String logIn(String user, String request) throws IOException, InterruptedException {
    assertTrue(request, request.startsWith(issuer() + "/auth?"));
    Visitor browser = new Visitor();
    expect(200, browser.json("POST", api + "/auth/", credentials(user)));
    expect(
        200, browser.json("PUT", api + "/auth/grant/zeppelin", Map.of("scope", "openid profile")));
    return location(302, browser.get(request + "&g_continue"));
  }

  @Override
  public void close() {
    program.close();
  }
}
