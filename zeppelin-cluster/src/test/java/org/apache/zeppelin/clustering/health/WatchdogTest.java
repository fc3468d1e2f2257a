// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.health;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executor;
import java.util.function.IntPredicate;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** Which failures end a server, and which do not. */
public class WatchdogTest {

  private static final int LONG = 2 * Watchdog.FAILED_CHECKS;

  private final List<String> exits = new ArrayList<>();
  private final List<Socket> ignored = new CopyOnWriteArrayList<>();
  private volatile IntPredicate answers = connection -> true;
  private Executor threads = Runnable::run;
  private boolean listens = true;
  private boolean heapFull;
  private ServerSocket port;
  private Watchdog watchdog;

  @Before
  public void listen() throws IOException {
    port = new ServerSocket(0, 50, InetAddress.getLoopbackAddress());
    InetSocketAddress address = new InetSocketAddress(port.getInetAddress(), port.getLocalPort());
    DaemonThreads.start("web-port", this::accept);
    WebPort web =
        new WebPort(
            () -> Optional.of(address).filter(any -> listens), task -> threads.execute(task), 200);
    watchdog =
        new Watchdog(
            () -> {
              if (heapFull) {
                throw new OutOfMemoryError("on purpose");
              }
              return web.fails();
            },
            exits::add);
  }

  private void accept() {
    try {
      for (int connection = 0; ; connection++) {
        Socket socket = port.accept();
        if (answers.test(connection)) {
          socket.close();
        } else {
          ignored.add(socket);
        }
      }
    } catch (IOException closed) {
      ignored.clear();
    }
  }

  @After
  public void close() throws IOException {
    for (Socket socket : ignored) {
      socket.close();
    }
    port.close();
  }

  private void check(int times) throws InterruptedException {
    for (int i = 0; i < times; i++) {
      watchdog.check();
    }
  }

  @Test
  public void onlyALastingShortageEndsTheServer() throws Exception {
    for (int shortage = 0; shortage < 3; shortage++) {
      heapFull = true;
      check(Watchdog.FAILED_CHECKS - 1);
      heapFull = false;
      check(1);
    }
    assertEquals(List.of(), exits);
    heapFull = true;
    check(Watchdog.FAILED_CHECKS);
    assertTrue(exits.toString(), exits.get(0).contains("heap"));
  }

  @Test
  public void oneDeadSelectorOfFourEndsTheServer() throws Exception {
    answers = connection -> connection % 4 != 3;
    check(3 + Watchdog.FAILED_CHECKS);
    assertTrue(exits.toString(), exits.get(0).contains("web port"));
  }

  @Test
  public void oneLostConnectionEndsNoServer() throws Exception {
    answers = connection -> connection != 1;
    check(LONG);
    assertEquals(List.of(), exits);
  }

  @Test
  public void aSilentPortEndsTheServerUnlessJettyStops() throws Exception {
    check(1);
    answers = connection -> false;
    listens = false;
    check(LONG);
    assertEquals(List.of(), exits);
    listens = true;
    check(Watchdog.FAILED_CHECKS);
    assertEquals(1, exits.size());
  }

  @Test
  public void aLackOfThreadsEndsNoServer() throws Exception {
    check(1);
    answers = connection -> false;
    threads = task -> {};
    check(LONG);
    threads =
        task -> {
          throw new OutOfMemoryError("unable to create native thread, on purpose");
        };
    check(LONG);
    assertEquals(List.of(), exits);
  }

  @Test
  public void aPortThatTheServerHasNeverReachedEndsNoServer() throws Exception {
    answers = connection -> false;
    check(Watchdog.FAILED_CHECKS + 1);
    assertEquals(List.of(), exits);
  }
}
