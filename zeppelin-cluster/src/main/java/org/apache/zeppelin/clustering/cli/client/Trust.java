// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cli.client;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.security.cert.CertificateFactory;
import java.util.Base64;
import java.util.Collection;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManagerFactory;
import org.apache.zeppelin.clustering.security.PemCertificates;

/** Trusts the servers whose certificates were issued by the authorities in a file. */
public final class Trust {

  private Trust() {}

  /**
   * @param authorities PEM file with certificates
   * @throws CommandException if the file has no certificates
   */
  public static SSLContext of(Path authorities) throws CommandException {
    try {
      return trusting(PemCertificates.read(authorities));
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandException(
          ExitStatus.USAGE,
          "--ca "
              + authorities
              + ": the file cannot be read as PEM certificates: "
              + e.getMessage());
    }
  }

  /**
   * Trusts only the servers that have one of these certificates.
   *
   * @param certificates DER in Base64; at least one
   */
  public static SSLContext of(List<String> certificates) throws CommandException {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    certificates.forEach(each -> all.writeBytes(Base64.getDecoder().decode(each)));
    try {
      return trusting(
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(all.toByteArray())));
    } catch (IOException | GeneralSecurityException e) {
      throw new CommandException(
          ExitStatus.PROBLEM, "The certificate of the server cannot be used: " + e.getMessage());
    }
  }

  private static SSLContext trusting(Collection<? extends Certificate> certificates)
      throws IOException, GeneralSecurityException {
    KeyStore store = KeyStore.getInstance(KeyStore.getDefaultType());
    store.load(null, null);
    for (Certificate each : certificates) {
      store.setCertificateEntry(String.valueOf(store.size()), each);
    }

    TrustManagerFactory trust =
        TrustManagerFactory.getInstance(TrustManagerFactory.getDefaultAlgorithm());
    trust.init(store);
    SSLContext context = SSLContext.getInstance("TLS");
    context.init(null, trust.getTrustManagers(), null);
    return context;
  }
}
