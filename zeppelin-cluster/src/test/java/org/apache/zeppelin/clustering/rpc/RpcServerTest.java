// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.DataOutputStream;
import java.io.IOException;
import java.io.OutputStream;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Future;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.fixtures.TestThreads;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;

public class RpcServerTest {

  private static final String LOOPBACK = "127.0.0.1";
  private static final Config SMALL =
      TestLimits.SMALL.with(Fixed.RPC_IDLE_MS, 600_000).with(Fixed.RPC_READ_MS, 300);

  @Rule public final TestThreads threads = new TestThreads();

  /** Other tests in this JVM may have left them. */
  private final Set<Thread> earlier = Thread.getAllStackTraces().keySet();

  private final FakeService service = new FakeService();
  private final RpcClients clients =
      new RpcClients(TestLimits.CLIENT, RpcSockets.plain(), System::nanoTime);
  private RpcServer server;

  @Before
  public void start() throws IOException {
    server = create(0, SMALL);
    server.start();
  }

  private RpcServer create(int port, Config limits) {
    return service.server(port, limits, RpcSockets.plain());
  }

  @After
  public void stop() {
    clients.close();
    server.close();
  }

  private void callWorks() throws Exception {
    int before = service.calls.get();
    call(30_000);
    assertEquals(before + 1, service.calls.get());
  }

  private boolean call(long timeoutMillis) throws TException {
    return clients.call(LOOPBACK, server.port(), timeoutMillis, FakeService.CHECK);
  }

  private Socket connect() throws IOException {
    Socket socket = new Socket(InetAddress.getByName(LOOPBACK), server.port());
    socket.setSoTimeout(60_000);
    return socket;
  }

  private static void assertClosedByPeer(Socket socket) throws IOException {
    try {
      while (socket.getInputStream().read() >= 0) {
        // The server may send an error before it closes the connection.
      }
    } catch (java.net.SocketTimeoutException e) {
      throw new AssertionError("the server did not close the connection", e);
    } catch (IOException reset) {
      // A reset also ends the connection.
    }
  }

  @Test
  public void aFrameOverTheLimitClosesOnlyItsConnection() throws Exception {
    server.close();
    // No timeout can close the connection.
    server = create(0, SMALL.with(Fixed.RPC_READ_MS, 600_000));
    server.start();
    try (Socket socket = connect()) {
      new DataOutputStream(socket.getOutputStream()).writeInt(4 * 1024 * 1024);
      assertClosedByPeer(socket);
    }
    callWorks();
  }

  @Test
  public void anIncompleteFrameClosesItsConnectionAfterTheReadTimeout() throws Exception {
    try (Socket socket = connect()) {
      DataOutputStream out = new DataOutputStream(socket.getOutputStream());
      out.writeInt(1000);
      out.write(new byte[10]);
      out.flush();
      assertClosedByPeer(socket);
    }
    callWorks();
  }

  @Test
  public void slowBytesDoNotExtendTheReadTimeoutOfAFrame() throws Exception {
    try (Socket socket = connect()) {
      OutputStream out = socket.getOutputStream();
      new DataOutputStream(out).writeInt(1000);
      assertThrows(
          IOException.class,
          () -> {
            // Fewer bytes than the frame has.
            for (int i = 0; i < 600; i++) {
              out.write(0);
              Thread.sleep(100);
            }
          });
    }
    callWorks();
  }

  /** If such calls were dropped, their callers could not tell whether they were executed. */
  @Test
  public void callsOverTheLimitWaitForTheEndOfOthers() throws Exception {
    Semaphore begun = new Semaphore(0);
    CountDownLatch end = new CountDownLatch(1);
    service.check =
        process -> {
          begun.release();
          end.await();
        };
    List<Future<?>> calls = new ArrayList<>();
    for (int i = 0; i < 2 * SMALL.get(Settings.RPC_THREADS_MAX); i++) {
      calls.add(threads.submit(() -> call(60_000)));
    }
    begun.acquire(SMALL.get(Settings.RPC_THREADS_MAX));
    end.countDown();
    for (Future<?> call : calls) {
      call.get();
    }
    assertEquals(2 * SMALL.get(Settings.RPC_THREADS_MAX), service.calls.get());
  }

  /** Every other server keeps idle connections for its next calls. */
  @Test
  public void idleConnectionsAreClosedForNewCalls() throws Exception {
    List<Socket> held = new ArrayList<>();
    try {
      for (int i = 0; i < 2 * SMALL.get(Settings.RPC_THREADS_MAX); i++) {
        held.add(connect());
      }
      call(60_000);
      assertEquals(1, service.calls.get());
    } finally {
      for (Socket socket : held) {
        socket.close();
      }
    }
  }

  @Test
  public void theErrorForAPortInUseNamesThePortAndItsSetting() throws Exception {
    try (ServerSocket taken = new ServerSocket(0, 1, InetAddress.getByName(LOOPBACK))) {
      RpcServer second = create(taken.getLocalPort(), SMALL);
      IOException e = assertThrows(IOException.class, second::start);
      assertTrue(e.getMessage(), e.getMessage().contains("zeppelin.cluster.service.port"));
      assertTrue(e.getMessage(), e.getMessage().contains(LOOPBACK + ":" + taken.getLocalPort()));
      second.close();
    }
  }

  @Test
  public void closeEndsThreadsIdleConnectionsAndCallsInProgress() throws Exception {
    CountDownLatch inCall = new CountDownLatch(1);
    service.check =
        process -> {
          inCall.countDown();
          Thread.sleep(60_000);
        };
    Thread caller =
        new Thread(() -> assertThrows(RpcUnreachableException.class, () -> call(60_000)));
    caller.start();
    try (Socket idle = connect()) {
      assertTrue(inCall.await(60, TimeUnit.SECONDS));
      server.close();
      assertClosedByPeer(idle);
    }
    caller.join(60_000);
    assertTrue(!caller.isAlive());
    awaitNoThread();
  }

  @Test
  public void closeRightAfterStartEndsAllThreads() throws Exception {
    server.close();
    for (int i = 0; i < 200; i++) {
      RpcServer shortLived = create(0, SMALL);
      shortLived.start();
      shortLived.close();
    }
    awaitNoThread();
  }

  private void awaitNoThread() throws InterruptedException {
    // A pool reports its end shortly before its last thread ends.
    long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(10);
    while (rpcThreads() > 0 && end - System.nanoTime() > 0) {
      TimeUnit.MILLISECONDS.sleep(10);
    }
    assertEquals(0, rpcThreads());
  }

  private long rpcThreads() {
    return Thread.getAllStackTraces().keySet().stream()
        .filter(thread -> !earlier.contains(thread))
        .filter(thread -> thread.getName().startsWith("zeppelin-cluster-rpc"))
        .count();
  }
}
