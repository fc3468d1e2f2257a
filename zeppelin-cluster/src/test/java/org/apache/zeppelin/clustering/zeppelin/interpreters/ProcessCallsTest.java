// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.thrift.TException;
import org.apache.thrift.transport.TTransport;
import org.apache.zeppelin.clustering.interpreters.ProcessConnection;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

public class ProcessCallsTest {

  private final List<Socket> accepted = new ArrayList<>();
  private final AtomicInteger called = new AtomicInteger();
  private final AtomicLong now = new AtomicLong();
  private ServerSocket process;
  private ProcessCalls calls;

  @Before
  public void start() throws IOException {
    process = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    calls = new ProcessCalls("sample", 2, wanted -> open(), now::get);
  }

  @After
  public void stop() throws IOException {
    calls.close();
    process.close();
    for (Socket socket : accepted) {
      socket.close();
    }
  }

  private ProcessConnection open() throws IOException {
    Socket socket = new Socket(process.getInetAddress(), process.getLocalPort());
    accepted.add(process.accept());
    ProcessConnection connection = mock(ProcessConnection.class);
    when(connection.socket()).thenReturn(socket);
    when(connection.carrier()).thenReturn(Optional.of("carrier:1"));
    doAnswer(
            call -> {
              socket.close();
              return null;
            })
        .when(connection)
        .close();
    return connection;
  }

  /**
   * Sends a byte to the process and reads it back. This method also answers for the process, on the
   * newest connection.
   */
  private byte echo(Client client) throws TException {
    called.incrementAndGet();
    TTransport transport = client.getOutputProtocol().getTransport();
    transport.write(new byte[] {7});
    transport.flush();
    byte[] answer = new byte[1];
    try {
      Socket end = accepted.get(accepted.size() - 1);
      end.getOutputStream().write(end.getInputStream().read());
    } catch (IOException e) {
      throw new TException(e);
    }
    transport.readAll(answer, 0, 1);
    return answer[0];
  }

  @Test
  public void connectionIsReused() {
    for (int i = 0; i < 5; i++) {
      assertEquals(Byte.valueOf((byte) 7), calls.call(this::echo));
      now.addAndGet(1_000_000_000L);
    }
    assertEquals(1, accepted.size());
  }

  @Test
  public void idleConnectionThatBrokeIsReplacedBeforeTheCall() throws Exception {
    calls.call(this::echo);
    accepted.get(0).close();
    now.addAndGet(1_000_000_000L);
    calls.call(this::echo);
    assertEquals(2, called.get());
    assertEquals(2, accepted.size());
  }

  @Test
  public void callIsRepeatedTwiceIfItsConnectionBreaks() {
    AtomicInteger attempts = new AtomicInteger();
    byte answer =
        calls.call(
            client -> {
              if (attempts.incrementAndGet() < 3) {
                throw new TException("broken");
              }
              return echo(client);
            });
    assertEquals(7, answer);
    assertEquals(3, accepted.size());
    RuntimeException failure = failureOf(new TException("broken"));
    assertTrue(failure.getMessage(), failure.getMessage().contains("sample"));
    assertEquals(1 + 3, called.get());
  }

  @Test
  public void errorOfTheProcessIsNotRetried() {
    RuntimeException failure = failureOf(new InterpreterRPCException("no such interpreter"));
    assertEquals("no such interpreter", failure.getMessage());
    assertEquals(1, called.get());
  }

  @Test
  public void closingEndsCallsInProgress() throws Exception {
    CompletableFuture<Void> begun = new CompletableFuture<>();
    CompletableFuture<Object> call =
        CompletableFuture.supplyAsync(
            () ->
                calls.call(
                    client -> {
                      begun.complete(null);
                      return client.getInputProtocol().readByte();
                    }));
    begun.get();
    calls.close();
    assertThrows(CompletionException.class, call::join);
    assertThrows(RuntimeException.class, () -> calls.call(this::echo));
  }

  /** Makes a call whose every attempt ends with the error. */
  private RuntimeException failureOf(TException error) {
    return assertThrows(
        RuntimeException.class,
        () ->
            calls.call(
                client -> {
                  called.incrementAndGet();
                  throw error;
                }));
  }
}
