// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.HistoriesSimulation.Defect;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.ServerEntry;
import org.apache.zeppelin.clustering.metadata.wire.ServerState;
import org.apache.zeppelin.clustering.outside.Proof;
import org.apache.zeppelin.clustering.probe.Probe;

/**
 * One JVM in {@link HistoriesSimulation}. Production classes decide each takeover and kill. This
 * class calls them in the order of {@link Effects} and {@link ServerStop}, each act in one step.
 */
final class HistoryServer {

  final String id;
  final SimulatedHistory history;

  private final HistoriesSimulation world;
  private final Applications applications;
  private final Handles handles;
  private final Set<Long> served = new HashSet<>();
  private String session = "";
  private boolean trustsItsDisk;

  HistoryServer(String id, SimulatedHistory history, HistoriesSimulation world) {
    this.id = id;
    this.history = history;
    this.world = world;
    Metadata metadata = proxy(Metadata.class, (self, call, with) -> metadata(call.getName(), with));
    LocalInterpreters local =
        proxy(
            LocalInterpreters.class, (self, call, with) -> world.local(this, call.getName(), with));
    Supplier<Optional<Proof>> proofs =
        () -> Proof.fromNow(metadata, () -> trustsItsDisk ? Optional.of(session) : session());
    applications = new Applications(metadata, local, proofs, () -> 0);
    AddressCheck check = new AddressCheck(metadata, local, applications, proofs);
    handles = new Handles(metadata, local, applications, check);
  }

  private static <T> T proxy(Class<T> type, InvocationHandler calls) {
    return type.cast(Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, calls));
  }

  @SuppressWarnings("unchecked")
  private Object metadata(String method, Object[] arguments) {
    if (method.equals("serverId")) {
      return id;
    }
    if (!method.equals("local") && !trustsItsDisk && !history.reachesMajority(this)) {
      throw new MetadataException("no majority");
    }
    return method.equals("commit")
        ? CompletableFuture.completedFuture(history.append((List<Command>) arguments[0]))
        : view();
  }

  private MetadataView view() {
    return history.disk(id);
  }

  /** Empty without a lease. */
  Optional<String> session() {
    return Optional.of(session)
        .filter(own -> history.reachesMajority(this) && history.state().session(own).isPresent());
  }

  boolean holds(String open) {
    return session().equals(Optional.of(open));
  }

  void join() {
    if (session().isPresent()) {
      history.append(List.of());
      return;
    }
    session = world.newName();
    ServerEntry entry = new ServerEntry(id, id, 1, 2, 3, ServerState.ONLINE, List.of(), "test");
    history.append(
        List.of(
            Commands.open(session, id),
            Command.put(
                new PutCommand(Keys.server(id), EntryValue.server(entry)).setSession(session))));
  }

  /** Returns the mark of the claim; empty if the group has an entry. */
  Optional<LaunchMark> claim(String group) {
    if (session().isEmpty() || view().row(Schema.PROCESSES, group).isPresent()) {
      return Optional.empty();
    }
    history.append(ProcessCommands.claim(Sample.request(group, "ann", "note"), id, session));
    LaunchMark mark =
        ApplicationRecords.mark(view(), view().row(Schema.PROCESSES, group).orElseThrow())
            .orElseThrow();
    history.append(List.of(ApplicationRecords.record(mark, Optional.empty())));
    return Optional.of(mark);
  }

  /** Returns false if the claim is gone, or this server cannot commit. */
  boolean register(LaunchMark mark, int port) {
    Optional<Row<ProcessEntry>> claim = entryOf(mark).filter(any -> session().isPresent());
    claim.ifPresent(
        entry -> {
          take(
              entry,
              entry
                  .value()
                  .deepCopy()
                  .setState(ProcessState.RUNNING)
                  .setHost("192.0.2.1")
                  .setPort(port));
          served.add(entry.epoch());
        });
    return claim.isPresent();
  }

  private Optional<Row<ProcessEntry>> entryOf(LaunchMark mark) {
    return view().rows(Schema.PROCESSES).stream()
        .filter(it -> ApplicationRecords.mark(view(), it).orElseThrow().tag().equals(mark.tag()))
        .findAny();
  }

  private Row<ProcessEntry> take(Row<ProcessEntry> entry, ProcessEntry next) {
    next.setManager(id).setManagerSession(session);
    history.append(ProcessCommands.write(view(), entry, next));
    return view().row(Schema.PROCESSES, entry.id()).orElseThrow();
  }

  List<Row<ProcessEntry>> running() {
    List<Row<ProcessEntry>> all = new ArrayList<>(view().rows(Schema.PROCESSES));
    all.removeIf(it -> !it.value().isSetHost());
    return all;
  }

  private void delete(Row<ProcessEntry> entry) {
    history.append(List.of(Schema.PROCESSES.remove(entry.id())));
  }

  private boolean isManaged(Row<ProcessEntry> entry) {
    return entry.value().getManagerSession().equals(session);
  }

  /** Takes over the processes of lost managers, and tries the silent ones again. */
  void takeOver() {
    for (Row<ProcessEntry> entry :
        session().isPresent() ? running() : List.<Row<ProcessEntry>>of()) {
      ProcessEntry process = entry.value();
      if (view().session(process.getManagerSession()).isEmpty()) {
        entry = take(entry, process.deepCopy());
        served.remove(entry.epoch());
      }
      if (isManaged(entry) && !served.contains(entry.epoch())) {
        connect(entry);
      }
    }
  }

  private void connect(Row<ProcessEntry> entry) {
    try {
      Handle handle = handles.of(entry);
      if (handle.probe() == Probe.Outcome.REFUSED) {
        delete(entry);
      } else if (handle.acquire(true)) {
        world.adopt(this, entry.value());
        served.add(entry.epoch());
      }
    } catch (ForeignProcessException e) {
      world.count("foreign");
      delete(entry);
    } catch (IOException e) {
      world.count("silent");
    }
  }

  /** As after a user's restart of the interpreter. */
  void restartAProcess() {
    if (session().isPresent()) {
      running().stream()
          .filter(this::isManaged)
          .findAny()
          .filter(this::end)
          .ifPresent(this::delete);
    }
  }

  private boolean end(Row<ProcessEntry> entry) {
    try {
      handles.of(entry).end();
      return true;
    } catch (IOException | MetadataException e) {
      return false;
    }
  }

  void endOrphans() {
    applications.endOrphans(
        running().stream()
            .filter(it -> isManaged(it) && served.contains(it.epoch()))
            .collect(Collectors.toList()));
  }

  /** An orderly stop. A server without a majority takes itself for the last, to test the proof. */
  void stop(Defect defect) {
    if (session().isPresent()) {
      history.append(List.of(Commands.expire(session)));
    } else {
      trustsItsDisk = defect == Defect.LAST_BY_THE_DISK;
      endAll();
    }
    history.servers.remove(this);
  }

  /** As when all servers stop together. */
  void endAll() {
    world.count("last");
    running().forEach(this::end);
    applications.leftovers(Set.of()).forEach(it -> applications.kill(it, "last"));
  }
}
