// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.security;

import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.KeyManager;
import javax.net.ssl.SSLContext;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509ExtendedKeyManager;
import javax.net.ssl.X509ExtendedTrustManager;
import nl.altindag.ssl.util.KeyManagerUtils;
import nl.altindag.ssl.util.TrustManagerUtils;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Provides this server's key and its trusted authorities for mutual TLS between servers. After
 * {@link #start}, changed files are reloaded.
 *
 * <p>Open, start and close it once. Thread safe.
 */
public final class ClusterTls implements AutoCloseable {

  /** Allowed TLS versions, the preferred one first. */
  public static final List<String> PROTOCOLS = List.of("TLSv1.3", "TLSv1.2");

  private static final Logger LOG = LoggerFactory.getLogger(ClusterTls.class);

  /** Leaves time for a certificate that people have to order. */
  private static final Duration RENEWAL_TIME = Duration.ofDays(21);

  private final CredentialSource source;
  private final X509ExtendedKeyManager keys;
  private final X509ExtendedTrustManager trust;
  private final Map<Path, String> seen;
  private final long reloadMillis;
  private ScheduledExecutorService clock;
  private boolean failed;
  private final Instant firstEnd;
  private volatile X509Certificate expiring;

  private ClusterTls(
      CredentialSource source, Map<Path, String> seen, Credentials first, long reloadMillis) {
    this.source = source;
    this.seen = seen;
    this.keys = KeyManagerUtils.createSwappableKeyManager(first.keys());
    this.trust = TrustManagerUtils.createSwappableTrustManager(first.trust());
    this.reloadMillis = reloadMillis;
    this.expiring = first.firstToExpire();
    this.firstEnd = expiring.getNotAfter().toInstant();
  }

  /** Starts to check the files for changes. */
  public synchronized void start() {
    clock = DaemonThreads.scheduler("zeppelin-cluster-tls");
    DaemonThreads.repeat(clock, this::look, reloadMillis, reloadMillis, TimeUnit.MILLISECONDS);
  }

  /**
   * Loads the credentials. Returns empty if the settings require no TLS.
   *
   * @throws IllegalStateException if a file cannot be used; the message says which and why
   */
  public static Optional<ClusterTls> open(SecuritySettings settings) {
    if (settings.source().isEmpty()) {
      return Optional.empty();
    }
    CredentialSource source = settings.source().get();
    try {
      // Before the files are read, so that a change in between is detected later.
      Map<Path, String> seen = new HashMap<>();
      changedFiles(source, seen);
      Credentials first = source.load();
      LOG.info("Mutual TLS between servers enabled {}", told(first.certificate()));
      return Optional.of(new ClusterTls(source, seen, first, settings.reloadMillis()));
    } catch (IOException | GeneralSecurityException e) {
      throw new IllegalStateException(
          "The certificates or the secret of this server cannot be used: " + reason(e), e);
    }
  }

  private static String told(X509Certificate certificate) {
    return "certificate="
        + PeerNames.of(certificate)
        + " validUntil="
        + certificate.getNotAfter().toInstant();
  }

  private static String reason(Exception e) {
    if (e instanceof AccessDeniedException) {
      return "the user "
          + System.getProperty("user.name")
          + " may not read "
          + ((AccessDeniedException) e).getFile()
          + ". Make this user the owner of the file, and let it enter the folder";
    }
    return e instanceof NoSuchFileException
        ? "there is no file " + ((NoSuchFileException) e).getFile()
        : String.valueOf(e.getMessage());
  }

  private void look() {
    List<Path> changed = changedFiles(source, seen);
    if (changed.isEmpty() && !failed) {
      return;
    }
    try {
      Credentials next = source.load();
      KeyManagerUtils.swapKeyManager(keys, next.keys());
      TrustManagerUtils.swapTrustManager(trust, next.trust());
      expiring = next.firstToExpire();
      failed = false;
      LOG.info("Certificates reloaded files={} {}", changed, told(next.certificate()));
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      // Tried again at each check: a change of permissions, or of the time, can make them usable.
      failed = true;
      LOG.error(
          "Certificates not reloaded, the previous ones stay in use until the files are corrected"
              + " files={} reason={}",
          changed,
          reason(e),
          e);
    }
  }

  /**
   * Returns the files that changed since the last call with this map. A missing file is reported
   * once it exists again.
   */
  private static List<Path> changedFiles(CredentialSource source, Map<Path, String> seen) {
    List<Path> changed = new ArrayList<>();
    for (Path file : source.files()) {
      String now = stamp(file);
      if (now != null && !now.equals(seen.put(file, now))) {
        changed.add(file);
      }
    }
    return changed;
  }

  private static String stamp(Path file) {
    try {
      BasicFileAttributes is = Files.readAttributes(file, BasicFileAttributes.class);
      return is.lastModifiedTime() + " " + is.size() + " " + is.fileKey();
    } catch (IOException e) {
      return null;
    }
  }

  /**
   * Creates a context for one socket of the JDK. Sockets with the same context could resume each
   * other's sessions, and TLS does not check certificates again when a session is resumed.
   */
  public SSLContext newContext() {
    try {
      SSLContext context = SSLContext.getInstance("TLS");
      context.init(new KeyManager[] {keys}, new TrustManager[] {trust}, null);
      return context;
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("This JDK does not support TLS", e);
    }
  }

  /** The time until other servers refuse this server's certificate; negative after that. */
  public Duration remaining() {
    return Duration.between(Instant.now(), expiring.getNotAfter().toInstant());
  }

  /**
   * True if an administrator should renew the certificate. Once it was renewed while this server
   * ran, a short lifetime counts as intended, and only its last quarter is too late.
   */
  public boolean isRenewalDue() {
    Instant end = expiring.getNotAfter().toInstant();
    Duration quarter = Duration.between(expiring.getNotBefore().toInstant(), end).dividedBy(4);
    return remaining().compareTo(RENEWAL_TIME) < 0
        && (!end.isAfter(firstEnd) || remaining().compareTo(quarter) < 0);
  }

  /** This server's key. A reload changes it in place. */
  public X509ExtendedKeyManager keys() {
    return keys;
  }

  /** The trusted authorities. A reload changes them in place. */
  public X509ExtendedTrustManager trust() {
    return trust;
  }

  @Override
  public synchronized void close() {
    if (clock != null) {
      clock.shutdownNow();
    }
  }
}
