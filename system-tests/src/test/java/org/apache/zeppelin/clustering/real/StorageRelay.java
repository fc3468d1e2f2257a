// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Passes the calls of Zeppelin's servers to a {@link RemoteStorage}, unless a rule interferes. All
 * rules that match a call apply, the oldest first. Thread safe.
 */
abstract class StorageRelay implements AutoCloseable {

  /** What happens to a call. */
  enum Verdict {
    PASS,
    /** The answer says that the client lacks the right. */
    REFUSE,
    /** The answer is an internal error. The client for S3 repeats such a call. */
    FAIL
  }

  private static final long SECONDS = 60;

  /** The name that {@code dev/storage.sh} gives the client in a server. */
  private static final Pattern CLIENT = Pattern.compile("server-(\\d+)");

  final ExecutorService threads = Executors.newCachedThreadPool();

  private final List<Rule> rules = new CopyOnWriteArrayList<>();
  private final Set<Socket> clients = ConcurrentHashMap.newKeySet();
  private final ServerSocket entrance = new ServerSocket(0, 200, InetAddress.getLoopbackAddress());

  StorageRelay() throws IOException {}

  /** Handles the calls of one connection, each by {@link #pass}. */
  abstract void serve(Socket client) throws IOException;

  final void start() {
    inBackground(
        () -> {
          while (true) {
            Socket client = entrance.accept();
            clients.add(client);
            inBackground(
                () -> {
                  try (client) {
                    client.setTcpNoDelay(true);
                    serve(client);
                  } finally {
                    clients.remove(client);
                  }
                });
          }
        });
  }

  final String address() {
    return "127.0.0.1:" + entrance.getLocalPort();
  }

  /** Denies calls, as for expired keys or a missing right. */
  final Rule refuse(Predicate<StorageCall> which) {
    return add(which, rule -> Verdict.REFUSE);
  }

  /** Answers calls with an internal error, as in an outage. */
  final Rule fail(Predicate<StorageCall> which) {
    return add(which, rule -> Verdict.FAIL);
  }

  final Rule delay(Predicate<StorageCall> which, long millis) {
    Executor later = CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS, threads);
    return add(which, rule -> CompletableFuture.supplyAsync(() -> Verdict.PASS, later).join());
  }

  /** Keeps calls until the rule ends. They then reach the storage, also if their client is gone. */
  final Rule hold(Predicate<StorageCall> which) {
    return add(which, rule -> rule.end.join());
  }

  /** Only records calls. */
  final Rule watch(Predicate<StorageCall> which) {
    return add(which, rule -> Verdict.PASS);
  }

  private Rule add(Predicate<StorageCall> which, Function<Rule, Verdict> action) {
    Rule rule = new Rule(which, action);
    rules.add(rule);
    return rule;
  }

  /** Applies the rules to a call, and then has it answered. */
  final void pass(StorageCall call, Answer answer) throws IOException {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    try {
      Verdict verdict = Verdict.PASS;
      for (Rule rule : rules) {
        if (verdict == Verdict.PASS && rule.which.test(call)) {
          rule.answers.add(answered);
          rule.calls.add(call);
          rule.first.complete(call);
          verdict = rule.action.apply(rule);
        }
      }
      answer.give(verdict);
    } finally {
      answered.complete(null);
    }
  }

  /** The future fails if a connection breaks, which is usual when tests kill servers. */
  final CompletableFuture<Void> inBackground(Transfer transfer) {
    CompletableFuture<Void> done = new CompletableFuture<>();
    threads.execute(
        () -> {
          try {
            transfer.run();
            done.complete(null);
          } catch (IOException e) {
            done.completeExceptionally(e);
          }
        });
    return done;
  }

  /** Finds the HTTP port of the calling server in the text that has the name of its client. */
  static int portIn(String text) {
    Matcher name = CLIENT.matcher(text);
    return name.find() ? Integer.parseInt(name.group(1)) : 0;
  }

  @Override
  public final void close() throws IOException {
    entrance.close();
    rules.forEach(rule -> rule.end.complete(Verdict.FAIL));
    for (Socket client : clients) {
      client.close();
    }
    threads.shutdown();
  }

  interface Transfer {
    void run() throws IOException;
  }

  interface Answer {
    /** Returns when the storage or the relay has answered. */
    void give(Verdict verdict) throws IOException;
  }

  /** Applies until it is closed. */
  final class Rule implements AutoCloseable {
    private final Predicate<StorageCall> which;
    private final Function<Rule, Verdict> action;
    private final List<StorageCall> calls = new CopyOnWriteArrayList<>();
    private final List<CompletableFuture<Void>> answers = new CopyOnWriteArrayList<>();
    private final CompletableFuture<StorageCall> first = new CompletableFuture<>();
    private final CompletableFuture<Verdict> end = new CompletableFuture<>();

    private Rule(Predicate<StorageCall> which, Function<Rule, Verdict> action) {
      this.which = which;
      this.action = action;
    }

    /** The calls that have matched so far. */
    List<StorageCall> calls() {
      return List.copyOf(calls);
    }

    /** Waits for the first call that matches. */
    StorageCall awaitCall() throws InterruptedException {
      try {
        return first.get(SECONDS, TimeUnit.SECONDS);
      } catch (ExecutionException | TimeoutException e) {
        throw new AssertionError("No call has matched the rule", e);
      }
    }

    /** Like {@link #close}, but held calls fail, and never reach the storage. */
    void discard() {
      finish(Verdict.FAIL);
    }

    /** Ends the rule, and waits until its calls are answered. */
    @Override
    public void close() {
      finish(Verdict.PASS);
    }

    private void finish(Verdict ofHeldCalls) {
      rules.remove(this);
      end.complete(ofHeldCalls);
      CompletableFuture.allOf(answers.toArray(new CompletableFuture<?>[0]))
          .orTimeout(SECONDS, TimeUnit.SECONDS)
          .join();
    }
  }
}
