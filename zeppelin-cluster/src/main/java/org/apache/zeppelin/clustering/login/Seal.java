// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.ProviderException;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HashMap;
import java.util.Map;
import javax.crypto.Cipher;
import javax.crypto.spec.GCMParameterSpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Converts session attributes that are objects to encrypted text, and back.
 *
 * <p>The attributes contain a provider's tokens. The key is derived from the session's id, which
 * only the browser stores, so the log and its backups do not reveal them. Bytes are parsed only
 * after AES-GCM has authenticated them. Thread safe.
 */
final class Seal {

  private static final int NONCE_BYTES = 12;
  private static final int TAG_BITS = 128;
  private static final Gson GSON = new Gson();
  private static final SecureRandom RANDOM = new SecureRandom();

  private Seal() {}

  /**
   * @param attributes without an {@link AttributeJson#obstacle}
   */
  static String close(String sessionId, Map<Object, Object> attributes) throws IOException {
    byte[] plain = AttributeJson.of(attributes).toString().getBytes(StandardCharsets.UTF_8);
    byte[] nonce = new byte[NONCE_BYTES];
    RANDOM.nextBytes(nonce);
    try {
      byte[] text = cipher(Cipher.ENCRYPT_MODE, sessionId, nonce).doFinal(plain);
      return Base64.getEncoder()
          .encodeToString(
              ByteBuffer.allocate(NONCE_BYTES + text.length).put(nonce).put(text).array());
    } catch (GeneralSecurityException e) {
      throw new IOException("This JDK does not have AES-GCM", e);
    }
  }

  /**
   * @throws IOException if the text is not of this session, or if this server cannot read it
   */
  static Map<Object, Object> open(String sessionId, String sealed) throws IOException {
    byte[] plain;
    try {
      byte[] bytes = Base64.getDecoder().decode(sealed);
      plain =
          cipher(Cipher.DECRYPT_MODE, sessionId, bytes)
              .doFinal(bytes, NONCE_BYTES, bytes.length - NONCE_BYTES);
    } catch (GeneralSecurityException | IllegalArgumentException | ProviderException e) {
      throw new IOException("the attributes cannot be decrypted", e);
    }
    JsonElement json = GSON.fromJson(new String(plain, StandardCharsets.UTF_8), JsonElement.class);
    return new HashMap<>((Map<?, ?>) AttributeJson.value(json));
  }

  private static Cipher cipher(int mode, String sessionId, byte[] nonce)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance("AES/GCM/NoPadding");
    cipher.init(
        mode,
        new SecretKeySpec(KeyDigest.sha256("attributes of session " + sessionId), "AES"),
        new GCMParameterSpec(TAG_BITS, nonce, 0, NONCE_BYTES));
    return cipher;
  }
}
