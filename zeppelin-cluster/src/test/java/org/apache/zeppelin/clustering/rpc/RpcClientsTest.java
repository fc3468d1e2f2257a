// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.apache.zeppelin.clustering.rpc.FakeService.CHECK;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import javax.net.SocketFactory;
import javax.net.ssl.SSLContext;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.StaleException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

public class RpcClientsTest extends RpcPorts {

  private static final Config ALWAYS_TRUSTING =
      TestLimits.CLIENT
          .with(Fixed.RPC_CONNECT_MS, 1_000)
          .with(Fixed.RPC_TRUST_IDLE_MS, 30_000)
          .with(Settings.RPC_CALL_MAX_BYTES, 1024 * 1024);

  private RpcServer serve(int port) throws IOException {
    return serve(port, TestLimits.SERVER, RpcSockets.plain());
  }

  @Test
  public void declaredExceptionsReachTheCallerAndKeepTheConnection() throws Exception {
    int port = serve(0).port();
    SocketFactory sockets = mock(SocketFactory.class);
    when(sockets.createSocket()).thenAnswer(call -> new Socket());
    RpcClients clients = clients(RpcSockets.plain(sockets));
    service.check =
        process -> {
          throw new StaleException("stale", 7);
        };
    for (int i = 0; i < 3; i++) {
      StaleException e =
          assertThrows(StaleException.class, () -> clients.call(LOOPBACK, port, 1_000, CHECK));
      assertEquals(7, e.getCurrentEpoch());
    }
    verify(sockets).createSocket();
  }

  @Test
  public void theErrorForARefusedConnectionNamesTheAddress() throws Exception {
    int port = FreePorts.one();
    RpcUnreachableException e =
        unreachable(() -> clients(TestLimits.CLIENT).call(LOOPBACK, port, 1_000, CHECK));
    assertFalse(e.mayHaveBeenReceived());
    assertEquals(
        "Server " + LOOPBACK + ":" + port + " refuses connections: nothing listens on that port",
        e.getMessage());
  }

  @Test
  public void unknownHostIsUnreachable() {
    RpcUnreachableException e =
        unreachable(() -> clients(TestLimits.CLIENT).call("no..invalid", 1, 1_000, CHECK));
    assertTrue(e.getMessage(), e.getMessage().contains("could not be reached"));
    assertTrue(e.getMessage(), e.getMessage().contains("no..invalid"));
  }

  @Test
  public void aCallThatTimesOutIsNotRepeated() throws Exception {
    int port = serve(0).port();
    RpcClients clients = clients(TestLimits.CLIENT);
    clients.call(LOOPBACK, port, 1_000, CHECK);
    service.check = process -> Thread.sleep(3_000);
    RpcUnreachableException e =
        unreachable(() -> clients.callIdempotent(LOOPBACK, port, 200, CHECK));
    assertTrue(e.mayHaveBeenReceived());
    assertEquals(2, service.calls.get());
  }

  @Test
  public void callsSucceedAfterARestartOfTheServer() throws Exception {
    RpcServer first = serve(0);
    int port = first.port();
    RpcClients clients = clients(TestLimits.CLIENT);
    clients.call(LOOPBACK, port, 1_000, CHECK);
    first.close();
    serve(port);
    Thread.sleep(100);
    assertTrue(clients.call(LOOPBACK, port, 1_000, CHECK));
    assertEquals(2, service.calls.get());
  }

  /** Starts a server that reads each request and closes the connection without an answer. */
  private int closesAfterRequest(AtomicInteger requests) throws IOException {
    ServerSocket listening = opened(new ServerSocket(0, 5, InetAddress.getByName(LOOPBACK)));
    DaemonThreads.start(
        "closing-server",
        () -> {
          try {
            while (true) {
              try (Socket socket = listening.accept()) {
                byte[] frame = new byte[4096];
                if (socket.getInputStream().read(frame) > 0) {
                  requests.incrementAndGet();
                }
              }
            }
          } catch (IOException closed) {
            // The test is over.
          }
        });
    return listening.getLocalPort();
  }

  @Test
  public void aRequestThatMayHaveBeenReceivedIsNotRepeated() throws Exception {
    AtomicInteger requests = new AtomicInteger();
    int port = closesAfterRequest(requests);
    RpcClients clients = clients(ALWAYS_TRUSTING);
    RpcUnreachableException e = unreachable(() -> clients.call(LOOPBACK, port, 1_000, CHECK));
    assertTrue(e.mayHaveBeenReceived());
    assertEquals(1, requests.get());
  }

  @Test
  public void oldConnectionThatBreaksIsRetriedOnlyForIdempotentCalls() throws Exception {
    RpcServer first = serve(0);
    int port = first.port();
    RpcClients clients = clients(ALWAYS_TRUSTING);
    clients.call(LOOPBACK, port, 1_000, CHECK);
    first.close();
    RpcServer second = serve(port);
    // The client sends the request on the dead connection before the operating system reports its
    // end.
    RpcUnreachableException e = unreachable(() -> clients.call(LOOPBACK, port, 1_000, CHECK));
    assertTrue(e.mayHaveBeenReceived());
    clients.call(LOOPBACK, port, 1_000, CHECK);
    second.close();
    serve(port);
    assertTrue(clients.callIdempotent(LOOPBACK, port, 1_000, CHECK));
  }

  @Test
  public void aCallThatWaitsForALostServerFailsAtOnceAndIsNotRepeated() throws Exception {
    int port = serve(0).port();
    RpcClients clients = clients(TestLimits.CLIENT);
    clients.call(LOOPBACK, port, 1_000, CHECK);
    CountDownLatch entered = new CountDownLatch(1);
    CountDownLatch leave = new CountDownLatch(1);
    AtomicInteger calls = new AtomicInteger();
    service.check =
        process -> {
          calls.incrementAndGet();
          entered.countDown();
          leave.await();
        };
    FutureTask<Boolean> waiting =
        new FutureTask<>(() -> clients.callIdempotent(LOOPBACK, port, 600_000, CHECK));
    Thread caller = DaemonThreads.start("caller", waiting);
    try {
      entered.await();
      clients.cut(LOOPBACK, port);
      ExecutionException e =
          assertThrows(ExecutionException.class, () -> waiting.get(60, TimeUnit.SECONDS));
      assertTrue(((RpcUnreachableException) e.getCause()).mayHaveBeenReceived());
      assertEquals(1, calls.get());
    } finally {
      leave.countDown();
      caller.join();
    }
    service.check = process -> {};
    clients.call(LOOPBACK, port, 1_000, CHECK);
  }

  @Test
  public void cutEndsAConnectThatGetsNoAnswer() throws Exception {
    SSLContext tls = SSLContext.getDefault();
    RpcClients clients =
        new RpcClients(
            ALWAYS_TRUSTING.with(Fixed.RPC_CONNECT_MS, 600_000),
            RpcSockets.tls(() -> tls, any -> true),
            System::nanoTime);
    opened(clients);
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
      int port = silent.getLocalPort();
      Future<Boolean> call = threads.submit(() -> clients.call(LOOPBACK, port, 1_000, CHECK));
      opened(silent.accept());
      clients.cut(LOOPBACK, port);
      ExecutionException e =
          assertThrows(ExecutionException.class, () -> call.get(60, TimeUnit.SECONDS));
      assertFalse(((RpcUnreachableException) e.getCause()).mayHaveBeenReceived());
    }
  }

  @Test
  public void manyConcurrentCallsAreAnswered() throws Exception {
    int port = serve(0).port();
    service.check = process -> Thread.sleep(5);
    RpcClients clients = clients(TestLimits.CLIENT);
    threads.runAll(400, 20, i -> assertTrue(clients.call(LOOPBACK, port, 5_000, CHECK)));
    assertEquals(400, service.calls.get());
  }

  @Test
  public void callsOverTheLimitWaitForAConnection() throws Exception {
    int port = serve(0).port();
    CountDownLatch firstArrived = new CountDownLatch(1);
    CountDownLatch end = new CountDownLatch(1);
    service.check =
        process -> {
          firstArrived.countDown();
          end.await();
        };
    RpcClients clients =
        clients(
            TestLimits.CLIENT
                .with(Fixed.RPC_CONNECT_MS, 1_000)
                .with(Settings.RPC_THREADS_MAX, 2)
                .with(Settings.RPC_CALL_MAX_BYTES, 1024));
    try {
      Future<Boolean> first = threads.submit(() -> clients.call(LOOPBACK, port, 60_000, CHECK));
      firstArrived.await();
      RpcUnreachableException e = unreachable(() -> clients.call(LOOPBACK, port, 20, CHECK));
      assertFalse(e.mayHaveBeenReceived());
      Future<Boolean> second = threads.submit(() -> clients.call(LOOPBACK, port, 60_000, CHECK));
      end.countDown();
      assertTrue(first.get());
      assertTrue(second.get());
      assertEquals(2, service.calls.get());
    } finally {
      end.countDown();
    }
  }

  @Test
  public void answerOverTheLimitIsRefused() throws Exception {
    int port = serve(0).port();
    service.check =
        process -> {
          throw new StaleException("x".repeat(4096), 1);
        };
    RpcClients clients =
        clients(
            TestLimits.CLIENT
                .with(Fixed.RPC_CONNECT_MS, 1_000)
                .with(Settings.RPC_THREADS_MAX, 16)
                .with(Settings.RPC_CALL_MAX_BYTES, 1024));
    assertThrows(RefusedException.class, () -> clients.call(LOOPBACK, port, 1_000, CHECK));
  }

  @Test
  public void closedClientsRejectCalls() {
    RpcClients clients = clients(TestLimits.CLIENT);
    clients.close();
    assertThrows(IllegalStateException.class, () -> clients.call(LOOPBACK, 1, 1_000, CHECK));
  }

  /** As after a paused server, or behind a firewall that drops packets. */
  @Test
  public void aRequestThatTheServerDoesNotAcceptFails() throws Exception {
    AtomicLong nanos = new AtomicLong();
    try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName("127.0.0.1"));
        RpcClients patient = new RpcClients(TestLimits.CLIENT, RpcSockets.plain(), nanos::get)) {
      RpcCall<Boolean> large = FakeService.checkOf(new ProcessRef("x".repeat(50_000_000), 1));
      Future<?> call =
          threads.submit(
              () -> patient.call("127.0.0.1", silent.getLocalPort(), Integer.MAX_VALUE, large));
      while (!call.isDone()) {
        nanos.addAndGet(TimeUnit.SECONDS.toNanos(20));
        TimeUnit.MILLISECONDS.sleep(200);
      }
      ExecutionException failure = assertThrows(ExecutionException.class, call::get);
      assertEquals(RpcUnreachableException.class, failure.getCause().getClass());
    }
  }

  private static RpcUnreachableException unreachable(ThrowingRunnable call) {
    return assertThrows(RpcUnreachableException.class, call);
  }
}
