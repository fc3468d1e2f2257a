// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.files.SavedText;

/** Reads a chain or a list of authorities, for servers and for the command line. */
public final class PemCertificates {

  private static final Pattern BEGIN = Pattern.compile("BEGIN CERTIFICATE");
  private static final String FORM =
      "; it must be PEM, with BEGIN and END on lines of their own, and no line indented";

  private PemCertificates() {}

  /** Returns all certificates of the file, and at least one. */
  public static List<X509Certificate> read(Path file) throws IOException, CertificateException {
    String text = SavedText.read(file);
    List<X509Certificate> all;
    try {
      all =
          CertificateFactory.getInstance("X.509")
              .generateCertificates(new ByteArrayInputStream(text.getBytes(UTF_8)))
              .stream()
              .map(X509Certificate.class::cast)
              .collect(Collectors.toList());
    } catch (CertificateException e) {
      throw new CertificateException(file + " cannot be read (" + e.getMessage() + ")" + FORM, e);
    }
    // The JDK takes a certificate whose first line it does not recognise for a comment.
    if (all.isEmpty() || all.size() < BEGIN.matcher(text).results().count()) {
      throw new CertificateException(file + " has a missing or unreadable certificate" + FORM);
    }
    return all;
  }
}
