// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.InvalidKeyException;
import java.security.KeyException;
import java.security.KeyFactory;
import java.security.NoSuchAlgorithmException;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.List;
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

  private static final List<String> KINDS = List.of("RSA", "EC", "EdDSA");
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
    PrivateKey own = key();
    List<X509Certificate> chain = certificates(certificate);
    if (!match(own, chain.get(0))) {
      throw new GeneralSecurityException(
          key + " is not the key of the certificate in " + certificate);
    }
    return Credentials.of(own, chain, certificates(authority));
  }

  /** Whether the key belongs to the certificate. The JDK detects a mismatch only in a handshake. */
  private static boolean match(PrivateKey key, X509Certificate certificate)
      throws GeneralSecurityException {
    String kind = key.getAlgorithm().equals("EC") ? "ECDSA" : key.getAlgorithm();
    String algorithm = kind.startsWith("Ed") ? kind : "SHA256with" + kind;
    try {
      Signature signer = Signature.getInstance(algorithm);
      signer.initSign(key);
      signer.update(SAMPLE);
      byte[] signature = signer.sign();
      Signature verifier = Signature.getInstance(algorithm);
      verifier.initVerify(certificate.getPublicKey());
      verifier.update(SAMPLE);
      return verifier.verify(signature);
    } catch (InvalidKeyException e) {
      // The key has another type than the certificate.
      return false;
    }
  }

  private static List<X509Certificate> certificates(Path file)
      throws IOException, GeneralSecurityException {
    List<X509Certificate> all = new ArrayList<>();
    try (InputStream in = new ByteArrayInputStream(SavedText.pem(file))) {
      for (Certificate each : CertificateFactory.getInstance("X.509").generateCertificates(in)) {
        all.add((X509Certificate) each);
      }
    } catch (CertificateException e) {
      throw new CertificateException(file + " holds no PEM certificates: " + e.getMessage(), e);
    }
    if (all.isEmpty()) {
      throw new CertificateException(file + " holds no PEM certificate");
    }
    return all;
  }

  private PrivateKey key() throws IOException, GeneralSecurityException {
    PrivateFile.requirePrivate(key);
    String text = new String(SavedText.pem(key), StandardCharsets.UTF_8);
    try (Reader reader = new StringReader(text);
        PEMParser parser = new PEMParser(reader)) {
      for (Object each = parser.readObject(); each != null; each = parser.readObject()) {
        Optional<PrivateKeyInfo> found = info(each);
        if (found.isPresent()) {
          return key(found.get().getEncoded());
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
    throw new GeneralSecurityException(key + " holds no PEM private key");
  }

  private static PrivateKey key(byte[] encoded) throws InvalidKeySpecException {
    InvalidKeySpecException last = new InvalidKeySpecException("unknown type of key");
    for (String kind : KINDS) {
      try {
        return KeyFactory.getInstance(kind).generatePrivate(new PKCS8EncodedKeySpec(encoded));
      } catch (InvalidKeySpecException e) {
        last = e;
      } catch (NoSuchAlgorithmException e) {
        // JDK 11 does not have EdDSA.
      }
    }
    throw last;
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
