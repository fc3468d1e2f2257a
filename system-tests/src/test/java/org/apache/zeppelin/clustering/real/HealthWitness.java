// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonArray;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.zeppelin.clustering.chaos.HealthRules;

/**
 * Edits a note and reads the health at each server once a second, while a trial goes on. {@link
 * #close} fails if {@link HealthRules} finds a violation.
 */
final class HealthWitness implements AutoCloseable {

  /** A request to a machine that was off would otherwise hang long after its return. */
  private static final long CALL_SECONDS = 10;

  private final RealCluster admin;
  private final HealthRules rules;
  private final ScheduledExecutorService threads;

  /**
   * @param admin logged in at all these servers, which are online
   */
  HealthWitness(RealCluster admin, int servers) throws IOException, InterruptedException {
    this.admin = admin;
    this.rules =
        new HealthRules(
            IntStream.rangeClosed(1, servers).mapToObj(admin::id).collect(Collectors.toList()));
    this.threads = Executors.newScheduledThreadPool(2 * servers);
    for (int n = 1; n <= servers; n++) {
      int server = n;
      String note = admin.note(server, "health-" + System.nanoTime());
      String path = "/notebook/" + note + "/paragraph/" + admin.paragraph(server, note, "");
      AtomicLong edits = new AtomicLong();
      repeat(
          () -> {
            Map<String, String> edit = Map.of("text", "" + edits);
            int status = admin.call(server, "PUT", path, edit, CALL_SECONDS).statusCode();
            return edits.addAndGet(status == 200 ? 1 : 0);
          });
      repeat(
          () -> {
            JsonArray health =
                RestClient.body(admin.call(server, "GET", "/cluster/status", null, CALL_SECONDS))
                    .getAsJsonObject()
                    .getAsJsonArray("health");
            rules.sample(admin.id(server), System.nanoTime(), health, edits.get());
            return health;
          });
    }
  }

  /** A round fails while its server is away. Its task takes the exception. */
  @SuppressWarnings("FutureReturnValueIgnored")
  private void repeat(Callable<?> round) {
    threads.scheduleWithFixedDelay(() -> new FutureTask<>(round).run(), 0, 1, TimeUnit.SECONDS);
  }

  /**
   * Records a fault that has just ended.
   *
   * @param from {@link System#nanoTime} at its beginning
   */
  void fault(long from, int server) {
    rules.fault(from, System.nanoTime(), Set.of(admin.id(server)));
  }

  @Override
  public void close() {
    threads.shutdownNow();
    assertEquals(List.of(), rules.violations());
  }
}
