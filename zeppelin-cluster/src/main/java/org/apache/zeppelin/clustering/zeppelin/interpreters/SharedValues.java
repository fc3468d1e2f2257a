// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.Closeable;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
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
import org.apache.zeppelin.clustering.threads.DaemonThreads;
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

  /** So that a long garbage collection does not end the transfer of a large value. */
  private static final int UNANSWERED_PROBES = 3;

  private final ProcessDirectory processes;
  private final Optional<ProcessConnector> connector;
  private final long timeoutMillis;
  private final ExecutorService threads = DaemonThreads.cached("cluster-values");

  /**
   * @param connector empty when servers have no certificates
   * @param timeoutMillis total time to collect the names of the values of all processes, and
   *     interval of the probes while a value is read
   */
  public SharedValues(
      ProcessDirectory processes, Optional<ProcessConnector> connector, long timeoutMillis) {
    this.processes = processes;
    this.connector = connector;
    this.timeoutMillis = timeoutMillis;
  }

  /** A call to a process. */
  private interface Question<T> {
    T ask(Client client) throws TException;
  }

  /**
   * Lists names and types of the values in the processes of other groups, in Zeppelin's JSON. All
   * processes are called at the same time. Processes that do not answer within the timeout are left
   * out.
   *
   * @param readable whether the caller may read the values of a group; tested only for groups that
   *     have values
   */
  public List<String> all(String interpreterGroupId, Predicate<String> readable) {
    long end = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(timeoutMillis);
    List<Call<List<String>>> calls =
        processes.running().stream()
            .filter(process -> !process.isSilent())
            .filter(process -> !process.getInterpreterGroupId().equals(interpreterGroupId))
            .map(process -> new Call<>(process, Client::resourcePoolGetAll))
            .collect(Collectors.toList());
    List<Future<List<String>>> answers =
        calls.stream().map(call -> threads.submit(call::make)).collect(Collectors.toList());
    List<String> all = new ArrayList<>();
    try {
      for (int i = 0; i < calls.size(); i++) {
        List<String> values = answer(calls.get(i), answers.get(i), end);
        if (!values.isEmpty() && readable.test(calls.get(i).process.getInterpreterGroupId())) {
          all.addAll(values);
        }
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } finally {
      calls.forEach(Call::close);
    }
    return all;
  }

  private List<String> answer(Call<?> call, Future<List<String>> answer, long end)
      throws InterruptedException {
    try {
      return answer.get(Math.max(0, end - System.nanoTime()), TimeUnit.NANOSECONDS);
    } catch (TimeoutException e) {
      LOGGER.warn("Shared values left out process={}: no answer after {} ms", call, timeoutMillis);
    } catch (ExecutionException e) {
      LOGGER.warn("Shared values left out process={}: {}", call, e.getCause().toString());
    }
    return List.of();
  }

  /**
   * Returns a value as serialized by its process; empty when the value does not exist.
   *
   * @throws TException when the process cannot be called or hangs, with a message for the user
   */
  public ByteBuffer get(ResourceId id) throws TException {
    return ask(id, client -> client.resourceGet(id.getNoteId(), id.getParagraphId(), id.getName()));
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
    String problem;
    try (Call<ByteBuffer> call = new Call<>(owner.get(), question)) {
      return awaitWhileAlive(owner.get(), threads.submit(call::make));
    } catch (TimeoutException e) {
      problem = "its process does not answer. Restart the interpreter, or try again later";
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
    // After any other exception, the calling process repeats the call and loses the message.
    throw new InterpreterRPCException(
        "Value "
            + id.getName()
            + " cannot be read from interpreter group "
            + owner.get().getInterpreterGroupId()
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

    private Call(ProcessEntry process, Question<T> question) {
      this.process = process;
      this.question = question;
    }

    private T make() throws IOException, TException {
      return question.ask(new Client(new TBinaryProtocol(new TSocket(connect()))));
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
