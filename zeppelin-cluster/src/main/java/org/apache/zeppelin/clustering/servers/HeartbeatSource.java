// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.servers.wire.Heartbeat;
import org.apache.zeppelin.clustering.servers.wire.Load;
import org.apache.zeppelin.clustering.servers.wire.NoteCopies;
import org.apache.zeppelin.clustering.servers.wire.ProcessLiveness;
import org.apache.zeppelin.clustering.servers.wire.ServerLoad;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the heartbeats of this server. The sources of their content take locks that requests
 * hold, so {@link #collect} reads them in the background, and {@link #next} sends the last result.
 * Each of the two is for one thread at a time. Any thread may call the other methods.
 */
public final class HeartbeatSource {

  private static final Logger LOG = LoggerFactory.getLogger(HeartbeatSource.class);

  private final String server;
  private final Supplier<Load> sampler;
  private final ResourceWindow window;
  private final int format;
  private final LongSupplier nanoTicker;
  private long number;
  private final Report<List<ProcessLiveness>> processes =
      new Report<>("processes", List.of(), List::copyOf);
  private final Report<List<ProcessLiveness>> attached =
      new Report<>("attached processes", List.of(), List::copyOf);
  private final Report<Map<String, Integer>> runs = new Report<>("runs", Map.of(), Map::copyOf);

  private final Report<Map<String, String>> notReady =
      new Report<>("interpreters that are not ready", Map.of(), Map::copyOf);

  private final Report<Optional<NoteCopies>> notes =
      new Report<>("notes on its disk", Optional.empty(), state -> state);

  private final DetailsSource details = new DetailsSource();
  private final CpuHistory history = new CpuHistory();
  private final Operations operations;

  /** The last result of {@link #collect}, which nobody changes; null before the first. */
  private volatile Heartbeat ready;

  private volatile List<Short> cpuSamples = List.of();

  HeartbeatSource(String server, Supplier<Load> sampler, Config settings, LongSupplier nanoTicker) {
    this.server = server;
    this.sampler = sampler;
    this.window =
        new ResourceWindow(TimeUnit.MILLISECONDS.toNanos(settings.get(Settings.LOAD_WINDOW_MS)));
    this.format = settings.get(Format.ACCEPTED);
    this.nanoTicker = nanoTicker;
    this.operations = new Operations(nanoTicker);
  }

  /**
   * Sets the source of the live processes that this server manages. Heartbeats send them to the
   * leader.
   *
   * @param processes called before each heartbeat; while it blocks or throws an exception, the last
   *     result is sent again
   */
  public void reportProcesses(Supplier<List<ProcessLiveness>> processes) {
    this.processes.source = Objects.requireNonNull(processes, "processes");
  }

  /**
   * Sets the source of all processes that this server uses, including its own. See {@link
   * #reportProcesses}.
   */
  public void reportAttached(Supplier<List<ProcessLiveness>> attached) {
    this.attached.source = Objects.requireNonNull(attached, "attached");
  }

  /**
   * Sets the source of the number of paragraphs that this server is running, by interpreter group.
   * See {@link #reportProcesses}.
   */
  public void reportRuns(Supplier<Map<String, Integer>> runs) {
    this.runs.source = Objects.requireNonNull(runs, "runs");
  }

  /**
   * Sets the source of the interpreter settings for which this server cannot start a process: the
   * reason, by id of the setting. See {@link #reportProcesses}.
   */
  public void reportNotReady(Supplier<Map<String, String>> reasons) {
    this.notReady.source = Objects.requireNonNull(reasons, "reasons");
  }

  /**
   * Sets the source of the state of the notes on the disk of this server. See {@link
   * #reportProcesses}.
   */
  public void reportNotes(Supplier<NoteCopies> notes) {
    Objects.requireNonNull(notes, "notes");
    this.notes.source = () -> Optional.of(notes.get());
  }

  Operations operations() {
    return operations;
  }

  DetailsSource details() {
    return details;
  }

  /** A heartbeat that changes no load, because it refers to no report. Any thread may call. */
  Heartbeat bare(String session) {
    return new Heartbeat(server, session, new Load(0, 0, 0, 0), -1).setFormat(format);
  }

  /** Reads the load and the lists for the next heartbeats. Blocks as long as their sources do. */
  void collect() {
    long now = nanoTicker.getAsLong();
    window.add(now, sampler.get());
    // Not ||, because all three must be read.
    boolean changed = processes.changed() | attached.changed() | runs.changed();
    number += changed || number == 0 ? 1 : 0;
    Load load = window.load();
    history.add(load, TimeUnit.NANOSECONDS.toMillis(now));
    notReady.changed();
    if (!notReady.last.isEmpty()) {
      load.setNotReady(notReady.last);
    }
    notes.changed();
    notes.last.ifPresent(load::setNotes);
    cpuSamples = history.samples();
    ready =
        new Heartbeat(server, "", load, number)
            .setProcesses(processes.last)
            .setAttached(attached.last)
            .setRuns(runs.last);
  }

  /**
   * Calls no source, and does not block.
   *
   * @param known number of the last report that the leader has received in this session; 0 for none
   */
  Heartbeat next(String session, long known) {
    Heartbeat last = ready;
    if (last == null) {
      return bare(session);
    }
    Load load = last.getLoad().deepCopy();
    // Here, because they name a source that hangs.
    operations.failing().forEach(load::addToFailing);
    Heartbeat heartbeat = new Heartbeat(server, session, load, last.getReport()).setFormat(format);
    if (known != last.getReport()) {
      heartbeat
          .setProcesses(last.getProcesses())
          .setAttached(last.getAttached())
          .setRuns(last.getRuns());
    }
    details.addTo(heartbeat, known == 0);
    return heartbeat;
  }

  /** The CPU samples of this server; empty while it has too few for a chart. */
  Optional<ServerLoad> history() {
    List<Short> samples = cpuSamples;
    return samples.size() < 2
        ? Optional.empty()
        : Optional.of(new ServerLoad(server, 0, ready.getLoad(), List.of()).setCpuSamples(samples));
  }

  /** Data from another part of this server. If it cannot be read, the last value is used again. */
  private static final class Report<T> {

    private final String name;
    private final UnaryOperator<T> copy;
    private volatile Supplier<T> source;
    private T last;
    private boolean failing;

    private Report(String name, T nothing, UnaryOperator<T> copy) {
      this.name = name;
      this.copy = copy;
      this.source = () -> nothing;
      this.last = nothing;
    }

    /** Reads the data again and returns whether it has changed. */
    private boolean changed() {
      T before = last;
      try {
        last = copy.apply(source.get());
        failing = false;
      } catch (RuntimeException e) {
        if (!failing) {
          failing = true;
          LOG.warn("Cannot list this server's {}; reporting the last known ones", name, e);
        }
      }
      return !last.equals(before);
    }
  }
}
