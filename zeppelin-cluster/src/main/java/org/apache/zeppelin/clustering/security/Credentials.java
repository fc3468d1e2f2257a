// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;
import javax.net.ssl.KeyManager;
import javax.net.ssl.KeyManagerFactory;
import javax.net.ssl.TrustManager;
import javax.net.ssl.TrustManagerFactory;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;

/** This server's key and certificate, and the authorities that it trusts. Immutable. */
final class Credentials {

  private static final String ALIAS = "server";
  // For a key store that exists in memory only.
  private static final char[] NO_PASSWORD = "unwritten".toCharArray();

  private final List<X509Certificate> chain;
  private final X509ExtendedKeyManager keys;
  private final X509ExtendedTrustManager trust;

  private Credentials(
      List<X509Certificate> chain, X509ExtendedKeyManager keys, X509ExtendedTrustManager trust) {
    this.chain = List.copyOf(chain);
    this.keys = keys;
    this.trust = trust;
  }

  /**
   * @param chain this server's certificate first
   * @param authorities at least one
   * @throws GeneralSecurityException if the JDK does not accept them
   */
  static Credentials of(
      PrivateKey key, List<X509Certificate> chain, Collection<X509Certificate> authorities)
      throws GeneralSecurityException {
    try {
      KeyStore own = KeyStore.getInstance("PKCS12");
      own.load(null, null);
      own.setKeyEntry(ALIAS, key, NO_PASSWORD, chain.toArray(new X509Certificate[0]));
      KeyStore trusted = KeyStore.getInstance("PKCS12");
      trusted.load(null, null);
      int n = 0;
      for (X509Certificate authority : authorities) {
        trusted.setCertificateEntry("authority-" + n++, authority);
      }
      return new Credentials(chain, keys(own, NO_PASSWORD), trust(trusted));
    } catch (java.io.IOException e) {
      throw new GeneralSecurityException(e);
    }
  }

  /** From existing key stores. The first private key is used. */
  static Credentials of(KeyStore own, char[] password, KeyStore trusted)
      throws GeneralSecurityException {
    for (String alias : Collections.list(own.aliases())) {
      if (own.isKeyEntry(alias)) {
        X509ExtendedKeyManager keys = keys(own, password);
        List<X509Certificate> chain = new ArrayList<>();
        Stream.of(own.getCertificateChain(alias))
            .forEach(each -> chain.add((X509Certificate) each));
        return new Credentials(chain, keys, trust(trusted));
      }
    }
    throw new GeneralSecurityException("the key store has no private key");
  }

  private static X509ExtendedKeyManager keys(KeyStore store, char[] password)
      throws GeneralSecurityException {
    KeyManagerFactory factory =
        KeyManagerFactory.getInstance(KeyManagerFactory.getDefaultAlgorithm());
    factory.init(store, password);
    for (KeyManager manager : factory.getKeyManagers()) {
      if (manager instanceof X509ExtendedKeyManager) {
        return (X509ExtendedKeyManager) manager;
      }
    }
    throw new GeneralSecurityException("this JDK has no X.509 key manager");
  }

  private static X509ExtendedTrustManager trust(KeyStore store) throws GeneralSecurityException {
    TrustManagerFactory factory = TrustManagerFactory.getInstance("PKIX");
    factory.init(store);
    for (TrustManager manager : factory.getTrustManagers()) {
      if (manager instanceof X509ExtendedTrustManager) {
        return (X509ExtendedTrustManager) manager;
      }
    }
    throw new GeneralSecurityException("this JDK has no X.509 trust manager");
  }

  /** This server's certificate. */
  X509Certificate certificate() {
    return chain.get(0);
  }

  /** This server's certificate, or an intermediate one if that ends earlier. */
  X509Certificate firstToExpire() {
    return Collections.min(chain, Comparator.comparing(X509Certificate::getNotAfter));
  }

  X509ExtendedKeyManager keys() {
    return keys;
  }

  X509ExtendedTrustManager trust() {
    return trust;
  }
}
