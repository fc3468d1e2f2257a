// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.reconcile.Reconciler;
import org.apache.zeppelin.clustering.reconcile.Task;
import org.apache.zeppelin.clustering.servers.SessionListener;

/**
 * Notifies the users of this server when it loses its connection to the cluster, and when the
 * connection is back. Short interruptions are not reported. Any thread may call.
 */
final class QuorumLossNotice implements SessionListener {

  private static final long SHORT_MILLIS = 1_000;

  private final Consumer<String> warning;
  private final Consumer<String> news;
  private final Supplier<Optional<String>> reason;
  private final Task telling;
  private boolean cut;
  private boolean told;

  /**
   * @param warning shows an error to all users of this server
   * @param news shows a notice to the same users
   * @param reason why this server cannot take part in the cluster, if the cause is known
   */
  QuorumLossNotice(
      Consumer<String> warning,
      Consumer<String> news,
      Supplier<Optional<String>> reason,
      Reconciler reconciler) {
    this.warning = warning;
    this.news = news;
    this.reason = reason;
    this.telling = reconciler.action("connection-notice", this::tell);
  }

  @Override
  public void onLapsed(String session) {
    lost();
  }

  @Override
  public void onSessionLost(String session) {
    lost();
  }

  @Override
  public void onRecovered(String session) {
    back();
  }

  @Override
  public void onSessionOpened(String session) {
    back();
  }

  private synchronized void lost() {
    if (!cut) {
      cut = true;
      telling.wakeAfter(SHORT_MILLIS);
    }
  }

  private synchronized void tell() {
    if (cut && !told) {

      warning.accept(
          "This server has lost its connection to the cluster. Your edits are not being saved. Wait"
              + " until the connection is back, or use another server."
              + reason.get().map(why -> " (Reason: " + why + ")").orElse(""));
      told = true;
    }
  }

  private synchronized void back() {
    cut = false;
    if (told) {
      told = false;
      news.accept(
          "This server is connected to the cluster again. Edits that you made without the"
              + " connection were not saved.");
    }
  }
}
