// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.security.GeneralSecurityException;
import java.security.KeyFactory;
import java.security.Signature;
import java.security.spec.PKCS8EncodedKeySpec;
import java.time.Instant;
import java.util.Base64;
import java.util.Map;
import java.util.UUID;

/** The suite for logins with cookies like those of Knox. The test signs them; no gateway runs. */
public class KnoxIT extends HadoopLogin {

  private static final String JWT = "hadoop-jwt";

  @Override
  void start() throws Exception {
    startBalancer();
    launchWithHadoop(shiroOfPage("Knox", Map.of("/etc/zeppelin/knox.pem", certificate.toString())));
  }

  @Override
  HttpResponse<String> logIn(Visitor visitor, String user) throws Exception {
    return visitor.with(JWT, token(user)).get(front + "/api/login");
  }

  @Override
  void logInCommand(ProcessBuilder command) throws Exception {
    giveLoginFile(command, "Cookie: " + JWT + "=" + token("ann"));
  }

  @Override
  String wantedLogin() {
    return "cookie of Knox";
  }

  private String token(String user) throws IOException, GeneralSecurityException {
    long expiry = Instant.now().plusSeconds(3_600).getEpochSecond();
    String content =
        part(Map.of("alg", "RS256"))
            + "."
            + part(Map.of("sub", user, "iss", "KNOXSSO", "exp", expiry, "jti", UUID.randomUUID()));
    byte[] secret = Base64.getMimeDecoder().decode(Files.readString(key).replaceAll("-.*", ""));
    Signature signature = Signature.getInstance("SHA256withRSA");
    signature.initSign(
        KeyFactory.getInstance("RSA").generatePrivate(new PKCS8EncodedKeySpec(secret)));
    signature.update(content.getBytes(StandardCharsets.UTF_8));
    return content + "." + encode(signature.sign());
  }

  private static String part(Map<String, Object> fields) {
    return encode(new Gson().toJson(fields).getBytes(StandardCharsets.UTF_8));
  }

  private static String encode(byte[] bytes) {
    return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes);
  }
}
