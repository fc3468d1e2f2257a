// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.effects.Batch;
import org.apache.zeppelin.clustering.effects.Effect;

/**
 * The scheduled note of {@link RunTrialIT}. Its text is the same in each run, so the time of an
 * effect tells its run. The machines share one clock.
 */
final class TrialSchedule {
  private static final int PERIOD_SECONDS = 20;
  private static final int STEPS = 3;
  private static final String NAME = "nightly";

  private final ZeppelinClient client;
  private final String note;
  private final NavigableMap<Long, Batch> byStart = new TreeMap<>();
  private final long since;

  TrialSchedule(EffectCluster cluster) throws IOException, InterruptedException {
    client = cluster.balanced("bob");
    cluster.addInterpreter(NAME, "");
    note = client.note(1, NAME, "%" + NAME + ".conf\nTARGET_DB archive");
    for (int i = 0; i < STEPS; i++) {
      client.paragraph(1, note, cluster.code(NAME, NAME + "." + i, "started", 1000));
    }
    client.post(
        1,
        "/notebook/cron/" + note,
        Map.of("cron", "0/" + PERIOD_SECONDS + " * * * * ?", "releaseResource", false));
    since = System.currentTimeMillis();
  }

  /** Removes the schedule, and returns a batch for each time at which it was due. */
  List<Batch> end() throws IOException, InterruptedException {
    client.awaitText(
        "a scheduled run that succeeds",
        () -> EffectCluster.history(client, note),
        "\"succeeded\"");
    long period = TimeUnit.SECONDS.toMillis(PERIOD_SECONDS);
    // The removal can overtake the last firing.
    long until = System.currentTimeMillis() - period;
    client.delete(1, "/notebook/cron/" + note);
    client.await(
        "the end of the scheduled runs",
        () -> client.get(1, "/cluster/runs/" + note).getAsJsonObject(),
        runs -> runs.getAsJsonArray("running").size() == 0 && !runs.has("waiting"));
    Map<Long, Batch> byDue = new TreeMap<>();
    for (long due = (since / period + 1) * period; due < until; due += period) {
      byDue.put(due, batch(due));
    }
    JsonArray history = EffectCluster.history(client, note);
    for (int i = history.size() - 1; i >= 0; i--) {
      JsonObject run = history.get(i).getAsJsonObject();
      Batch batch = byDue.computeIfAbsent(millis(run, "due"), this::batch);
      // The first paragraph has no effect in the journal.
      EffectCluster.recorded(batch, run, 1);
      if (!run.get("outcome").getAsString().matches("skipped|missed")) {
        byStart.put(millis(run, "start"), batch);
      }
    }
    return List.copyOf(byDue.values());
  }

  private Batch batch(long due) {
    Batch batch =
        new Batch(
            NAME + "-" + Instant.ofEpochMilli(due),
            Batch.Order.STEPS,
            "started bob none archive",
            Collections.nCopies(STEPS, NAME));
    batch.story.add("schedule of note " + note);
    // Each run starts a process, whose machine is unknown until its first effect.
    batch.mayFail = true;
    return batch;
  }

  private static long millis(JsonObject run, String field) {
    return Instant.parse(run.get(field).getAsString()).toEpochMilli();
  }

  /** After {@link #end}: gives an effect of this note the id of its job. */
  Effect identify(Effect effect) {
    Map.Entry<Long, Batch> run = byStart.floorEntry(effect.millis);
    return run != null && effect.interpreter.equals(NAME)
        ? effect.of(effect.subject.replace(NAME, run.getValue().id))
        : effect;
  }
}
