// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;

/** Calls a real ResourceManager with the oldest and the newest client that Zeppelin has. */
@Category(Slow.class)
@RunWith(Parameterized.class)
@ForJava11
public class YarnClientTest {

  @ClassRule public static final LocalYarn YARN = new LocalYarn();

  private static final String USER = System.getProperty("user.name");

  /** One attempt to connect with Hadoop's default takes this long. */
  private static final long PATIENCE_SECONDS = 20;

  private final String tag = UUID.randomUUID().toString();
  private final ClassLoader usual = Thread.currentThread().getContextClassLoader();
  private final List<Closeable> sockets = new ArrayList<>();
  private final boolean old;

  public YarnClientTest(boolean old) {
    this.old = old;
  }

  @Parameterized.Parameters(name = "Hadoop 2.7: {0}")
  public static List<Boolean> releases() {
    return List.of(true, false);
  }

  @After
  public void close() throws IOException {
    Thread.currentThread().setContextClassLoader(usual);
    for (Closeable socket : sockets) {
      socket.close();
    }
  }

  /** Loads the class again, with Hadoop after Zeppelin's libraries, as on a server. */
  private ResourceManager client(Map<String, String> settings) throws Exception {
    Path jars =
        old ? Libraries.of("org.apache.hadoop", "hadoop-client", "2.7.7") : Libraries.hadoop();
    List<URL> urls = new ArrayList<>();
    urls.add(YarnClient.class.getProtectionDomain().getCodeSource().getLocation());
    urls.add(YARN.conf(settings).toUri().toURL());
    for (File jar : jars.toFile().listFiles()) {
      urls.add(jar.toURI().toURL());
    }
    ClassLoader withoutClient =
        new ClassLoader(usual) {
          @Override
          protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
            if (name.startsWith(YarnClient.class.getPackageName())) {
              throw new ClassNotFoundException(name);
            }
            return super.loadClass(name, resolve);
          }
        };
    ClassLoader loader = new URLClassLoader(urls.toArray(new URL[0]), withoutClient);
    Thread.currentThread().setContextClassLoader(loader);
    Object found =
        loader
            .loadClass(YarnClient.class.getName())
            .getMethod("ofClassPath", String.class, String.class)
            .invoke(null, "", "");
    return (ResourceManager) ((Optional<?>) found).orElseThrow();
  }

  private static List<String> ids(List<Application> applications) {
    return applications.stream().map(Application::id).collect(Collectors.toList());
  }

  @Test
  public void findsAndKillsAnApplicationByItsTag() throws Exception {
    ResourceManager client = client(Map.of());
    String id = YARN.submit(USER, tag);
    YARN.submit(USER, "other");

    List<Application> live = client.live(tag);
    assertEquals(List.of(id), ids(live));
    client.kill(live.get(0), "a reason");

    YARN.assertKilled(id);
    assertEquals(List.of(), client.live(tag));
    assertEquals(List.of(id), ids(client.all(tag)));
  }

  @Test
  public void anApplicationHasEndedIfYarnSaysSoOrHasForgottenIt() throws Exception {
    ResourceManager client = client(Map.of());
    Application waiting = seen(YARN.submit(USER, tag));
    assertEquals(Optional.empty(), client.ended(waiting));

    client.kill(waiting, "a reason");

    assertTrue(client.ended(waiting).orElseThrow().diagnosis().contains("killed"));
    Application forgotten = client.ended(seen("application_1000000000000_0001")).orElseThrow();
    assertEquals(State.ENDED, forgotten.state());
    assertEquals(Set.of(tag), forgotten.tags());
  }

  private Application seen(String id) {
    return new Application(id, Set.of(tag), State.QUEUED, "default", "", "");
  }

  @Test
  public void findsAndKillsWhatYarnListsOnlyForItsOwner() throws Exception {
    ResourceManager client = client(Map.of());
    String ofAnn = YARN.submit("ann", tag);
    String own = YARN.submit(USER, tag);
    YARN.submit("bob", tag);
    assertEquals(List.of(own), ids(client.live(tag)));

    // The server may not impersonate Bob, which must not hide the others.
    List.of("bob", "ann", USER).forEach(client::expect);

    List<Application> live = client.live(tag);
    assertEquals(List.of(own, ofAnn), ids(live));
    assertEquals(Optional.empty(), client.ended(live.get(1)));
    client.kill(live.get(1), "a reason");
    YARN.assertKilled(ofAnn);
  }

  /** Hadoop shares the timeouts of its first client, which is often that of Zeppelin's launcher. */
  @Test
  public void aHostThatDropsPacketsFailsACallSoonAndEndsNothing() throws Exception {
    ResourceManager client = client(Map.of(LocalYarn.ADDRESS, "localhost:" + silentPort()));
    ClassLoader hadoop = Thread.currentThread().getContextClassLoader();
    Class<?> conf = hadoop.loadClass("org.apache.hadoop.conf.Configuration");
    hadoop
        .loadClass("org.apache.hadoop.yarn.client.ClientRMProxy")
        .getMethod("createRMProxy", conf, Class.class)
        .invoke(
            null,
            conf.getConstructor().newInstance(),
            hadoop.loadClass("org.apache.hadoop.yarn.api.ApplicationClientProtocol"));

    FutureTask<IOException> call =
        new FutureTask<>(() -> assertThrows(IOException.class, () -> client.live(tag)));
    DaemonThreads.start("silent-yarn", call);

    String failure = call.get(PATIENCE_SECONDS, TimeUnit.SECONDS).getMessage();
    assertTrue(failure, failure.contains("ConnectTimeoutException"));
    assertThrows(IOException.class, () -> client.ended(seen("application_1000000000000_0001")));
  }

  /** The kernel drops the packets for a port whose backlog is full. */
  private int silentPort() throws IOException {
    ServerSocket port = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
    sockets.add(port);
    while (true) {
      Socket waiting = new Socket();
      sockets.add(waiting);
      try {
        waiting.connect(port.getLocalSocketAddress(), 200);
      } catch (SocketTimeoutException full) {
        return port.getLocalPort();
      }
    }
  }
}
