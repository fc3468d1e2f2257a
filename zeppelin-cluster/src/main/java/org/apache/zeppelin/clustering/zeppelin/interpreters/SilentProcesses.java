// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.base.Throwables;
import java.io.IOException;
import java.net.NoRouteToHostException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.ProcessConnection;
import org.apache.zeppelin.clustering.interpreters.ProcessUse;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.words.Words;

/**
 * Lets a run wait while its process does not answer, and shows the reason in its paragraph. Any
 * other call fails at once, because it would hold up the edits of a browser. Thread-safe.
 *
 * <p>The new web interface shows no output of a running paragraph, so pages first receive a PENDING
 * copy with the notice.
 */
@TouchesZeppelin("let a paragraph wait for a silent machine")
public final class SilentProcesses implements ProcessUse.Patience {
  /** A page can miss the notice while it follows the note to its next owner. */
  private static final int WAITS_PER_NOTICE = 3;

  private final InterpreterCluster cluster;
  private final CurrentParagraph current;
  private final LiveOutput output;
  private final long graceMillis;
  private final LongSupplier nanoTicker;

  public SilentProcesses(
      InterpreterCluster cluster,
      CurrentParagraph current,
      LiveOutput output,
      long graceMillis,
      LongSupplier nanoTicker) {
    this.cluster = cluster;
    this.current = current;
    this.output = output;
    this.graceMillis = graceMillis;
    this.nanoTicker = nanoTicker;
  }

  /** The manager ends this wait: the process answers, or is given up. */
  @Override
  public boolean await(ProcessRef ref) throws IOException {
    Optional<ProcessEntry> process = silent(ref);
    if (process.isEmpty()) {
      return false;
    }
    String machine = ProcessLife.machineOf(process.get());
    String interpreter = process.get().getSettingName();
    if (!isRun()) {
      throw new IOException(
          String.format(
              "Interpreter %s on machine %s does not answer. Wait, or restart the interpreter",
              interpreter, machine));
    }

    CurrentParagraph.Notice notice = show(process.get());
    try {
      for (int waits = 1; silent(ref).isPresent(); waits++) {
        if (current.hasStopped()) {
          throw new IOException("The run was cancelled while it waited for machine " + machine);
        }
        if (waits % WAITS_PER_NOTICE == 0) {
          notice.broadcast();
        }
        cluster.use().awaitSilent(ref);
      }
    } finally {
      notice.remove();
    }
    if (!current.job().orElseThrow().life().isUnsent()) {
      output.showAgain();
    }
    return true;
  }

  private CurrentParagraph.Notice show(ProcessEntry process) {
    CurrentParagraph.Notice notice = current.notice();
    notice.show(
        String.format(
            "Waiting for machine %s: interpreter %s does not answer there.\nIts variables are kept"
                + " for %s. To go on without them, restart the interpreter.",
            ProcessLife.machineOf(process),
            process.getSettingName(),
            Words.time(Duration.ofMillis(graceMillis))));
    return notice;
  }

  /**
   * Opens a connection. A run also waits if only this server gets no answer, or the manager has not
   * noticed the silence yet.
   */
  ProcessConnection connect(ProcessRef ref, ProcessCalls.Opener opener, BooleanSupplier wanted)
      throws IOException {
    long since = nanoTicker.getAsLong();
    while (true) {
      if (await(ref) && cluster.processes().entryOf(ref).isEmpty()) {
        throw new IOException("the process has ended");
      }
      try {
        return opener.open(() -> wanted.getAsBoolean() && silent(ref).isEmpty());
      } catch (IOException e) {
        boolean inTime =
            TimeUnit.NANOSECONDS.toMillis(nanoTicker.getAsLong() - since) < graceMillis;
        if (!isRun()
            || current.hasStopped()
            || !wanted.getAsBoolean()
            || !(silent(ref).isPresent() || (inTime && isSilence(e)))) {
          throw e;
        }

        cluster.use().awaitSilent(ref);
      }
    }
  }

  boolean isRun() {
    return current.running() != null;
  }

  private Optional<ProcessEntry> silent(ProcessRef ref) {
    return cluster.processes().entryOf(ref).filter(ProcessEntry::isSilent);
  }

  private static boolean isSilence(IOException failure) {
    return Throwables.getCausalChain(failure).stream()
        .anyMatch(
            cause ->
                cause instanceof SocketTimeoutException
                    || cause instanceof NoRouteToHostException
                    || String.valueOf(cause.getMessage()).contains("unreachable"));
  }
}
