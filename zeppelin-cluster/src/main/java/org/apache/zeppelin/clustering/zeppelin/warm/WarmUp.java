// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.warm;

import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.interpreters.WarmUps;
import org.apache.zeppelin.clustering.rpc.wire.InterpreterParam;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.warm.WarmUpStep;
import org.apache.zeppelin.clustering.warm.Wish;
import org.apache.zeppelin.clustering.zeppelin.access.ZeppelinCredentials;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessLinks;
import org.apache.zeppelin.display.GUI;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Opens the interpreters of a new process and runs their warm-up code, until a user needs the
 * process. It calls the process directly, so this server's Zeppelin keeps nothing of it.
 *
 * <p>The process gets the credentials of the user for whom it is warmed, as for a paragraph.
 */
@TouchesZeppelin("run warm-up code in a process")
public final class WarmUp {

  private static final Logger LOGGER = LoggerFactory.getLogger(WarmUp.class);
  private static final long CHECK_MILLIS = 20;

  /** A process cancels on another thread. That must not hit the paragraph which comes next. */
  private static final long CANCEL_MILLIS = 250;

  private final InterpreterCluster cluster;
  private final ProcessLinks links;
  private final ZeppelinCredentials credentials;
  private final long timeoutMillis;

  public WarmUp(
      InterpreterCluster cluster,
      ProcessLinks links,
      ZeppelinCredentials credentials,
      long timeoutMillis) {
    this.cluster = cluster;
    this.links = links;
    this.credentials = credentials;
    this.timeoutMillis = timeoutMillis;
  }

  /**
   * Blocks until all code has run, or the process is not unused any more.
   *
   * @throws IOException if nobody should use the process
   */
  void run(Wish wish, RunningProcess process, BooleanSupplier unused)
      throws IOException, InterruptedException {
    long deadline = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    String user = wish.request().userName();
    Map<String, String> properties = new HashMap<>(wish.request().properties());
    PropertyDiffs.apply(process.properties(), properties);
    for (String name : wish.classes()) {
      if (unused.getAsBoolean()) {
        InterpreterParam param =
            new InterpreterParam(process.ref(), wish.sessionId(), name, user, properties);
        cluster.use().createInterpreter(process, WarmUps.marked(param));
      }
    }
    for (WarmUpStep step : wish.steps()) {
      if (!unused.getAsBoolean()) {
        return;
      }
      if (!run(wish, step, process, unused, deadline)) {
        // The output can contain what only the user may see. The process logs it.
        String failure = (step.opens() ? "The opening of " : "The code for ") + step.className();
        if (step.needed()) {
          throw new IOException(failure + " has failed");
        }
        LOGGER.info("{} has failed or was stopped in a warm-up group={}", failure, wish.group());
      } else if (step.opens()) {
        LOGGER.info("Interpreter opened group={} class={}", wish.group(), step.className());
      }
    }
  }

  /** Returns true if the step has succeeded. */
  @SuppressWarnings("FutureReturnValueIgnored") // The cancellation is repeated.
  private boolean run(
      Wish wish, WarmUpStep step, RunningProcess process, BooleanSupplier unused, long deadline)
      throws IOException, InterruptedException {
    String session = wish.sessionId();
    RemoteInterpreterContext context = context(wish, step);
    CompletableFuture<RemoteInterpreterResult> result =
        call(process, client -> client.interpret(session, step.className(), step.code(), context));
    boolean cancelled = false;
    while (!await(result, CHECK_MILLIS)) {
      if (System.nanoTime() - deadline > 0) {
        throw new IOException("It took longer than " + timeoutMillis + " ms");
      }
      // An opening must end before the user's paragraph begins: PySpark would take over its "z".
      boolean stops = !unused.getAsBoolean() && !step.needed() && !step.opens();
      if (stops && !await(result, CANCEL_MILLIS)) {
        cancelled = true;
        call(
            process,
            client -> {
              client.cancel(session, step.className(), context);
              return null;
            });
      }
    }
    if (cancelled) {
      TimeUnit.MILLISECONDS.sleep(CANCEL_MILLIS);
    }
    return InterpreterResult.Code.SUCCESS.name().equals(result.join().getCode());
  }

  /** On another thread, because calls to a process have no timeout. */
  private <R> CompletableFuture<R> call(RunningProcess process, RemoteFunction<R, Client> call) {
    return CompletableFuture.supplyAsync(
        () -> links.call(process, call), task -> DaemonThreads.start("cluster-warm-up", task));
  }

  private static boolean await(Future<?> call, long millis)
      throws IOException, InterruptedException {
    try {
      call.get(millis, TimeUnit.MILLISECONDS);
      return true;
    } catch (TimeoutException e) {
      return false;
    } catch (ExecutionException e) {
      throw new IOException(e.getCause().toString(), e.getCause());
    }
  }

  private RemoteInterpreterContext context(Wish wish, WarmUpStep step) throws IOException {
    AuthenticationInfo user = new AuthenticationInfo(wish.request().userName());
    user.setRoles(new HashSet<>(wish.roles()));
    user.setUserCredentials(credentials.of(user.getUser()));
    String forms = new GUI().toJson();
    return new RemoteInterpreterContext(
        WarmUps.RUN,
        WarmUps.RUN,
        WarmUps.RUN,
        wish.request().settingName(),
        "",
        step.code(),
        user.toJson(),
        "{}",
        forms,
        forms,
        new HashMap<>());
  }
}
