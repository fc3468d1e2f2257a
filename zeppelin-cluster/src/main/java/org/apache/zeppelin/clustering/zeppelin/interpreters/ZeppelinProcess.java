// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.LocalProcess;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.clustering.probe.ConnectProbe;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessRequest;
import org.apache.zeppelin.interpreter.remote.ExecRemoteInterpreterProcess;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * An interpreter process that this server manages, because it launched the process or took it over.
 */
@TouchesZeppelin("manage a process that this server started or took over")
final class ZeppelinProcess implements LocalProcess {

  private static final Logger LOGGER = LoggerFactory.getLogger(ZeppelinProcess.class);
  private static final int CONNECT_MILLIS = 1_000;

  /** For a container that nothing but its launcher can end. */
  private static final long STOP_SECONDS = 60;

  /**
   * How long a process keeps the result of a run for the next owner of the note. A longer time
   * costs memory. After this time, Zeppelin's process also drops the next run of the same
   * paragraph, even if that is still running.
   */
  private static final String RESULT_CACHE = "zeppelin.interpreter.result.cache";

  private static final String RESULT_CACHE_SECONDS = "3600";

  private final String interpreterGroupId;
  private final RemoteInterpreterProcess process;
  private final Optional<ProcessHandle> handle;
  private final boolean existing;
  private final boolean marked;
  private final PropertyDiff properties;
  private final Optional<SiteSettings> site;
  private final Consumer<RemoteInterpreterProcess> disconnect;
  private volatile boolean confined;
  private volatile boolean hasJar;

  /**
   * @param marked true for an application that is killed if it outlives its entry
   * @param site as in the launch, if this server has launched the process for YARN
   * @param disconnect closes Zeppelin's connections to a process
   */
  ZeppelinProcess(
      String interpreterGroupId,
      RemoteInterpreterProcess process,
      Optional<ProcessHandle> handle,
      boolean existing,
      boolean marked,
      PropertyDiff properties,
      Optional<SiteSettings> site,
      Consumer<RemoteInterpreterProcess> disconnect) {
    this.properties = properties;
    this.site = site;
    this.disconnect = disconnect;

    this.interpreterGroupId = interpreterGroupId;
    this.process = process;
    this.handle = handle;
    this.existing = existing;
    this.marked = marked;
  }

  /** Records the decision of the launch, and returns this. */
  ZeppelinProcess confined(boolean value) {
    confined = value;
    return this;
  }

  /**
   * Opens the channel of a process that no other server knows yet, and returns this.
   *
   * @param launched the properties of the launch
   */
  ZeppelinProcess openChannel(Map<String, String> launched) {
    try {
      process.callRemoteFunction(
          client -> {
            ProcessRequest.open(client, interpreterGroupId, withResultCache(launched));
            return null;
          });
      return withJar(true);
    } catch (RuntimeException e) {
      LOGGER.warn(
          "Process runs without the small jar group={}: {}", interpreterGroupId, e.getMessage());
      return withJar(false);
    }
  }

  /** Records whether the process has a channel, and returns this. */
  ZeppelinProcess withJar(boolean value) {
    hasJar = value;
    return this;
  }

  @Override
  public boolean lacksJar() {
    return !hasJar;
  }

  @Override
  public boolean isConfined() {
    return confined;
  }

  @Override
  public String host() {
    return process.getHost();
  }

  @Override
  public int port() {
    return process.getPort();
  }

  @Override
  public long pid() {
    return handle.map(ProcessHandle::pid).orElse(0L);
  }

  @Override
  public boolean existing() {
    return existing;
  }

  @Override
  public PropertyDiff properties() {
    return properties;
  }

  @Override
  public Probe.Outcome probe() {
    if (handle.isPresent()) {
      return handle.get().isAlive() ? Probe.Outcome.ANSWERS : Probe.Outcome.REFUSED;
    }
    // These report only the submission to a cluster manager, or make the same connection as below.
    // Only a plugin has the last class.
    boolean launcherTells =
        !(process instanceof ExecRemoteInterpreterProcess
            || process instanceof UnownedProcess
            || process.getClass().getSimpleName().equals("YarnRemoteInterpreterProcess"));
    // First, because the launcher for Kubernetes waits long for an API server that is down.
    Probe.Outcome connection = new ConnectProbe(CONNECT_MILLIS).probe(host(), port());
    return connection != Probe.Outcome.ANSWERS && launcherTells && process.isRunning()
        ? Probe.Outcome.ANSWERS
        : connection;
  }

  @Override
  public CompletionStage<Void> exited() {
    return handle
        .<CompletionStage<Void>>map(h -> h.onExit().thenApply(gone -> null))
        .orElseGet(CompletableFuture::new);
  }

  @Override
  public void createInterpreter(
      String sessionId, String className, String userName, Map<String, String> properties) {
    Map<String, String> all = withResultCache(properties);
    process.callRemoteFunction(
        client -> {
          client.createInterpreter(interpreterGroupId, sessionId, className, all, userName);
          return null;
        });
  }

  private static Map<String, String> withResultCache(Map<String, String> properties) {
    Map<String, String> all = new HashMap<>(properties);
    all.putIfAbsent(RESULT_CACHE, RESULT_CACHE_SECONDS);
    return all;
  }

  @Override
  public Map<String, String> tagged(
      String className, Map<String, String> properties, LaunchMark mark) {
    return existing
        ? properties
        : YarnLaunch.tagged(
            className,
            properties,
            System.getenv(),
            site.orElseGet(() -> SiteSettings.of(properties, System.getenv())),
            mark.tags());
  }

  /**
   * Asks for the form type, which fails if the interpreter does not exist. Zeppelin's process has
   * no direct call for this.
   */
  @Override
  public boolean hasInterpreter(String sessionId, String className) {
    try {
      return process.callRemoteFunction(client -> client.getFormType(sessionId, className)) != null;
    } catch (RuntimeException e) {
      LOGGER.info(
          "Interpreter missing group={} class={} session={}",
          interpreterGroupId,
          className,
          sessionId);
      return false;
    }
  }

  @Override
  public void closeInterpreter(String sessionId, String className) {
    process.callRemoteFunction(
        client -> {
          client.close(sessionId, className);
          return null;
        });
  }

  @Override
  public void stop() {
    if (handle.isEmpty()) {
      // Without a process handle, only Zeppelin's stop request can end the process. For a
      // container, the request returns when the container has ended. It has no timeout.
      long seconds =
          !marked && probe() == Probe.Outcome.ANSWERS
              ? STOP_SECONDS
              : ProcessTermination.WAIT_SECONDS;
      CompletableFuture.runAsync(
              this::requestStop, task -> DaemonThreads.start("cluster-process-stop", task))
          .completeOnTimeout(null, seconds, TimeUnit.SECONDS)
          .join();
    } else {
      // A process that hangs does not answer Zeppelin's request, which has no timeout.
      if (!ProcessTermination.returns("cluster-process-stop", this::requestStop)) {
        LOGGER.warn("Process does not answer the request to stop group={}", interpreterGroupId);
      }
      ProcessTermination.afterShutdown(handle.get());
    }
    disconnect();
  }

  private void requestStop() {
    try {
      process.stop();
    } catch (RuntimeException e) {
      LOGGER.warn("Process not stopped by Zeppelin group={}", interpreterGroupId, e);
    }
  }

  @Override
  public void disconnect() {
    try {
      disconnect.accept(process);
    } catch (RuntimeException e) {
      LOGGER.warn("Connections to process not closed group={}", interpreterGroupId, e);
    }
    if (process instanceof UnownedProcess) {
      ((UnownedProcess) process).hangUp();
    }
  }
}
