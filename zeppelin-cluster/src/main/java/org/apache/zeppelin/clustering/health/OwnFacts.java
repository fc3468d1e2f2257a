// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import com.google.common.hash.Hashing;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.servers.wire.ServerDetails;

/**
 * Adds to the heartbeats what must be the same on all servers. A server of another release can have
 * other facts, so only settings and what both report are compared. Thread-safe.
 */
public final class OwnFacts {

  public static final String ZEPPELIN = "Zeppelin";
  public static final String TIME_ZONE = "the time zone";

  /** Its value is a list with commas. */
  public static final String INTERPRETERS = "the interpreters";

  /** A setting of the module is left out while it has its default. */
  public static final String SETTING = "zeppelin.cluster.";

  /** Begins the value of a secret. */
  public static final String SECRET = "checksum:";

  private final Supplier<Map<String, String>> source;
  private final LongSupplier nanoTicker;
  private Map<String, String> last = Map.of();
  private long changedNanos;

  /**
   * @param source the values by name; must not block
   */
  public OwnFacts(Supplier<Map<String, String>> source, LongSupplier nanoTicker) {
    this.source = source;
    this.nanoTicker = nanoTicker;
  }

  /**
   * Returns 16 bits of a checksum, which are too few to find the secret by trying.
   *
   * @param value null counts as empty
   */
  public static String ofSecret(String value) {
    return SECRET
        + Hashing.sha256()
            .hashString(Objects.toString(value, ""), StandardCharsets.UTF_8)
            .toString()
            .substring(0, 4);
  }

  public synchronized void addTo(ServerDetails details) {
    Map<String, String> present = source.get();
    long now = nanoTicker.getAsLong();
    if (!present.equals(last)) {
      last = present;
      changedNanos = now;
    }
    details.setFacts(present).setFactsAgeMillis(TimeUnit.NANOSECONDS.toMillis(now - changedNanos));
  }
}
