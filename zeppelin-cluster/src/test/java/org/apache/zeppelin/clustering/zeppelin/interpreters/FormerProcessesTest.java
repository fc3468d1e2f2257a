// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.contains;
import static org.mockito.ArgumentMatchers.eq;
import static org.mockito.Mockito.doNothing;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.mockingDetails;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import com.google.common.collect.Lists;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Scanner;
import java.util.UUID;
import java.util.concurrent.FutureTask;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.exec.CommandLine;
import org.apache.thrift.TException;
import org.apache.thrift.protocol.TBinaryProtocol;
import org.apache.thrift.server.TServer;
import org.apache.thrift.server.TThreadPoolServer;
import org.apache.thrift.transport.TServerSocket;
import org.apache.thrift.transport.TSocket;
import org.apache.thrift.transport.TTransportException;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.ProcessReport;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.jobs.JobLife.Answer;
import org.apache.zeppelin.clustering.jobs.JobLife.Cancel;
import org.apache.zeppelin.clustering.jobs.JobLife.Cause;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.TestJob;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.zeppelin.release.LaunchReport;
import org.apache.zeppelin.clustering.zeppelin.release.ProcessRequest;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs.Reply;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterContext;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResult;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.apache.zeppelin.interpreter.util.ProcessLauncher;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.scheduler.Job;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.function.ThrowingRunnable;
import org.junit.rules.TemporaryFolder;

/** Tests with real interpreter processes and with other processes of this host. */
@Category(Slow.class)
public class FormerProcessesTest {

  private static final String GROUP = "sample-shared_process";
  private static final String HOST = "127.0.0.1";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final FormerProcesses former = new FormerProcesses(30_000);
  private final List<Process> started = new ArrayList<>();
  private final List<TSocket> sockets = new ArrayList<>();
  private final CurrentParagraph current = new CurrentParagraph(noteId -> null);
  private final RemoteInterpreterEventService.Iface service =
      mock(RemoteInterpreterEventService.Iface.class);
  private int port;
  private int eventPort;
  private TServer events;
  private Thread serving;

  @Before
  public void serveEvents() throws Exception {
    eventPort = FreePorts.one();
    events =
        new TThreadPoolServer(
            new TThreadPoolServer.Args(new TServerSocket(eventPort))
                // The interpreter process keeps its connection, and stop() would wait for its end.
                .stopTimeoutVal(0)
                .processor(new RemoteInterpreterEventService.Processor<>(service)));
    serving = new Thread(events::serve, "events");
    serving.start();
    Await.until("the event server accepts connections", events::isServing);
  }

  @After
  public void end() throws Exception {
    sockets.forEach(TSocket::close);
    for (Process process : started) {
      awaitEnd(process.destroyForcibly());
    }
    events.stop();
    Await.until("the event server has stopped", () -> !serving.isAlive());
  }

  /** Returns the exit status. */
  private static int awaitEnd(Process process) throws Exception {
    Await.until("process " + process.pid() + " has ended", () -> !process.isAlive());
    return process.exitValue();
  }

  private Path log() {
    return folder.getRoot().toPath().resolve("processes.log");
  }

  private Process start(String... command) throws IOException {
    Process process =
        new ProcessBuilder(command)
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log().toFile()))
            .start();
    started.add(process);
    return process;
  }

  /**
   * Starts an interpreter process on a new {@link #port}, and waits until it has registered. Before
   * that, it opens the port only for a moment, to check that the port is free.
   */
  private Process interpreter() throws Exception {
    port = FreePorts.one();
    long before = registrations();
    Process process =
        start(
            Path.of(System.getProperty("java.home"), "bin", "java").toString(),
            "-XX:TieredStopAtLevel=1",
            "-XX:+UseSerialGC",
            "-cp",
            System.getProperty("java.class.path"),
            "org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer",
            HOST,
            String.valueOf(eventPort),
            GROUP,
            port + ":" + port);
    Await.until("the process has registered", () -> registrations() > before);
    assertTrue(former.answers(entry(HOST, port, 0)));
    return process;
  }

  private long registrations() {
    return mockingDetails(service).getInvocations().stream()
        .filter(call -> call.getMethod().getName().equals("registerInterpreterProcess"))
        .count();
  }

  /**
   * Stops the process and waits until each of its threads has stopped. A running thread could still
   * accept a call.
   */
  private void pause(Process process) throws Exception {
    assertEquals(0, awaitEnd(start("kill", "-STOP", String.valueOf(process.pid()))));
    Path threads = Path.of("/proc", String.valueOf(process.pid()), "task");
    Await.until("all threads of the process have stopped", () -> isPaused(threads));
  }

  private static boolean isPaused(Path threads) throws IOException {
    try (Stream<Path> all = Files.list(threads)) {
      for (Path thread : all.collect(Collectors.toList())) {
        String stat = Files.readString(thread.resolve("stat"));
        // The state follows the name, which ends with the last parenthesis and may contain others.
        if (stat.charAt(stat.lastIndexOf(')') + 2) != 'T') {
          return false;
        }
      }
      return true;
    } catch (NoSuchFileException aThreadEnded) {
      return false;
    }
  }

  private static ProcessEntry entry(String host, int port, long pid) {
    return Sample.process(GROUP, "user", ProcessState.STOPPING, "lost:1")
        .setHost(host)
        .setPort(port)
        .setPid(pid);
  }

  @Test
  public void processThatAnswersIsAskedToStop() throws Exception {
    Process process = interpreter();
    former.end(entry(HOST, port, process.pid()));
    awaitEnd(process);
    assertFalse(former.answers(entry(HOST, port, 0)));
  }

  /** In one case, so that the timeouts of the three calls pass at the same time. */
  @Test
  public void aHungProcessCannotBeReconnectedAndIsKilledIfItsPidIsKnown() throws Exception {
    Process known = interpreter();
    int knownPort = port;
    Process unknown = interpreter();
    pause(known);
    pause(unknown);
    ProcessEntry withoutPid = entry(HOST, port, 0);

    FutureTask<IOException> end = failure(() -> former.end(withoutPid));
    FutureTask<IOException> reconnect =
        failure(() -> former.reconnect(withoutPid, HOST, eventPort, true));
    former.end(entry(HOST, knownPort, known.pid()));

    assertEquals("ended by SIGKILL", 128 + 9, awaitEnd(known));
    for (IOException e : List.of(end.get(), reconnect.get())) {
      assertTrue(e.getMessage(), e.getMessage().contains(HOST + ":" + port));
    }
    assertTrue(unknown.isAlive());
  }

  private static FutureTask<IOException> failure(ThrowingRunnable call) {
    FutureTask<IOException> task = new FutureTask<>(() -> assertThrows(IOException.class, call));
    new Thread(task).start();
    return task;
  }

  /** The queue of the port is full, because the process accepts no connections. */
  @Test
  public void aProcessThatDoesNotAcceptConnectionsInTimeHasNotEnded() throws Exception {
    List<Socket> queue = new ArrayList<>();
    try (ServerSocket hung = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
      boolean full = false;
      while (!full) {
        Socket socket = new Socket();
        queue.add(socket);
        try {
          socket.connect(hung.getLocalSocketAddress(), 200);
        } catch (SocketTimeoutException e) {
          full = true;
        }
      }
      assertTrue(former.answers(entry(HOST, hung.getLocalPort(), 0)));
    } finally {
      for (Socket socket : queue) {
        socket.close();
      }
    }
  }

  @Test
  public void otherProcessWithTheSamePidIsNotEnded() throws Exception {
    Process other = start("sleep", "600");
    former.end(entry(HOST, FreePorts.one(), other.pid()));
    assertTrue(other.isAlive());
  }

  @Test
  public void processThatAnAdministratorStartedIsNotEnded() throws Exception {
    Process process = interpreter();
    former.end(entry(HOST, port, process.pid()).setExisting(true));
    assertTrue(process.isAlive());
    assertTrue(former.answers(entry(HOST, port, 0)));
  }

  @Test
  public void processOnAnUnknownHostCountsAsEnded() throws Exception {
    Process other = start("sleep", "600");
    former.end(entry("gone..invalid", FreePorts.one(), other.pid()));
    assertTrue(other.isAlive());
    assertFalse(FormerProcesses.isThisHost("gone..invalid"));
    assertTrue(FormerProcesses.isThisHost("localhost"));
  }

  /** Writes and reads shared values, as the code of users does. */
  public static final class Sharing extends Counting {
    public Sharing(Properties properties) {
      super(properties);
    }

    @Override
    public InterpreterResult interpret(String line, InterpreterContext context) {
      String[] value = line.split("=");
      if (value.length == 2) {
        context.getResourcePool().put(value[0], value[1]);
        context.getAngularObjectRegistry().add(value[0], value[1], null, null);
        return new InterpreterResult(InterpreterResult.Code.SUCCESS, "");
      }
      Resource resource = context.getResourcePool().get(line);
      AngularObject<?> variable = context.getAngularObjectRegistry().get(line, null, null);
      return new InterpreterResult(
          InterpreterResult.Code.SUCCESS,
          resource == null ? "none" : resource.get() + " " + variable.get());
    }
  }

  private static String interpret(RemoteInterpreterService.Client client, String line)
      throws TException {
    RemoteInterpreterContext context = context("p");
    RemoteInterpreterResult result =
        client.interpret("session", Sharing.class.getName(), line, context);
    assertEquals(result.toString(), "SUCCESS", result.getCode());
    return result.getMsg().isEmpty() ? "" : result.getMsg().get(0).getData();
  }

  @Test
  public void reconnectedProcessKeepsItsValuesAndReadsThoseOfOthers() throws Exception {
    interpreter();
    try (TSocket socket = new TSocket(HOST, port)) {
      socket.open();
      RemoteInterpreterService.Client client =
          new RemoteInterpreterService.Client(new TBinaryProtocol(socket));
      client.init(Map.of());
      Map<String, String> properties = Map.of("zeppelin.interpreter.localRepo", "local-repo");
      ProcessRequest.open(client, GROUP, properties);
      client.createInterpreter(GROUP, "session", Sharing.class.getName(), properties, "user");
      interpret(client, "colour=green");

      int formerPort = eventPort;
      events.stop();
      Await.until("the event server has stopped", () -> !serving.isAlive());
      serveEvents();
      assertNotEquals(formerPort, eventPort);
      for (int time = 0; time < 2; time++) {
        assertTrue(former.reconnect(entry(HOST, port, 0), HOST, eventPort, true));
        assertEquals("green green", interpret(client, "colour"));
        assertEquals("none", interpret(client, "unknown"));
        assertTrue(client.resourcePoolGetAll().toString().contains("colour"));
      }
      interpret(client, "size=large");
      assertTrue(client.resourcePoolGetAll().toString().contains("size"));
      verify(service, times(2)).getAllResources(GROUP);
      verify(service).addAngularObject(eq(GROUP), contains("large"));
    }
  }

  /** Answers with the number of its runs, and the local properties that it sees. */
  public static class Counting extends Interpreter {
    private int runs;

    public Counting(Properties properties) {
      super(properties);
    }

    @Override
    public InterpreterResult interpret(String text, InterpreterContext context) {
      if (text.startsWith("progress ")) {
        context.setProgress(Integer.parseInt(text.substring(text.indexOf(' ') + 1)));
      }
      if (text.startsWith("call ")) {
        List<String> ids = List.of(text.substring(text.indexOf(' ') + 1));
        context.getIntpEventClient().runParagraphs("note", ids, List.of(), "p");
      }
      if (text.equals("wait") || text.startsWith("progress ")) {
        new Scanner(System.in, StandardCharsets.UTF_8).nextLine();
      }
      return new InterpreterResult(
          InterpreterResult.Code.SUCCESS, ++runs + " " + context.getLocalProperties());
    }

    @Override
    public void open() {}

    @Override
    public void close() {}

    @Override
    public void cancel(InterpreterContext context) {}

    @Override
    public FormType getFormType() {
      return FormType.NONE;
    }

    @Override
    public int getProgress(InterpreterContext context) {
      return context.getParagraphId().equals("p") ? 7 : 0;
    }
  }

  private static JobRecord record(int number) {
    return TestJob.record(ReceivedParagraphs.id("owner", number), "p", GROUP, "session");
  }

  private static JobRecord bound(int number) {
    JobRecord record = record(number);
    record.bind(1, true);
    return record;
  }

  /** What the network does with a request. */
  private enum Fate {
    ARRIVES,
    LOST,
    ANSWER_LOST,
    ONE_LATE,
    THREE_LATE
  }

  private interface EventOfBreak {
    void happen(TestJob job) throws Exception;
  }

  /** A connection whose requests to run, or for a result, meet the given fates. */
  private static final class Unreliable extends RemoteInterpreterService.Client {
    private final Map<Integer, List<RemoteInterpreterContext>> late = new HashMap<>();
    private final Deque<Fate> fates = new ArrayDeque<>();
    private volatile TestJob job;

    /** Happens after each broken connection. */
    private EventOfBreak afterBreak = any -> {};

    private int requests;
    private int jobs;

    /** False to answer as a process without the small jar does. */
    private boolean hasChannel = true;

    Unreliable(TSocket socket) throws TException {
      super(new TBinaryProtocol(socket));
      socket.open();
      init(Map.of());
      Map<String, String> properties =
          Map.of(
              "zeppelin.interpreter.localRepo",
              "local-repo",
              "zeppelin.interpreter.result.cache",
              "3600");
      ProcessRequest.open(this, GROUP, properties);
      createInterpreter(GROUP, "session", Counting.class.getName(), properties, "user");
    }

    @Override
    public void send_completion(
        String session, String type, String text, int cursor, RemoteInterpreterContext context)
        throws TException {
      super.send_completion(hasChannel ? session : "none", type, text, cursor, context);
    }

    @Override
    public void send_interpret(
        String session, String type, String text, RemoteInterpreterContext context)
        throws TException {
      for (RemoteInterpreterContext old : late.getOrDefault(requests++, List.of())) {
        deliver(old);
      }
      Fate fate = fates.isEmpty() ? Fate.ARRIVES : fates.remove();
      if (fate == Fate.ARRIVES) {
        super.send_interpret(session, type, text, context);
        return;
      }
      if (fate == Fate.ANSWER_LOST) {
        deliver(context);
      } else if (fate != Fate.LOST) {
        late.computeIfAbsent(requests + (fate == Fate.ONE_LATE ? 1 : 3), any -> new ArrayList<>())
            .add(context);
      }
      throw new TTransportException("broken");
    }

    private void deliver(RemoteInterpreterContext context) throws TException {
      super.send_interpret("session", Counting.class.getName(), "count", context);
      try {
        recv_interpret();
      } catch (InterpreterRPCException e) {
        assertTrue(e.toString(), Reply.REPEATED.ends(e.getErrorMessage()));
      }
    }

    /** Runs the paragraph with as many attempts as it needs, and returns its text. */
    String run(CurrentParagraph current, ParagraphSends sends, Fate... next) throws Exception {
      return run(current, sends, record(++jobs), next);
    }

    String run(CurrentParagraph current, ParagraphSends sends, JobRecord record, Fate... next)
        throws Exception {
      job = TestJob.started(new JobQueues(false), record);
      current.begin(job, mock(Paragraph.class));
      fates.clear();
      fates.addAll(List.of(next));
      current.needs(
          new RunningProcess(GROUP, 1, "localhost:1", "session", HOST, 2, PropertyDiffs.none()));
      for (int attempt = 0; ; attempt++) {
        RemoteInterpreterContext context = context("p");
        try {
          job.reaches(1, sends.askForIds(this));
          RemoteInterpreterResult answer =
              sends.interpret(this, "session", Counting.class.getName(), "count", context);
          assertNotEquals("Zeppelin would show nothing", "KEEP_PREVIOUS_RESULT", answer.getCode());
          job.answer(Answer.SUCCESS);
          return answer.getMsg().get(0).getData();
        } catch (TTransportException e) {
          assertTrue(e.toString(), attempt < Math.max(2, next.length));
          afterBreak.happen(job);
        }
      }
    }
  }

  @Test
  public void aRunHappensOnceAndGetsItsOwnResultWhateverIsLostOrLate() throws Exception {
    interpreter();
    ParagraphSends sends = new ParagraphSends(current);
    Unreliable client = connect();
    int runs = 0;
    for (List<Fate> fates :
        Lists.cartesianProduct(Collections.nCopies(3, List.of(Fate.values())))) {
      assertEquals(
          fates.toString(), ++runs + " {}", client.run(current, sends, fates.toArray(new Fate[0])));
    }

    // Each next owner sends the job again, of which only the first has arrived.
    for (int number : List.of(runs, 1_000, 1_000)) {
      assertEquals(
          (number == runs ? runs : runs + 1) + " {}", client.run(current, sends, bound(number)));
    }
    runs++;

    client.afterBreak = job -> job.cancel(Cause.USER);
    assertTrue(client.run(current, sends, Fate.LOST).contains("was not run"));
    client.afterBreak = job -> job.refusal = "another owner";
    assertEquals("another owner", client.run(current, sends, Fate.LOST));
    assertEquals("neither has run", ++runs + " {}", client.run(current, sends));

    client.afterBreak = job -> job.cancel(Cause.USER);
    assertTrue(client.run(current, sends, Fate.THREE_LATE).contains("was not run"));
    client.afterBreak = job -> job.life().forbid("no right");
    assertEquals("no right", client.run(current, sends, Fate.THREE_LATE));
    for (int i = 0; i < 4; i++) {
      assertEquals("both have arrived too late", ++runs + " {}", client.run(current, sends));
    }
  }

  @Test
  public void aJobThatIsCancelledInTheQueueOfItsProcessDoesNotRunOrSaysSo() throws Exception {
    Process process = interpreter();
    String type = Counting.class.getName();
    Unreliable ahead = connect();
    Unreliable client = connect();
    Unreliable user = connect();
    int runs = 0;
    List<Boolean> both = List.of(true, false);
    for (List<Boolean> each : Lists.cartesianProduct(List.of(both, both))) {
      boolean ids = each.get(0);
      // The cancel can also come from a clone of the note, whose paragraphs have the same ids.
      boolean ownCancel = each.get(1);
      ParagraphSends sends = new ParagraphSends(current);
      client.hasChannel = ids;
      ahead.send_interpret("session", type, "wait", context("ahead"));
      Await.until(
          "the process is busy", () -> user.getStatus("session", "ahead").equals("RUNNING"));
      FutureTask<String> answer = new FutureTask<>(() -> client.run(current, sends));
      new Thread(answer).start();
      Await.until("the job waits", () -> user.getStatus("session", "p").equals("PENDING"));
      if (ownCancel) {
        client.job.cancel(Cause.USER);
      }
      user.cancel("session", type, context("p"));
      assertTrue(answer.get(), answer.get().contains(ids ? "was not run" : "may still run"));

      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
      ahead.recv_interpret();
      runs += ids ? 2 : 3;
      assertEquals(runs + " {}", client.run(current, sends));
    }
  }

  @Test
  public void aCancelByIdHitsOnlyItsJobWhereverThatIs() throws Exception {
    Process process = interpreter();
    ParagraphSends sends = new ParagraphSends(current);
    Unreliable ahead = connect();
    Unreliable client = connect();
    Unreliable user = connect();
    user.hasChannel = false;
    assertEquals(Cancel.WANTED, cancel(user, 1));
    user.hasChannel = true;
    assertEquals("1 {}", client.run(current, sends));

    assertEquals("before the arrival", Cancel.DELIVERED, cancel(user, 2));
    assertTrue(client.run(current, sends).contains("was not run"));

    assertEquals("after the end", Cancel.MISSED, cancel(user, 1));

    // Jobs 3, 4 and 5 wait in turn. The cancels are for a dropped, a later and the waiting job.
    for (int cancelled : List.of(2, 9, 5)) {
      ahead.send_interpret("session", Counting.class.getName(), "wait", context("ahead"));
      Await.until(
          "the process is busy", () -> user.getStatus("session", "ahead").equals("RUNNING"));
      FutureTask<String> answer = new FutureTask<>(() -> client.run(current, sends));
      new Thread(answer).start();
      Await.until("the job waits", () -> user.getStatus("session", "p").equals("PENDING"));
      assertEquals(Job.Status.PENDING, sends.status(user, "session", client.job.record()));
      assertEquals(Cancel.DELIVERED, cancel(user, cancelled));
      process.getOutputStream().write('\n');
      process.getOutputStream().flush();
      ahead.recv_interpret();
      assertEquals(answer.get(), cancelled == 5, answer.get().contains("was not run"));
    }
    assertEquals("all but jobs 2 and 5 have run", "7 {}", client.run(current, sends));
  }

  private static RemoteInterpreterContext ofJob(int number) {
    String id = ReceivedParagraphs.id("owner", number);
    return context("p").setLocalProperties(Map.of(ReceivedParagraphs.RUN_ID, id));
  }

  /** The clones of a note have the same ids of paragraphs, and run side by side in sessions. */
  @Test
  public void eachJobHasItsOwnProgress() throws Exception {
    interpreter();
    String type = Counting.class.getName();
    ParagraphSends sends = new ParagraphSends(null);
    List<Unreliable> clones = List.of(connect(), connect());
    Unreliable user = connect();
    user.createInterpreter(
        GROUP, "other", type, Map.of("zeppelin.interpreter.localRepo", "r"), "user");
    clones.get(0).send_interpret("session", type, "progress 40", ofJob(1));
    clones.get(1).send_interpret("other", type, "wait", ofJob(2));

    for (int number : List.of(1, 2)) {
      String session = number == 1 ? "session" : "other";
      JobRecord job = bound(number);
      Await.until("the job runs", () -> sends.status(user, session, job).isRunning());
      int own = number == 1 ? 40 : 7;
      Await.until(
          "its progress", () -> user.getProgress(session, type, context(sends.nameOf(job))) == own);
    }
  }

  @Test
  public void aCallOfOtherParagraphsFailsUnlessAServerConfirmsIt() throws Exception {
    interpreter();
    Unreliable client = connect();
    doNothing()
        .doThrow(new InterpreterRPCException("java.io.IOException: Not existed paragraphId: q"))
        .doThrow(new InterpreterRPCException("not saved"))
        .doThrow(new TException("the owner is gone"))
        .when(service)
        .runParagraphs(any());
    List<String> codes = new ArrayList<>();
    for (int number = 1; number <= 4; number++) {
      codes.add(
          client.interpret("session", Counting.class.getName(), "call q", ofJob(number)).getCode());
    }
    assertEquals(List.of("SUCCESS", "ERROR", "ERROR", "ERROR"), codes);
  }

  /** Opens at the second attempt, and then fails with its code as the output. */
  public static final class Reluctant extends Counting {
    private int openings;

    public Reluctant(Properties properties) {
      super(properties);
    }

    @Override
    public void open() {
      if (++openings == 1) {
        throw new IllegalStateException("No licence\nDetails");
      }
    }

    @Override
    public InterpreterResult interpret(String text, InterpreterContext context) {
      return new InterpreterResult(InterpreterResult.Code.ERROR, text);
    }
  }

  @Test
  public void onlyTheProcessTellsThatAnInterpreterHasNotOpened() throws Exception {
    interpreter();
    ParagraphSends sends = new ParagraphSends(current);
    String type = Reluctant.class.getName();
    Unreliable client = connect();
    client.createInterpreter(
        GROUP,
        "session",
        type,
        Map.of("zeppelin.interpreter.localRepo", "r", "zeppelin.interpreter.result.cache", "3600"),
        "user");
    List<Optional<String>> failures = new ArrayList<>();
    // The second job prints the error of the first.
    String printed = "";
    for (int number : List.of(1, 2)) {
      TestJob job = TestJob.started(new JobQueues(false), record(number));
      CurrentParagraph.Attempt attempt = current.begin(job, mock(Paragraph.class));
      job.reaches(1, true);
      printed =
          sends.interpret(client, "session", type, printed, context("p")).getMsg().get(0).getData();
      job.answer(Answer.ERROR);
      assertTrue(printed, printed.contains("LazyOpenInterpreter.open("));
      failures.add(attempt.openFailure());
    }
    assertTrue(failures.toString(), failures.get(0).orElseThrow().endsWith(": No licence"));
    assertEquals(Optional.empty(), failures.get(1));
  }

  @Test
  public void aJobThatPrintsZeppelinsReplyForAnUnknownJobHasItsOwnResult() throws Exception {
    interpreter();
    ParagraphSends sends = new ParagraphSends(current);
    String type = Failing.class.getName();
    Unreliable client = connect();
    client.createInterpreter(
        GROUP,
        "session",
        type,
        Map.of("zeppelin.interpreter.localRepo", "r", "zeppelin.interpreter.result.cache", "3600"),
        "user");
    String printed = "Job is finished, unable to recover it";
    assertTrue(Reply.UNKNOWN.is(printed));
    client.interpret("session", type, printed, ofJob(1));
    // The former owner has sent only the first of these jobs.
    for (int number : List.of(1, 2)) {
      TestJob job = TestJob.started(new JobQueues(false), bound(number));
      current.begin(job, mock(Paragraph.class));
      job.reaches(1, true);
      RemoteInterpreterResult answer =
          sends.interpret(client, "session", type, printed, context("p"));
      job.answer(Answer.ERROR);
      assertEquals(printed, answer.getMsg().get(0).getData());
    }
  }

  /** Fails with its code as the output. */
  public static final class Failing extends Counting {
    public Failing(Properties properties) {
      super(properties);
    }

    @Override
    public InterpreterResult interpret(String text, InterpreterContext context) {
      return new InterpreterResult(InterpreterResult.Code.ERROR, text);
    }
  }

  /** Has a child process that has ended. Answers with its identity, and how often it has opened. */
  public static class Bereaved extends Counting {
    final ProcessLauncher child =
        new ProcessLauncher(new CommandLine("true"), Map.of()) {
          @Override
          public void waitForReady(int timeout) {}
        };

    private final UUID id = UUID.randomUUID();
    private int openings;

    public Bereaved(Properties properties) {
      super(properties);
    }

    @Override
    public void open() {
      openings++;
    }

    @Override
    public InterpreterResult interpret(String text, InterpreterContext context) {
      super.interpret(text, context);
      return new InterpreterResult(InterpreterResult.Code.SUCCESS, id + " " + openings);
    }
  }

  /** Stands for another language in the same session. */
  public static final class AlsoBereaved extends Bereaved {
    public AlsoBereaved(Properties properties) {
      super(properties);
    }
  }

  private static String instance(Unreliable client, String type) throws TException {
    return client.interpret("other", type, "", context("p")).getMsg().get(0).getData();
  }

  private static String findDeadPython(Unreliable client, String type) throws TException {
    return ProcessRequest.findDeadPython("other", type).send(client).orElseThrow();
  }

  private static void create(Unreliable client, String type) throws TException {
    client.createInterpreter(
        GROUP, "other", type, Map.of("zeppelin.interpreter.localRepo", "r"), "user");
  }

  @Test
  public void aDeadChildIsReplacedOnlyOnRequestAndOnlyForItsLanguage() throws Exception {
    interpreter();
    String python = Bereaved.class.getName();
    String other = AlsoBereaved.class.getName();
    Unreliable client = connect();
    create(client, python);
    create(client, other);
    String dead = instance(client, python);
    String spared = instance(client, other);

    assertTrue(findDeadPython(client, python).contains("has exited"));
    assertEquals(dead, instance(client, python));
    ProcessRequest.replaceDeadPython("other", python).send(client);
    assertNotEquals(dead, instance(client, python));
    assertEquals(spared, instance(client, other));
  }

  @Test
  public void aQueuedJobDoesNotOpenAReplacedInterpreterAgain() throws Exception {
    Process process = interpreter();
    String type = Bereaved.class.getName();
    Unreliable ahead = connect();
    Unreliable queued = connect();
    Unreliable user = connect();
    create(user, type);
    String dead = instance(user, type);
    ahead.send_interpret("other", type, "wait", context("ahead"));
    Await.until("the process is busy", () -> user.getStatus("other", "ahead").equals("RUNNING"));
    queued.send_interpret("other", type, "", context("queued"));
    Await.until("the job waits", () -> user.getStatus("other", "queued").equals("PENDING"));

    ProcessRequest.replaceDeadPython("other", type).send(user);
    process.getOutputStream().write('\n');
    process.getOutputStream().flush();
    assertEquals(dead, queued.recv_interpret().getMsg().get(0).getData());
  }

  private static Cancel cancel(Unreliable user, int number) throws TException {
    JobRecord job = bound(number);
    return ParagraphSends.cancel(user, job.idInProcess());
  }

  private static RemoteInterpreterContext context(String paragraphId) {
    return new RemoteInterpreterContext(
        "note", "note", paragraphId, "", "", "", "{}", "{}", "{}", "{}", Map.of());
  }

  @Test
  public void withoutTheModuleAResultCountsOnlyIfTheParagraphWasSeenRunning() throws Exception {
    interpreter();

    ParagraphSends sends = new ParagraphSends(current);
    Unreliable client = connect();
    client.hasChannel = false;
    assertEquals("1 {}", client.run(current, sends));
    assertTrue(client.run(current, sends, Fate.LOST).contains("result of this run is unknown"));
    client.afterBreak = TestJob::runs;
    assertEquals("2 {}", client.run(current, sends, Fate.ANSWER_LOST));
  }

  @Test
  public void aProcessReportsItsLaunchAndItsManager() throws Exception {
    long pid = interpreter().pid();
    ProcessEntry process = entry(HOST, port, pid);
    connect();
    MetadataView view = new InMemoryMetadata(Format.UNDERSTOOD).local();
    when(service.getResource(LaunchReport.QUESTION))
        .thenThrow(new InterpreterRPCException("as in an earlier release"))
        .thenAnswer(
            call -> StandardCharsets.US_ASCII.encode(ProcessReport.sign(InMemoryMetadata.SESSION)));
    assertFalse(former.report(process).orElseThrow().hasWorkingManager());

    ProcessReport report = former.report(process).orElseThrow();
    assertTrue(report.hasManagerIn(view));
    assertTrue(report.isOf(process, Optional.empty()));
    assertTrue(report.isOf(entry(HOST, port, ProcessHandle.current().pid()), Optional.empty()));
    assertFalse(report.isOf(entry(HOST, port, Integer.MAX_VALUE), Optional.empty()));
    assertFalse(report.isOf(process.deepCopy().setInterpreterGroupId("sh"), Optional.empty()));

    former.reconnect(process, HOST, FreePorts.one(), true);
    assertFalse(former.report(process).orElseThrow().hasWorkingManager());
    assertTrue(former.callBack(process, HOST, eventPort).orElseThrow().hasManagerIn(view));
    assertTrue(former.callBack(process, "", eventPort).orElseThrow().hasManagerIn(view));
  }

  @Test
  public void aProcessLogsItsErrorsButNotItsAnswers() throws Exception {
    ProcessEntry process = entry(HOST, 0, interpreter().pid()).setPort(port);
    ParagraphSends sends = new ParagraphSends(current);
    Unreliable client = connect();
    assertTrue(former.report(process).isPresent());
    assertEquals("1 {}", client.run(current, sends, Fate.ANSWER_LOST));
    client.afterBreak = job -> job.cancel(Cause.USER);
    assertTrue(client.run(current, sends, Fate.LOST).contains("was not run"));
    create(client, Bereaved.class.getName());
    instance(client, Bereaved.class.getName());
    assertTrue(findDeadPython(client, Bereaved.class.getName()).contains("exited"));
    assertEquals("", Files.readString(log()));

    InterpreterRPCException failure =
        assertThrows(
            InterpreterRPCException.class,
            () -> ProcessRequest.report(HOST, "no port").send(client));
    assertTrue(failure.toString(), failure.getErrorMessage().contains("no port"));
    assertTrue(Files.readString(log()).contains("no port"));
  }

  /** It lacks the small jar, and its manager was lost between the start and the first run. */
  @Test
  public void processWithoutAnInterpreterIsTakenOver() throws Exception {
    long pid = interpreter().pid();
    ProcessEntry process = entry(HOST, port, pid);
    try (TSocket socket = new TSocket(HOST, port)) {
      socket.open();
      new RemoteInterpreterService.Client(new TBinaryProtocol(socket)).init(Map.of());
    }

    assertEquals(Optional.empty(), former.report(process));
    assertFalse(former.reconnect(process, HOST, eventPort, true));

    // Only a reconnected process without an interpreter names its group in events.
    former.end(process);
    verify(service).unRegisterInterpreterProcess(GROUP);
  }

  private Unreliable connect() throws TException {
    TSocket socket = new TSocket(HOST, port);
    sockets.add(socket);
    return new Unreliable(socket);
  }
}
