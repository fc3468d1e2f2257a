// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import java.beans.Expression;
import java.io.IOException;
import java.net.URI;
import java.net.URL;
import java.net.URLClassLoader;
import java.net.URLConnection;
import java.net.URLStreamHandler;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.chaos.Shell;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Checks the connections of the pac4j client that Shiro builds from conf/shiro-oidc.ini. Starts no
 * server. Needs a JVM of its own, because the handler for URLs can be set only once.
 */
public class OidcTimeoutIT {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  @Test
  public void eachRequestToTheProviderHasTheTimeoutOfTheExample() throws Exception {
    ClassLoader usual = Thread.currentThread().getContextClassLoader();
    try (RenewingProvider provider = new RenewingProvider();
        URLClassLoader libraries = libraries()) {
      List<URLConnection> connections = recordConnections(URI.create(provider.issuer()).toURL());
      Thread.currentThread().setContextClassLoader(libraries);

      renewAToken(clientOfTheExample(provider.issuer()));

      assertEquals(1, provider.renewals.get());
      assertEquals(
          List.of("/.well-known/openid-configuration 5000", "/token 5000", "/keys 5000"),
          connections.stream()
              .map(each -> each.getURL().getPath() + " " + each.getConnectTimeout())
              .collect(Collectors.toList()));
    } finally {
      Thread.currentThread().setContextClassLoader(usual);
    }
  }

  /** Those of conf/oidc-libraries.xml, before those of Zeppelin. */
  private URLClassLoader libraries() throws IOException, InterruptedException {
    Path added = folder.newFolder().toPath();
    String pom = Balancer.conf("oidc-libraries.xml").toString();
    Shell.run("mvn", "-B", "-q", "-Dlib=" + added, "-f", pom, "-Pjavax");
    Path own = Path.of(CommandLine.zeppelinHome(), "lib");
    List<URL> urls = new ArrayList<>();
    for (Path lib : List.of(added, own)) {
      try (DirectoryStream<Path> jars = Files.newDirectoryStream(lib, "*.jar")) {
        for (Path jar : jars) {
          urls.add(jar.toUri().toURL());
        }
      }
    }
    return new URLClassLoader(urls.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
  }

  /** The connections are real: an earlier URL passes the JDK's handler on to those based on it. */
  @SuppressWarnings("deprecation") // Only the constructor passes a handler on.
  private static List<URLConnection> recordConnections(URL earlier) {
    List<URLConnection> connections = new ArrayList<>();
    URLStreamHandler recorder =
        new URLStreamHandler() {
          @Override
          protected URLConnection openConnection(URL url) throws IOException {
            URLConnection connection = new URL(earlier, url.getFile()).openConnection();
            connections.add(connection);
            return connection;
          }
        };
    URL.setURLStreamHandlerFactory(protocol -> protocol.equals("http") ? recorder : null);
    return connections;
  }

  private static Object clientOfTheExample(String issuer) throws Exception {
    String example = Files.readString(Balancer.conf("shiro-oidc.ini"));
    Object ini = create("org.apache.shiro.config.Ini");
    call(ini, "load", example.replace("https://login.example.com", issuer));
    Map<Object, Object> lines = new LinkedHashMap<>((Map<?, ?>) call(ini, "getSection", "main"));
    lines.put("client.callbackUrl", lines.get("clients.callbackUrl"));
    // The other objects need a server.
    lines.keySet().removeIf(key -> !key.toString().matches("(provider|groups|ajax|client)\\b.*"));
    Object builder = create("org.apache.shiro.config.ReflectionBuilder");
    return ((Map<?, ?>) call(builder, "buildObjects", lines)).get("client");
  }

  private static void renewAToken(Object client) throws Exception {
    call(client, "init");
    Object tokens = create("org.pac4j.oidc.credentials.OidcCredentials");
    call(tokens, "setRefreshToken", create("com.nimbusds.oauth2.sdk.token.RefreshToken"));
    call(call(client, "getAuthenticator"), "refresh", tokens);
    Object validator = call(call(client, "getConfiguration"), "findTokenValidator");
    call(validator, "validate", call(tokens, "getIdToken"), null);
  }

  private static Object create(String type) throws ReflectiveOperationException {
    return Thread.currentThread()
        .getContextClassLoader()
        .loadClass(type)
        .getConstructor()
        .newInstance();
  }

  private static Object call(Object target, String method, Object... arguments) throws Exception {
    return new Expression(target, method, arguments).getValue();
  }
}
