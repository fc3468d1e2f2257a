// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.WarmProcesses;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterNotFoundException;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.notebook.Paragraph;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Ends an unused warm process whose properties a {@code %conf} paragraph is about to change. */
@TouchesZeppelin("let a %conf paragraph succeed although its process was warmed")
public final class Replacement {

  private static final Logger LOGGER = LoggerFactory.getLogger(Replacement.class);
  private static final long WAIT_MILLIS = 60_000;
  private static final long RECHECK_MILLIS = 50;

  private final Metadata metadata;
  private final InterpreterCluster cluster;
  private final boolean warming;

  /**
   * @param warming whether this server warms processes itself
   */
  public Replacement(Metadata metadata, InterpreterCluster cluster, boolean warming) {
    this.metadata = metadata;
    this.cluster = cluster;
    this.warming = warming;
  }

  /**
   * Call before the paragraph is queued. Blocks until the process has ended. After a failure, the
   * paragraph itself reports the obstacle.
   */
  public void before(Paragraph paragraph) {
    String name = paragraph.getIntpText();
    if (name == null || !name.endsWith("conf")) {
      return;
    }
    try {
      Interpreter conf = paragraph.getBindedInterpreter();
      if (conf instanceof ConfInterpreter && paragraph.isEnabled()) {
        ManagedInterpreterGroup group = (ManagedInterpreterGroup) conf.getInterpreterGroup();
        long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS);
        clear(group.getInterpreterSetting().getId(), group.getId(), end);
      }
    } catch (InterpreterNotFoundException | IOException | RuntimeException e) {
      LOGGER.info("Warm process not replaced paragraph={}: {}", paragraph.getId(), e.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  private void clear(String settingId, String group, long endNanos)
      throws IOException, InterruptedException {
    long ended = 0;
    while (System.nanoTime() - endNanos < 0) {
      Optional<Row<ProcessEntry>> process = Blocking.await(metadata.row(Schema.PROCESSES, group));
      if (process.isEmpty()) {
        // No warm process starts while a group has properties, even if they are empty.
        if (!warming
            || cluster.conf().ofGroup(group).isPresent()
            || cluster.conf().setForGroup(settingId, group, PropertyDiffs.none())) {
          break;
        }
      } else if (WarmProcesses.isUnused(metadata.local(), process.get())) {
        ProcessRef ref = new ProcessRef(group, process.get().epoch());
        ended = cluster.warm().endIfUnused(ref, "a paragraph changes it") ? ref.getEpoch() : ended;
      } else if (process.get().epoch() != ended) {
        break;
      }
      TimeUnit.MILLISECONDS.sleep(RECHECK_MILLIS);
    }
  }
}
