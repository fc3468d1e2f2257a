// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import org.apache.thrift.server.TServer;
import org.apache.thrift.server.TThreadPoolServer;
import org.apache.thrift.transport.TServerSocket;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.interpreters.ProcessUse.ManagerState;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.zeppelin.release.ListedValues;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.apache.zeppelin.resource.RemoteResource;
import org.apache.zeppelin.resource.ResourceId;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;
import org.junit.function.ThrowingRunnable;

/**
 * Process {@code sh} shares a value. Process {@code hung} accepts connections but never answers,
 * and {@code gone} refuses connections.
 */
public class SharedValuesTest {

  private static final String HOST = "127.0.0.1";
  private static final long TIMEOUT_MILLIS = 1_000;
  private static final long GRACE_MILLIS = 120_000;

  private final RemoteInterpreterService.Iface sh = mock(RemoteInterpreterService.Iface.class);
  private final ProcessDirectory directory = mock(ProcessDirectory.class);
  private volatile Function<String, ManagerState> managers = group -> ManagerState.SETTLED;
  private volatile boolean leased = true;
  private final Takeovers takeovers = new Takeovers(group -> managers.apply(group));
  private final AtomicLong nanos = new AtomicLong();
  private final Silences silences = new Silences(GRACE_MILLIS, nanos::get);
  private final SharedValues values = values(TIMEOUT_MILLIS, 60_000);
  private final SharedValues impatient = values(200, 1);
  private ProcessEntry holder;
  private final Map<TServer, Thread> servers = new HashMap<>();
  private ServerSocket hung;

  private SharedValues values(long timeoutMillis, long patienceMillis) {
    return new SharedValues(
        directory,
        takeovers,
        silences,
        () -> leased,
        Optional.empty(),
        timeoutMillis,
        patienceMillis);
  }

  private int serve(RemoteInterpreterService.Iface process) throws Exception {
    int port = FreePorts.one();
    TServer server =
        new TThreadPoolServer(
            new TThreadPoolServer.Args(new TServerSocket(port))
                .processor(new RemoteInterpreterService.Processor<>(process)));
    Thread serving = new Thread(server::serve, "process");
    servers.put(server, serving);
    serving.start();
    Await.until("the process accepts connections", server::isServing);
    return port;
  }

  @Before
  public void start() throws Exception {
    hung = new ServerSocket(0, 10, InetAddress.getByName(HOST));
    holder = process("sh", serve(sh));
    run(process("gone", FreePorts.one()), process("hung", hung.getLocalPort()), holder);
    when(sh.resourcePoolGetAll()).thenReturn(List.of("colour"));
  }

  private void run(ProcessEntry... processes) {
    when(directory.running()).thenReturn(List.of(processes));
    for (ProcessEntry process : processes) {
      when(directory.running(process.getInterpreterGroupId())).thenReturn(Optional.of(process));
    }
  }

  private static ProcessEntry process(String group, int port) {
    return Sample.process(group, "user", ProcessState.RUNNING, "host:1")
        .setHost(HOST)
        .setPort(port);
  }

  @After
  public void stop() throws Exception {
    values.close();
    impatient.close();
    hung.close();
    for (Map.Entry<TServer, Thread> server : servers.entrySet()) {
      server.getKey().stop();
      server.getValue().join();
    }
  }

  /** Has the group in place of the entry for a process that does not answer. */
  private static List<String> names(List<String> listed) {
    List<String> names = new ArrayList<>();
    for (String entry : listed) {
      if (entry.startsWith("{")) {
        ResourceId id = RemoteResource.fromJson(entry).getResourceId();
        assertEquals(ListedValues.UNKNOWN, id.getName());
        names.add("unknown in " + id.getResourcePoolId());
      } else {
        names.add(entry);
      }
    }
    return names;
  }

  private List<String> all(String caller) throws Exception {
    return names(values.all(caller, group -> true, () -> true));
  }

  @Test
  public void theListNamesAReadableProcessThatHangsAndNoneThatHasEnded() throws Exception {
    assertEquals(List.of("unknown in hung", "colour"), all("md"));
    assertEquals(
        "values the caller may not read",
        List.of("colour"),
        values.all("md", "sh"::equals, () -> true));
    assertEquals("values of the caller itself", List.of("unknown in hung"), all("sh"));
  }

  @Test
  public void theValuesOfASilentProcessAreUnknownAndNotMissing() throws Exception {
    run(holder.deepCopy().setSilent(true));

    assertEquals(List.of("unknown in sh"), all("md"));
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"name\":\"colour\"}");
    assertRefused("does not answer", () -> values.get(id));
    assertEquals("not readable", List.of(), values.all("md", group -> false, () -> true));
    assertEquals("values of the caller itself", List.of(), all("sh"));
  }

  /** Otherwise a lost machine would fail each search for a missing name, until someone acts. */
  @Test
  public void theValuesOfASilentProcessAreLostAfterTheGraceTime() throws Exception {
    ProcessEntry silent = holder.deepCopy().setSilent(true);
    run(silent);
    silences.changed(change(holder, silent));
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(GRACE_MILLIS - 1));
    assertEquals(List.of("unknown in sh"), all("md"));
    nanos.addAndGet(TimeUnit.MILLISECONDS.toNanos(1));
    assertEquals(List.of(), all("md"));

    run(holder);
    silences.changed(change(silent, holder));
    assertEquals("the machine has returned", List.of("colour"), all("md"));
    run(silent);
    silences.changed(change(holder, silent));
    assertEquals("a new silence", List.of("unknown in sh"), all("md"));
  }

  @SuppressWarnings("unchecked")
  private static RowChange change(ProcessEntry from, ProcessEntry to) {
    Row<ProcessEntry> before = mock(Row.class);
    Row<ProcessEntry> after = mock(Row.class);
    when(before.value()).thenReturn(from);
    when(after.value()).thenReturn(to);
    RowChange change = mock(RowChange.class);
    when(change.before(Schema.PROCESSES)).thenReturn(Optional.of(before));
    when(change.after(Schema.PROCESSES)).thenReturn(Optional.of(after));
    return change;
  }

  /** The process lacks its values until its manager has answered the second question. */
  private AtomicInteger beginTakeover() throws Exception {
    run(holder);
    takeovers.changed(change(holder.deepCopy().setManagerSession("crashed"), holder));
    AtomicInteger asked = new AtomicInteger();
    managers = group -> asked.incrementAndGet() > 2 ? ManagerState.SETTLED : ManagerState.CHANGING;
    when(sh.resourcePoolGetAll()).then(call -> asked.get() > 2 ? List.of("colour") : List.of());
    return asked;
  }

  @Test
  public void theValuesOfAProcessAreAwaitedDuringItsTakeover() throws Exception {
    AtomicInteger asked = beginTakeover();
    assertEquals(List.of("colour"), all("md"));
    assertEquals(List.of("colour"), all("md"));
    assertEquals("the manager is not asked again", 3, asked.get());
  }

  @Test
  public void aProcessGetsItsOwnValuesIfItAsksDuringItsTakeover() throws Exception {
    beginTakeover();
    assertEquals(List.of("colour"), all("sh"));
    assertEquals(List.of(), all("sh"));
  }

  @Test
  public void aTakeoverThatDoesNotEndIsAnErrorOnlyForReadersOfItsProcess() throws Exception {
    beginTakeover();
    managers = group -> ManagerState.CHANGING;
    assertEquals(List.of(), impatient.all("md", group -> false, () -> true));
    assertRefused("interpreter group sh", () -> impatient.all("md", group -> true, () -> true));

    when(sh.resourceGet(any(), any(), any())).thenReturn(ByteBuffer.allocate(0));
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"name\":\"colour\"}");
    assertRefused("another server", () -> values.get(id));
  }

  private static void assertRefused(String reason, ThrowingRunnable read) {
    String error = assertThrows(InterpreterRPCException.class, read).getErrorMessage();
    assertTrue(error, error.contains(reason));
  }

  /** With TLS, a call to another machine goes through the server there. */
  @Test
  public void aProcessThatIsUnreachableWithItsManagerIsAwaited() throws Exception {
    run(process("sh", FreePorts.one()));
    managers =
        group -> {
          run(holder);
          return ManagerState.UNREACHABLE;
        };
    assertEquals(List.of("colour"), all("md"));
  }

  @Test
  public void theWaitEndsWhenTheNewManagerFindsTheProcessSilent() throws Exception {
    ProcessEntry lost = process("lost", FreePorts.one());
    run(lost, holder);
    managers =
        group -> {
          run(lost.deepCopy().setSilent(true), holder);
          return ManagerState.CHANGING;
        };
    assertEquals(List.of("colour", "unknown in lost"), all("md"));
  }

  @Test
  public void aNewManagerWaitsUntilItKnowsTheUsersOfTheCaller() throws Exception {
    run(holder);
    AtomicInteger checks = new AtomicInteger();
    assertEquals(
        List.of("colour"),
        values.all("md", group -> checks.incrementAndGet() > 1, () -> checks.get() > 1));
    assertEquals("no paragraph runs", List.of(), values.all("md", group -> false, () -> false));
  }

  @Test
  public void noValueIsDeniedWithoutALease() throws Exception {
    run(holder);
    leased = false;
    assertEquals(List.of("colour"), all("md"));
    assertEquals(
        List.of("colour"),
        values.all(
            "md",
            group -> {
              boolean granted = leased;
              leased = true;
              return granted;
            },
            () -> true));

    leased = false;
    try (SharedValues brief = values(60_000, 1)) {
      assertRefused("majority", () -> brief.all("md", group -> false, () -> true));
    }
  }

  @Test
  public void valueIsReturnedAsItsProcessSendsIt() throws Exception {
    when(sh.resourceGet("note", null, "colour")).thenReturn(ByteBuffer.wrap(new byte[] {1, 2}));
    ResourceId id =
        ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"noteId\":\"note\",\"name\":\"colour\"}");
    assertEquals(ByteBuffer.wrap(new byte[] {1, 2}), values.get(id));
    assertEquals(0, values.get(ResourceId.fromJson("{\"resourcePoolId\":\"ended\"}")).remaining());
  }

  @Test
  public void aProcessThatHangsIsReportedToTheUser() {
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"hung\",\"name\":\"colour\"}");
    InterpreterRPCException hangs =
        assertThrows(InterpreterRPCException.class, () -> impatient.get(id));
    assertTrue(hangs.getErrorMessage(), hangs.getErrorMessage().contains("does not answer"));
  }

  /** A large value takes long to serialize. */
  @Test
  public void aSlowValueIsAwaitedWhileItsProcessAnswersOtherCalls() throws Exception {
    CountDownLatch probes = new CountDownLatch(4);
    when(sh.resourcePoolGetAll())
        .thenAnswer(
            call -> {
              probes.countDown();
              return List.of();
            });
    when(sh.resourceGet(any(), any(), any()))
        .thenAnswer(
            call -> {
              probes.await();
              return ByteBuffer.wrap(new byte[] {1});
            });
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"name\":\"colour\"}");
    assertEquals(1, impatient.get(id).remaining());
  }
}
