// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessImport;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.events.LocalSockets;
import org.apache.zeppelin.clustering.zeppelin.interpreters.FormerProcesses;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessIdentity;
import org.apache.zeppelin.clustering.zeppelin.interpreters.SettingVersions;
import org.apache.zeppelin.clustering.zeppelin.services.ClusterServices;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.launcher.InterpreterClient;
import org.apache.zeppelin.interpreter.recovery.RecoveryStorage;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes over the processes that a Zeppelin without the module has left in its recovery storage.
 * This is done once, because the addresses there get out of date. The storage is only read. A
 * process that cannot be taken over keeps running, and is named in the report of the installation.
 *
 * <p>A run that ends before a server asks for it ends as ERROR, unless the plain server had {@code
 * zeppelin.interpreter.result.cache}.
 */
@TouchesZeppelin("take over the processes in the recovery storage")
final class PlainProcesses implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(PlainProcesses.class);

  private static final String DONE = ".processes-taken-over";
  private static final int CALL_MILLIS = 10_000;
  private static final long RETRY_MILLIS = 500;

  private final ClusterServices services;
  private final InterpreterSettingManager settings;
  private final SettingVersions versions;
  private final ProcessImport imports;
  private final List<ProcessEntry> left = new ArrayList<>();
  private volatile boolean closed;

  PlainProcesses(
      ClusterServices services,
      InterpreterSettingManager settings,
      SettingVersions versions,
      ProcessImport imports) {
    this.services = services;
    this.settings = settings;
    this.versions = versions;
    this.imports = imports;
  }

  /**
   * Reads the storage, and continues on another thread. Call this before users can run anything.
   */
  void start() {
    Path done = services.originals().file(DONE);
    String storage = services.settings().recoveryStorage().orElse("");
    if (storage.isEmpty() || Files.exists(done)) {
      return;
    }
    try {
      left.addAll(read(storage));
    } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
      LOGGER.warn("Recovery storage not read class={}", storage, e);
      report(
          "Interpreter processes from before the installation are not taken over: the storage of"
              + " zeppelin.recovery.storage.class cannot be read ("
              + (e.getCause() == null ? e : e.getCause())
              + "). Correct this and restart the server, or end these processes.");
      return;
    }
    left.forEach(process -> imports.begin(process.getInterpreterGroupId()));
    DaemonThreads.start("cluster-plain-processes", () -> takeOverAll(done));
  }

  /** True if {@link #start} has found processes. Paragraphs may still run in them. */
  boolean found() {
    return !left.isEmpty();
  }

  private List<ProcessEntry> read(String storage) throws IOException, ReflectiveOperationException {
    Map<String, InterpreterClient> clients =
        Class.forName(storage)
            .asSubclass(RecoveryStorage.class)
            .getConstructor(ZeppelinConfiguration.class, InterpreterSettingManager.class)
            .newInstance(services.settings().zeppelin(), settings)
            .restore();
    List<ProcessEntry> processes = new ArrayList<>();
    clients.forEach(
        (group, client) -> {
          InterpreterSetting setting = settings.getByName(client.getInterpreterSettingName());
          // A process that an administrator started is found through its setting.
          if (!setting.getOption().isExistingProcess()) {
            processes.add(
                new ProcessEntry()
                    .setInterpreterGroupId(group)
                    .setSettingId(setting.getId())
                    .setSettingName(setting.getName())
                    .setHost(client.getHost())
                    .setPort(client.getPort())
                    .setStartTimeMillis(System.currentTimeMillis()));
          }
        });
    return processes;
  }

  private void takeOverAll(Path done) {
    DaemonThreads.forEach(
        "cluster-plain-process",
        left,
        process -> {
          try {
            takeOver(process);
          } finally {
            imports.end(process.getInterpreterGroupId());
          }
        });
    try {
      if (!closed) {
        new DurableFiles().replace(done, new byte[0]);
      }
    } catch (IOException e) {
      LOGGER.warn("Takeover of processes not recorded, the next start repeats it file={}", done, e);
    }
  }

  private void takeOver(ProcessEntry process) {
    // After the settings: a process that is older than its setting is stopped.
    if (awaitSettings(process) && identify(process)) {
      commit(process);
    }
  }

  private boolean awaitSettings(ProcessEntry process) {
    do {
      try {
        versions.of(process.getSettingId(), 0);
        return true;
      } catch (IOException e) {
        LOGGER.debug("Settings not compared with the cluster yet", e);
      }
    } while (pause());
    return false;
  }

  /** Checks that the address still belongs to the process, and sets its pid if that is visible. */
  private boolean identify(ProcessEntry process) {
    String group = process.getInterpreterGroupId();
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(process.getHost(), process.getPort()), CALL_MILLIS);
      socket.setSoTimeout(CALL_MILLIS);
      // Every interpreter process answers this call, and it changes nothing.
      new RemoteInterpreterService.Client(new TBinaryProtocol(new TSocket(socket)))
          .resourcePoolGetAll();
      OptionalLong pid =
          FormerProcesses.isThisHost(socket.getInetAddress())
              ? new LocalSockets().peer(socket, ProcessIdentity.all(group))
              : OptionalLong.of(0);
      if (pid.isEmpty()) {
        report(process, "another process has its address");
        return false;
      }
      process.setPid(pid.getAsLong());
      return true;
    } catch (IOException e) {
      LOGGER.info("Process in the recovery storage has ended group={}: {}", group, e.toString());
    } catch (TException e) {
      report(process, "it does not answer");
    }
    return false;
  }

  private void commit(ProcessEntry process) {
    do {
      try {
        if (!imports.add(process)) {
          report(process, "the cluster has another process for this group or address");
        }
        return;
      } catch (MetadataException e) {
        LOGGER.info(
            "Process not added yet, retrying group={}: {}",
            process.getInterpreterGroupId(),
            e.getMessage());
      }
    } while (pause());
  }

  /** Returns false when this server stops. */
  private boolean pause() {
    try {
      TimeUnit.MILLISECONDS.sleep(RETRY_MILLIS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      close();
    }
    return !closed;
  }

  private void report(ProcessEntry process, String reason) {
    report(
        "The interpreter process of "
            + process.getInterpreterGroupId()
            + " at "
            + process.getHost()
            + ":"
            + process.getPort()
            + " is not taken over: "
            + reason
            + ". If it still runs, end it when its jobs have finished.");
  }

  private void report(String sentence) {
    try {
      services.report().add(List.of(sentence));
    } catch (IOException e) {
      LOGGER.warn("Report not written: {}", sentence, e);
    }
  }

  @Override
  public void close() {
    closed = true;
  }
}
