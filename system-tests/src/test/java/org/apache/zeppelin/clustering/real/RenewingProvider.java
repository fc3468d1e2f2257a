// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.Signature;
import java.security.interfaces.RSAPublicKey;
import java.time.Instant;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * An OpenID Connect provider whose renewed ID tokens have no nonce, like those of Keycloak 25. Each
 * login is that of ann. Its first token lasts a second, and a renewed one an hour.
 */
final class RenewingProvider implements AutoCloseable {

  private static final Gson GSON = new Gson();

  final AtomicInteger discoveries = new AtomicInteger();
  final AtomicInteger renewals = new AtomicInteger();

  private final KeyPair keys;
  private final HttpServer server;

  RenewingProvider() throws IOException, GeneralSecurityException {
    keys = KeyPairGenerator.getInstance("RSA").generateKeyPair();
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", FreePorts.one()), 0);
    server.createContext("/.well-known/openid-configuration", this::discovery);
    server.createContext("/keys", this::publicKey);
    server.createContext("/token", this::tokens);
    server.createContext(
        "/auth",
        call ->
            send(
                call,
                "text/html",
                "<a href='" + callback(call.getRequestURI().toString()) + "'>Log in</a>"));
    server.start();
  }

  String issuer() {
    return "http://127.0.0.1:" + server.getAddress().getPort();
  }

  /** The address that completes a login. The code carries the nonce, if the request has one. */
  static String callback(String request) {
    Map<String, String> query = fields(request.substring(request.indexOf('?') + 1));
    return query.get("redirect_uri")
        + ("&state=" + query.get("state"))
        + ("&code=" + query.getOrDefault("nonce", "none"));
  }

  private void discovery(HttpExchange call) throws IOException {
    discoveries.incrementAndGet();
    send(
        call,
        Map.of(
            "issuer", issuer(),
            "authorization_endpoint", issuer() + "/auth",
            "token_endpoint", issuer() + "/token",
            "jwks_uri", issuer() + "/keys",
            "response_types_supported", List.of("code"),
            "subject_types_supported", List.of("public"),
            "code_challenge_methods_supported", List.of("S256"),
            "id_token_signing_alg_values_supported", List.of("RS256")));
  }

  private void publicKey(HttpExchange call) throws IOException {
    RSAPublicKey key = (RSAPublicKey) keys.getPublic();
    String modulus = base64(key.getModulus().toByteArray());
    String exponent = base64(key.getPublicExponent().toByteArray());
    send(call, Map.of("keys", List.of(Map.of("kty", "RSA", "n", modulus, "e", exponent))));
  }

  private void tokens(HttpExchange call) throws IOException {
    Map<String, String> form = fields(new String(call.getRequestBody().readAllBytes(), UTF_8));
    long now = Instant.now().getEpochSecond();
    Map<String, Object> claims = new HashMap<>(Map.of("iat", now, "exp", now + 3_600));
    claims.putAll(Map.of("iss", issuer(), "aud", "zeppelin", "sub", "1", "sid", "session"));
    claims.putAll(Map.of("preferred_username", "ann", "groups", List.of("admin")));
    boolean renewal = form.containsKey("refresh_token");
    if (renewal) {
      renewals.incrementAndGet();
    } else if (!form.get("code").equals("none")) {
      claims.put("nonce", form.get("code"));
    }
    send(
        call,
        Map.of(
            "token_type", "Bearer",
            "access_token", "access",
            "refresh_token", "refresh",
            "expires_in", renewal ? 3_600 : 1,
            "id_token", signed(claims)));
  }

  private String signed(Object claims) throws IOException {
    String text =
        base64("{\"alg\":\"RS256\"}".getBytes(UTF_8))
            + "."
            + base64(GSON.toJson(claims).getBytes(UTF_8));
    try {
      Signature signature = Signature.getInstance("SHA256withRSA");
      signature.initSign(keys.getPrivate());
      signature.update(text.getBytes(UTF_8));
      return text + "." + base64(signature.sign());
    } catch (GeneralSecurityException e) {
      throw new IOException(e);
    }
  }

  private static String base64(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }

  private static Map<String, String> fields(String query) {
    Map<String, String> fields = new HashMap<>();
    for (String field : query.split("&", -1)) {
      String[] parts = field.split("=", 2);
      fields.put(parts[0], URLDecoder.decode(parts[1], UTF_8));
    }
    return fields;
  }

  private static void send(HttpExchange call, Object json) throws IOException {
    send(call, "application/json", GSON.toJson(json));
  }

  private static void send(HttpExchange call, String type, String text) throws IOException {
    byte[] body = text.getBytes(UTF_8);
    call.getResponseHeaders().set("Content-Type", type);
    call.sendResponseHeaders(200, body.length);
    call.getResponseBody().write(body);
    call.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
