// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters.life;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife.Phase;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;

/**
 * The lives of the processes that concern one server. Not thread-safe.
 *
 * <p>Each entry that names this server as its manager gets a life, however that came about: by a
 * commit that timed out, before a restart, or by an import. So no such case needs a record.
 *
 * @param <P> the caller's connection to a process
 */
public final class Lives<P> {
  private final Map<ProcessRef, ProcessLife<P>> byRef = new LinkedHashMap<>();
  private final long graceMillis;
  private final BiPredicate<MetadataView, Row<ProcessEntry>> expendable;
  private final Consumer<Effect<P>> effects;
  private final Consumer<ProcessLife<P>> changed;

  /**
   * @param graceMillis how long runs wait for a process that does not answer
   * @param expendable true for a process that gets no grace time
   * @param effects receives the work to do; must not call this object before it returns
   * @param changed receives a life that has another phase after an event, except for quieting
   */
  public Lives(
      long graceMillis,
      BiPredicate<MetadataView, Row<ProcessEntry>> expendable,
      Consumer<Effect<P>> effects,
      Consumer<ProcessLife<P>> changed) {
    this.changed = changed;
    this.graceMillis = graceMillis;
    this.expendable = expendable;
    this.effects = effects;
  }

  /** Passes an event to the life of a process, and returns its answer. */
  public <R> R ask(ProcessRef ref, Situation now, Function<ProcessLife<P>, R> event) {
    ProcessLife<P> life =
        byRef.computeIfAbsent(ref, any -> new ProcessLife<>(ref, graceMillis, expendable, effects));
    Phase before = life.phase();
    boolean served = life.isServing();
    life.see(now);
    R answer = event.apply(life);
    life.advance();
    if (life.phase() != before && !(served && life.isServing())) {
      changed.accept(life);
    }
    if (life.isOver()) {
      byRef.remove(ref);
    }
    return answer;
  }

  /** Passes an event without an answer. */
  public void tell(ProcessRef ref, Situation now, Consumer<ProcessLife<P>> event) {
    ask(
        ref,
        now,
        life -> {
          event.accept(life);
          return life;
        });
  }

  /**
   * Repeats what has failed, and takes over the entries that need this server.
   *
   * @param leading true if this server also takes over the processes of lost managers
   */
  public void tick(Situation now, boolean leading) {
    List.copyOf(byRef.keySet()).forEach(ref -> tell(ref, now, ProcessLife::tick));
    for (Row<ProcessEntry> entry : now.view.rows(Schema.PROCESSES)) {
      if (needs(entry, now, leading)) {
        tell(new ProcessRef(entry.id(), entry.epoch()), now, ProcessLife::takeOver);
      }
    }
  }

  /**
   * A running process of an administrator is left to its previous manager, which may return:
   * another server can only end its interpreters.
   */
  private static boolean needs(Row<ProcessEntry> entry, Situation now, boolean leading) {
    ProcessEntry process = entry.value();
    return process.getManager().equals(now.server)
        || (leading
            && now.view.session(process.getManagerSession()).isEmpty()
            && !(process.isExisting() && process.getState() == ProcessState.RUNNING));
  }

  /** The processes that this server manages, or is about to. Only for reading. */
  public List<ProcessLife<P>> managed() {
    return byRef.values().stream()
        .filter(life -> life.phase() != Phase.RELEASED)
        .collect(Collectors.toList());
  }
}
