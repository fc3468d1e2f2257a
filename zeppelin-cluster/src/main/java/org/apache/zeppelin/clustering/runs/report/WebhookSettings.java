// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.runs.report;

import java.net.URI;
import java.util.Set;
import org.apache.zeppelin.clustering.runs.Run;

/** The settings {@code zeppelin.cluster.runs.webhook.*}. Immutable. */
public final class WebhookSettings {

  /** Can hold a secret: it belongs in no log line and no message. */
  final URI url;

  final long timeoutMillis;
  final long retryMillis;
  final int maxAttempts;
  final int maxQueued;
  private final Set<Run.Outcome> outcomes;
  private final Set<Run.Trigger> triggers;

  /**
   * @param retryMillis the pause before the second attempt; each further pause is twice as long
   */
  public WebhookSettings(
      URI url,
      Set<Run.Outcome> outcomes,
      Set<Run.Trigger> triggers,
      long timeoutMillis,
      long retryMillis,
      int maxAttempts,
      int maxQueued) {
    this.url = url;
    this.outcomes = Set.copyOf(outcomes);
    this.triggers = Set.copyOf(triggers);
    this.timeoutMillis = timeoutMillis;
    this.retryMillis = retryMillis;
    this.maxAttempts = maxAttempts;
    this.maxQueued = maxQueued;
  }

  /** Returns whether the webhook reports this run. */
  public boolean selects(Run run) {
    // Such a run is overdue only if it holds up a schedule.
    boolean blocks = run.outcome() == Run.Outcome.OVERDUE && !run.isUnattended();
    return outcomes.contains(run.outcome())
        && (triggers.contains(run.trigger())
            || (blocks && triggers.contains(Run.Trigger.SCHEDULE)));
  }
}
