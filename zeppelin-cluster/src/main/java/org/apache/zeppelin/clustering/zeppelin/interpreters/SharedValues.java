// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.gson.JsonObject;
import java.io.Closeable;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.transport.TSocket;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessConnection;
import org.apache.zeppelin.clustering.interpreters.ProcessConnector;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.rpc.KeepAlive;
import org.apache.zeppelin.clustering.rpc.TunnelRefusedException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.release.ListedValues;
import org.apache.zeppelin.interpreter.remote.InvokeResourceMethodEventMessage;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.resource.ResourceId;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads values that interpreter processes share ({@code z.put}) directly from the processes of all
 * servers. Any thread may call; calls block.
 */
@TouchesZeppelin("read the values that processes share")
public final class SharedValues implements AutoCloseable {

  private static final Logger LOGGER = LoggerFactory.getLogger(SharedValues.class);
  private static final int CONNECT_MILLIS = 5_000;
  private static final long PAUSE_MILLIS = 250;
  private static final String NO_ANSWER =
      "its process does not answer. Restart the interpreter, or try again later";

  /** Enough for a new manager to take a process over, or to find it silent. */
  public static final long TAKEOVER_MILLIS = 30_000;

  /** So that a long garbage collection does not end the transfer of a large value. */
  private static final int UNANSWERED_PROBES = 3;

  private final ProcessDirectory processes;
  private final Takeovers takeovers;
  private final Silences silences;
  private final BooleanSupplier leased;
  private final Optional<ProcessConnector> connector;
  private final long timeoutMillis;
  private final long patienceMillis;
  private final ExecutorService threads = DaemonThreads.cached("cluster-values");

  /**
   * @param connector empty when servers have no certificates
   * @param timeoutMillis total time to collect the names of the values of all processes, and
   *     interval of the probes while a value is read
   * @param patienceMillis how long {@link #all} waits for takeovers and for the lease
   * @param leased false while this server has no lease, and therefore denies rights to notes
   */
  public SharedValues(
      ProcessDirectory processes,
      Takeovers takeovers,
      Silences silences,
      BooleanSupplier leased,
      Optional<ProcessConnector> connector,
      long timeoutMillis,
      long patienceMillis) {
    this.processes = processes;
    this.takeovers = takeovers;
    this.silences = silences;
    this.leased = leased;
    this.patienceMillis = patienceMillis;
    this.connector = connector;
    this.timeoutMillis = timeoutMillis;
  }

  /** A call to a process. */
  private interface Question<T> {
    T ask(Client client) throws TException;
  }

  /**
   * Lists names and types of the values in the processes of other groups, in Zeppelin's JSON. Waits
   * while a takeover hides values. The list has the entry {@link ListedValues#UNKNOWN} for a
   * process that misses the timeout although its manager serves it, and for a silent one until its
   * grace time is over.
   *
   * @param readable whether the caller may read the values of a group
   * @param usersKnown false while no run in the caller's process is registered at this server
   * @throws TException if the wait is too long, with a message for the user
   */
  public List<String> all(
      String interpreterGroupId, Predicate<String> readable, BooleanSupplier usersKnown)
      throws TException {
    long end = after(patienceMillis);
    Listing listing = new Listing(interpreterGroupId, readable);
    // A denial is final only if this server knows the users and their rights.
    Predicate<String> awaited =
        readable.or(group -> !leased.getAsBoolean() || !usersKnown.getAsBoolean());
    try {
      for (Optional<String> group = listing.proceed(awaited);
          group.isPresent();
          group = listing.proceed(awaited)) {
        pause(end, "no server has taken over the process of interpreter group " + group.get());
      }
      // Runs are registered just after a takeover. A thread outside a paragraph has none.
      long usersEnd = after(timeoutMillis);
      while (true) {
        boolean hasLease = leased.getAsBoolean();
        boolean hasUsers = usersKnown.getAsBoolean() || hasPassed(usersEnd);
        List<String> all = new ArrayList<>();
        if (listing.addReadable(all) || (hasLease && hasUsers && leased.getAsBoolean())) {
          return all;
        }
        if (hasUsers) {
          pause(end, "no majority of servers is reachable, so permissions cannot be checked");
        } else {
          Thread.sleep(PAUSE_MILLIS);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw unreadable("the request was interrupted");
    }
  }

  /** The entry for the values of a process that does not answer, in Zeppelin's JSON. */
  private static String unknownValuesOf(String group) {
    JsonObject id = new JsonObject();
    id.addProperty("resourcePoolId", group);
    id.addProperty("name", ListedValues.UNKNOWN);
    JsonObject entry = new JsonObject();
    entry.add("resourceId", id);
    entry.addProperty("className", Void.class.getName());
    return entry.toString();
  }

  private static long after(long millis) {
    return System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
  }

  private static boolean hasPassed(long nanos) {
    return nanos - System.nanoTime() <= 0;
  }

  private static void pause(long end, String obstacle) throws TException, InterruptedException {
    if (hasPassed(end)) {
      throw unreadable(obstacle);
    }
    Thread.sleep(PAUSE_MILLIS);
  }

  private static TException unreadable(String reason) {
    return new InterpreterRPCException(
        "The values of other interpreters cannot be read: " + reason + ". Try again later");
  }

  /** The answers of the processes for one caller. For one thread. */
  private final class Listing {
    private final String own;
    private final Predicate<String> readable;
    private final Map<String, List<String>> byGroup = new LinkedHashMap<>();

    /** The caller may then have missed a value of its own process. */
    private boolean ownTakenOver;

    private Listing(String own, Predicate<String> readable) {
      this.own = own;
      this.readable = readable;
    }

    /** Calls the missing processes at the same time. Returns an awaited one that is left. */
    private Optional<String> proceed(Predicate<String> awaited) throws InterruptedException {
      List<String> missing = new ArrayList<>();
      List<Call<List<String>>> calls = new ArrayList<>();
      for (ProcessEntry process : processes.running()) {
        String group = process.getInterpreterGroupId();
        if (byGroup.containsKey(group)) {
          continue;
        }
        if (process.isSilent()) {
          byGroup.put(group, silences.isGraceOver(process) ? List.of() : unknown(group));
          continue;
        }
        // Zeppelin's reconnect empties the pool, until ReconnectedProcess has moved the values.
        if (takeovers.isUnderWay(group)) {
          missing.add(group);
          ownTakenOver |= group.equals(own);
        } else if (ownTakenOver || !group.equals(own)) {
          calls.add(new Call<>(process, Client::resourcePoolGetAll));
        }
      }
      long end = after(timeoutMillis);
      List<Future<List<String>>> answers =
          calls.stream().map(call -> threads.submit(call::make)).collect(Collectors.toList());
      try {
        for (int i = 0; i < calls.size(); i++) {
          ProcessEntry process = calls.get(i).process;
          String group = process.getInterpreterGroupId();
          Optional<List<String>> values = answer(calls.get(i), answers.get(i), end);
          if ((values.isEmpty() && takeovers.isDue(group)) || hasOtherManager(process)) {
            missing.add(group);
          } else {
            byGroup.put(group, values.orElse(calls.get(i).refused ? List.of() : unknown(group)));
          }
        }
      } finally {
        calls.forEach(Call::close);
      }
      return missing.stream().filter(awaited).findFirst();
    }

    private List<String> unknown(String group) {
      return group.equals(own) ? List.of() : List.of(unknownValuesOf(group));
    }

    /** Returns false if the caller may not read some values. */
    private boolean addReadable(List<String> all) {
      boolean complete = true;
      for (Map.Entry<String, List<String>> values : byGroup.entrySet()) {
        if (values.getValue().isEmpty() || readable.test(values.getKey())) {
          all.addAll(values.getValue());
        } else {
          complete = false;
        }
      }
      return complete;
    }
  }

  private boolean hasOtherManager(ProcessEntry called) {
    return processes
        .running(called.getInterpreterGroupId())
        .filter(now -> !now.getManagerSession().equals(called.getManagerSession()))
        .isPresent();
  }

  private Optional<List<String>> answer(Call<?> call, Future<List<String>> answer, long end)
      throws InterruptedException {
    try {
      return Optional.of(answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS));
    } catch (TimeoutException e) {
      LOGGER.warn("Shared values left out process={}: no answer after {} ms", call, timeoutMillis);
    } catch (ExecutionException e) {
      LOGGER.warn("Shared values left out process={}: {}", call, e.getCause().toString());
    }
    return Optional.empty();
  }

  /**
   * Returns a value as serialized by its process; empty when the value does not exist.
   *
   * @throws TException when the process cannot be called or hangs, with a message for the user
   */
  public ByteBuffer get(ResourceId id) throws TException {
    ByteBuffer value =
        ask(id, client -> client.resourceGet(id.getNoteId(), id.getParagraphId(), id.getName()));
    if (!value.hasRemaining() && takeovers.isUnderWay(id.getResourcePoolId())) {
      throw unreadable("another server is taking over the process of value " + id.getName());
    }
    return value;
  }

  /**
   * Calls a method of a value and returns the result as serialized by its process; empty when the
   * value does not exist.
   *
   * @throws TException when the process cannot be called or hangs, with a message for the user
   */
  public ByteBuffer invoke(InvokeResourceMethodEventMessage method) throws TException {
    ResourceId id = method.resourceId;
    return ask(
        id,
        client ->
            client.resourceInvokeMethod(
                id.getNoteId(), id.getParagraphId(), id.getName(), method.toJson()));
  }

  private ByteBuffer ask(ResourceId id, Question<ByteBuffer> question) throws TException {
    Optional<ProcessEntry> owner = processes.running(id.getResourcePoolId());
    if (owner.isEmpty()) {
      return ByteBuffer.allocate(0);
    }
    if (owner.get().isSilent()) {
      throw unreadable(id, NO_ANSWER);
    }
    String problem;
    try (Call<ByteBuffer> call = new Call<>(owner.get(), question)) {
      return awaitWhileAlive(owner.get(), threads.submit(call::make));
    } catch (TimeoutException e) {
      problem = NO_ANSWER;
    } catch (ExecutionException e) {
      if (e.getCause() instanceof InterpreterRPCException) {
        throw (InterpreterRPCException) e.getCause();
      }
      String reason = e.getCause().getMessage();
      problem = reason == null ? "the connection to its process broke" : reason;
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      problem = "the request was interrupted";
    }
    throw unreadable(id, problem);
  }

  private static TException unreadable(ResourceId id, String problem) {
    // After any other exception, the calling process repeats the call and loses the message.
    return new InterpreterRPCException(
        "Value "
            + id.getName()
            + " cannot be read from interpreter group "
            + id.getResourcePoolId()
            + ": "
            + problem);
  }

  /**
   * Waits for the answer as long as the process answers probes. A large value can take minutes.
   *
   * @throws TimeoutException if the process hangs
   */
  private <T> T awaitWhileAlive(ProcessEntry process, Future<T> answer)
      throws ExecutionException, InterruptedException, TimeoutException {
    int unanswered = 0;
    while (true) {
      try {
        return answer.get(timeoutMillis, TimeUnit.MILLISECONDS);
      } catch (TimeoutException e) {
        unanswered = answersProbe(process) ? 0 : unanswered + 1;
        if (unanswered == UNANSWERED_PROBES) {
          throw e;
        }
      }
    }
  }

  private boolean answersProbe(ProcessEntry process) throws InterruptedException {
    try (Call<List<String>> probe = new Call<>(process, Client::resourcePoolGetAll)) {
      threads.submit(probe::make).get(timeoutMillis, TimeUnit.MILLISECONDS);
      return true;
    } catch (ExecutionException | TimeoutException e) {
      LOGGER.debug("Probe not answered group={}", process.getInterpreterGroupId(), e);
      return false;
    }
  }

  @Override
  public void close() {
    threads.shutdownNow();
  }

  /** One call on its own connection. Another thread can cancel the call with {@link #close}. */
  private final class Call<T> implements AutoCloseable {
    private final ProcessEntry process;
    private final Question<T> question;
    private Closeable connection;
    private boolean closed;

    /** Nothing listens on the port, so the process has ended. */
    private volatile boolean refused;

    private Call(ProcessEntry process, Question<T> question) {
      this.process = process;
      this.question = question;
    }

    private T make() throws IOException, TException {
      try {
        return question.ask(new Client(new TBinaryProtocol(new TSocket(connect()))));
      } catch (TunnelRefusedException e) {
        refused = e.reason() == TunnelRefusedException.Reason.SILENT;
        throw e;
      } catch (ConnectException e) {
        refused = true;
        throw e;
      }
    }

    private Socket connect() throws IOException {
      if (connector.filter(c -> c.handles(process.getHost())).isPresent()) {
        ProcessConnection distant =
            connector
                .get()
                .connect(
                    process.getInterpreterGroupId(),
                    process.getHost(),
                    process.getPort(),
                    () -> !isClosed());
        keep(distant);
        return distant.socket();
      }
      Socket socket = new Socket();
      keep(socket);
      KeepAlive.set(socket);
      socket.setTcpNoDelay(true);
      socket.connect(new InetSocketAddress(process.getHost(), process.getPort()), CONNECT_MILLIS);
      return socket;
    }

    private synchronized boolean isClosed() {
      return closed;
    }

    private synchronized void keep(Closeable opened) throws IOException {
      connection = opened;
      if (closed) {
        opened.close();
        throw new IOException("the call was cancelled");
      }
    }

    @Override
    public synchronized void close() {
      closed = true;
      try {
        if (connection != null) {
          connection.close();
        }
      } catch (IOException e) {
        LOGGER.debug("Connection closed with an error process={}", this, e);
      }
    }

    @Override
    public String toString() {
      return process.getInterpreterGroupId() + " at " + process.getHost() + ":" + process.getPort();
    }
  }
}
