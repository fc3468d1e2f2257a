// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.io.IOException;
import java.io.StringReader;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.SignatureException;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.files.SavedText;
import org.bouncycastle.asn1.pkcs.PrivateKeyInfo;
import org.bouncycastle.openssl.PEMKeyPair;
import org.bouncycastle.openssl.PEMParser;
import org.bouncycastle.pkcs.PKCS8EncryptedPrivateKeyInfo;

/**
 * Loads credentials from PEM files: certificate chain, private key (PKCS#8 or PKCS#1), authorities.
 */
final class PemSource implements CredentialSource {

  /** By the type of the key in a certificate. */
  private static final Map<String, String> SIGNATURES =
      Map.of("RSA", "SHA256withRSA", "EC", "SHA256withECDSA", "EdDSA", "EdDSA");

  private static final byte[] SAMPLE = {1, 2, 3};

  private final Path certificate;
  private final Path key;
  private final Path authority;
  private final Optional<Path> password;

  /**
   * @param password file with the password of the key; empty if the key is not encrypted
   */
  PemSource(Path certificate, Path key, Path authority, Optional<Path> password) {
    this.certificate = certificate;
    this.key = key;
    this.authority = authority;
    this.password = password;
  }

  @Override
  public Credentials load() throws IOException, GeneralSecurityException {
    KeySpec spec = key();
    List<X509Certificate> chain = PemCertificates.read(certificate);
    return Credentials.of(
        keyOf(chain.get(0).getPublicKey(), spec), chain, PemCertificates.read(authority));
  }

  /** Requires that the keys are a pair. The JDK detects a mismatch only in a handshake. */
  private PrivateKey keyOf(PublicKey certified, KeySpec spec) throws GeneralSecurityException {
    String type = certified.getAlgorithm();
    if (!SIGNATURES.containsKey(type)) {
      throw new KeyException(certificate + " has a key of the type " + type + ": use RSA or EC");
    }
    String mismatch = key + " is not the key of the certificate in " + certificate;
    try {
      PrivateKey own = KeyFactory.getInstance(type).generatePrivate(spec);
      Signature signature = Signature.getInstance(SIGNATURES.get(type));
      signature.initSign(own);
      signature.update(SAMPLE);
      byte[] signed = signature.sign();
      signature.initVerify(certified);
      signature.update(SAMPLE);
      if (signature.verify(signed)) {
        return own;
      }
    } catch (InvalidKeySpecException | InvalidKeyException | SignatureException e) {
      throw new KeyException(mismatch, e);
    }
    throw new KeyException(mismatch);
  }

  private KeySpec key() throws IOException, GeneralSecurityException {
    PrivateFile.requirePrivate(key);
    String text = SavedText.read(key);
    try (PEMParser parser = new PEMParser(new StringReader(text))) {
      for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
        Optional<PrivateKeyInfo> found = info(each);
        if (found.isPresent()) {
          return new PKCS8EncodedKeySpec(found.get().getEncoded());
        }
      }
    } catch (KeyException e) {
      throw e;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new GeneralSecurityException(
          key
              + " has no readable private key"
              + (password.isPresent() ? ", or the password is wrong" : ""),
          e);
    }
    throw new GeneralSecurityException(
        key + " holds no PEM private key, or its lines are indented or joined");
  }

  private static Cipher cipher(String kind, SecretKey key, EncryptedPrivateKeyInfo encrypted)
      throws GeneralSecurityException {
    Cipher cipher = Cipher.getInstance(kind);
    cipher.init(Cipher.DECRYPT_MODE, key, encrypted.getAlgParameters());
    return cipher;
  }

  private Optional<PrivateKeyInfo> info(Object read) throws IOException, GeneralSecurityException {
    if (read instanceof PrivateKeyInfo) {
      return Optional.of((PrivateKeyInfo) read);
    }
    if (read instanceof PEMKeyPair) {
      return Optional.of(((PEMKeyPair) read).getPrivateKeyInfo());
    }
    if (read instanceof PKCS8EncryptedPrivateKeyInfo) {
      if (password.isEmpty()) {
        throw new KeyException(
            key
                + " is encrypted: write its password to a file, and set the path of the file in "
                + Settings.TLS_PASSWORD_FILE);
      }
      char[] secret = PrivateFile.read(password.get()).toCharArray();
      EncryptedPrivateKeyInfo encrypted =
          new EncryptedPrivateKeyInfo(((PKCS8EncryptedPrivateKeyInfo) read).getEncoded());
      // For PBES2, the parameters as a string are the name of the algorithm.
      String kind = encrypted.getAlgParameters().toString();
      SecretKey opening = SecretKeyFactory.getInstance(kind).generateSecret(new PBEKeySpec(secret));
      return Optional.of(
          PrivateKeyInfo.getInstance(
              encrypted.getKeySpec(cipher(kind, opening, encrypted)).getEncoded()));
    }
    return Optional.empty();
  }

  @Override
  public List<Path> files() {
    List<Path> files = new ArrayList<>(List.of(certificate, key, authority));
    password.ifPresent(files::add);
    return files;
  }
}
