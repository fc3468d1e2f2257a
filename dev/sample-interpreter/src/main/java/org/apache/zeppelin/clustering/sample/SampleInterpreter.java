// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.sample;

import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.commons.exec.CommandLine;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterContext;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.ParagraphInfo;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.apache.zeppelin.interpreter.util.ProcessLauncher;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.scheduler.Scheduler;
import org.apache.zeppelin.scheduler.SchedulerFactory;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.apache.zeppelin.user.UserCredentials;
import org.apache.zeppelin.user.UsernamePassword;

/**
 * Interpreter for tests and the demo. It executes each line of a paragraph as a {@link
 * SampleCommand}. Some commands call the Zeppelin server, as the code of any user can. Paragraphs
 * run in parallel.
 */
public final class SampleInterpreter extends Interpreter {
  /**
   * Variables of the process. All sessions share them, so that a test can distinguish processes.
   */
  private static final Map<String, String> VARIABLES = new ConcurrentHashMap<>();

  /** A file that is looked for only once, as Python does with the folder of a user's packages. */
  private static final String STARTUP_FILE = "sample.startup.file";

  private final Map<String, Run> runs = new ConcurrentHashMap<>();
  private final String schedulerName = SampleInterpreter.class.getName() + "@" + hashCode();
  private volatile boolean opened;

  /**
   * The last child process of the session, or null. As with Python, all runs fail after its end.
   */
  private volatile ProcessLauncher child;

  public SampleInterpreter(Properties properties) {
    super(properties);
  }

  @Override
  public void open() throws InterpreterException {
    String failure = getProperty("sample.fail.open", "");
    if (!failure.isBlank()) {
      throw new InterpreterException(failure);
    }
    String gate = getProperty("sample.open.gate", "");
    while (!gate.isEmpty() && Files.exists(Path.of(gate))) {
      LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(10));
    }
    String file = getProperty(STARTUP_FILE, "");
    VARIABLES.putIfAbsent(
        STARTUP_FILE, !file.isEmpty() && Files.exists(Path.of(file)) ? "found" : "missing");
    opened = true;
  }

  @Override
  public void close() {
    if (hasLostChild()) {
      // The successor of this interpreter continues with its scheduler.
      return;
    }
    if (child != null) {
      child.stop();
    }
    runs.values().forEach(Run::cancel);
    // After a failed open, a thread of the scheduler calls this. It would wait for its own end.
    if (opened) {
      SchedulerFactory.singleton().removeScheduler(schedulerName);
    }
  }

  @Override
  public InterpreterResult interpret(String paragraph, InterpreterContext context)
      throws InterpreterException {
    if (hasLostChild()) {
      return new InterpreterResult(InterpreterResult.Code.ERROR, "child is abnormally exited");
    }
    List<SampleCommand> commands;
    try {
      commands = SampleCommand.parse(paragraph);
    } catch (IllegalArgumentException e) {
      return new InterpreterResult(InterpreterResult.Code.ERROR, e.getMessage());
    }
    Run run = new Run(context, properties, this::startChild);
    runs.put(context.getParagraphId(), run);
    try {
      for (SampleCommand command : commands) {
        if (!run.execute(command)) {
          return run.terminated
              ? new InterpreterResult(
                  InterpreterResult.Code.INCOMPLETE, "Paragraph received a SIGTERM")
              : new InterpreterResult(
                  InterpreterResult.Code.ERROR, "cancelled in '" + command + "'");
        }
      }
      return new InterpreterResult(InterpreterResult.Code.SUCCESS);
    } catch (IOException e) {
      throw new InterpreterException(e);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new InterpreterException(e);
    } finally {
      runs.remove(context.getParagraphId(), run);
    }
  }

  @Override
  public void cancel(InterpreterContext context) {
    Run run = runs.get(context.getParagraphId());
    if (run != null) {
      run.cancel();
    }
  }

  @Override
  public int getProgress(InterpreterContext context) {
    Run run = runs.get(context.getParagraphId());
    return run == null ? 0 : run.progress;
  }

  @Override
  public FormType getFormType() {
    return FormType.SIMPLE;
  }

  @Override
  public Scheduler getScheduler() {
    int concurrency = Integer.parseInt(getProperty("sample.concurrency", "64"));
    return SchedulerFactory.singleton().createOrGetParallelScheduler(schedulerName, concurrency);
  }

  private boolean hasLostChild() {
    return child != null && !child.isRunning();
  }

  /** Starts a shell command, and does not wait for it. */
  private void startChild(String command) {
    CommandLine shell = new CommandLine("/bin/sh").addArgument("-c").addArgument(command, false);
    ProcessLauncher launcher =
        new ProcessLauncher(shell, System.getenv()) {
          @Override
          public void waitForReady(int timeout) {
            onProcessRunning();
          }
        };
    launcher.launch();
    launcher.waitForReady(0);
    child = launcher;
  }

  /** A running paragraph. */
  private static final class Run {
    private final InterpreterContext context;
    private final Properties properties;
    private final Consumer<String> children;
    private final CountDownLatch cancelled = new CountDownLatch(1);
    private volatile int progress;

    /** SIGTERM has ended a shell. Zeppelin's %sh reports that as INCOMPLETE, not as an error. */
    private boolean terminated;

    private Run(InterpreterContext context, Properties properties, Consumer<String> children) {
      this.children = children;
      this.context = context;
      this.properties = properties;
    }

    private void cancel() {
      cancelled.countDown();
    }

    /** Returns false if the paragraph was cancelled. */
    private boolean execute(SampleCommand command)
        throws InterpreterException, IOException, InterruptedException {
      switch (command.verb()) {
        case APPEND:
          Files.writeString(
              Path.of(command.text(0)),
              command.text(1) + "\n",
              StandardOpenOption.CREATE,
              StandardOpenOption.APPEND);
          return true;
        case BIND:
          bind(context.getNoteId(), command.text(0), command.text(1));
          return true;
        case BINDALL:
          bind(null, command.text(0), command.text(1));
          return true;
        case BOUND:
          return print(bound(command.text(0)));
        case CALL:
          List<String> called = List.of(command.text(1).split(" ", -1));
          // As z.run does.
          context
              .getIntpEventClient()
              .runParagraphs(command.text(0), called, List.of(), context.getParagraphId());
          return true;
        case CAT:
          return print(Files.readString(Path.of(command.text(0))).strip());
        case CHILD:
          children.accept(command.text(0));
          return true;
        case CLEAR:
          context.out.clear();
          return true;
        case CONFIGURATION:
          return print(configuration(command.text(0)));
        case CREDENTIAL:
          return print(
              context
                  .getAuthenticationInfo()
                  .getUserCredentials()
                  .getUsernamePassword(command.text(0))
                  .getUsername());
        case ECHO:
          return print(command.text(0));
        case EXIT:
          Runtime.getRuntime().halt(command.number(0));
          return false;
        case GET:
          String value = VARIABLES.get(command.text(0));
          if (value == null) {
            throw new InterpreterException("process " + pid() + " has no " + command.text(0));
          }
          return print(value);
        case INFO:
          tell(command.text(0), command.text(1));
          return true;
        case PID:
          return print(Long.toString(pid()));
        case PROGRESS:
          return progress(command.number(0), command.number(1));
        case PROPERTY:
          return print(properties.getProperty(command.text(0), "none"));
        case READ:
          return read(command.text(0), command.text(1));
        case REDRAW:
          return redraw(command.number(0));
        case REGISTER:
          RegisterInfo register = new RegisterInfo("127.0.0.1", command.number(1), command.text(0));
          return ask(
              client -> {
                client.registerInterpreterProcess(register);
                return "registered";
              });
        case RESOURCE:
          return print(classPathFile(command.text(0)));
        case RUN:
          return run(command.text(0));
        case SET:
          VARIABLES.put(command.text(0), command.text(1));
          return true;
        case SH:
          return shell(command.text(0));
        case SHARE:
          context.getResourcePool().put(command.text(0), command.text(1));
          return true;
        case SHARED:
          Resource resource = context.getResourcePool().get(command.text(0));
          return print(resource == null ? "none" : String.valueOf(resource.get()));
        case SLEEP:
          return pause(command.number(0));
        case STARTUP:
          return print("startup file " + VARIABLES.get(STARTUP_FILE));
        case STREAM:
          return stream(command.number(0), command.number(1));
        case THROW:
          throw new InterpreterException(command.text(0));
        case TICK:
          return tick(command.number(0), Path.of(command.text(1)));
        case TICKET:
          return print(ticket(context.getAuthenticationInfo()));
        case URL:
          context.getIntpEventClient().sendWebUrlInfo(command.text(0));
          return true;
        case USER:
          return print(user(context.getAuthenticationInfo(), command.text(0)));
        case WAIT:
          return waitFor(Path.of(command.text(0)));
        case WRITE:
          OutputUpdateAllEvent output =
              new OutputUpdateAllEvent(
                  command.text(0),
                  command.text(1),
                  List.of(new RemoteInterpreterResultMessage("TEXT", command.text(2))));
          return ask(
              client -> {
                client.updateAllOutput(output);
                return "written";
              });
        default:
          throw new IllegalStateException("unsupported command: " + command);
      }
    }

    /**
     * Sets an angular variable like {@code z.angularBind}.
     *
     * @param noteId null for a variable of all notes
     */
    @SuppressWarnings("unchecked")
    private void bind(String noteId, String name, String value) {
      AngularObjectRegistry registry = context.getAngularObjectRegistry();
      AngularObject<Object> present = registry.get(name, noteId, null);
      if (present == null) {
        registry.add(name, value, noteId, null);
      } else {
        present.set(value);
      }
    }

    /** Returns the angular variable of the paragraph, else of the note, else of all notes. */
    private String bound(String name) {
      AngularObjectRegistry registry = context.getAngularObjectRegistry();
      AngularObject<?> object = registry.get(name, context.getNoteId(), context.getParagraphId());
      object = object == null ? registry.get(name, context.getNoteId(), null) : object;
      object = object == null ? registry.get(name, null, null) : object;
      return object == null ? "none" : String.valueOf(object.get());
    }

    /**
     * Returns a setting that the Zeppelin server has passed to this process. Any code in the
     * process can read it in this way.
     */
    private static String configuration(String name) throws InterpreterException {
      Thread server =
          Thread.getAllStackTraces().keySet().stream()
              .filter(thread -> thread.getClass().getSimpleName().equals("RemoteInterpreterServer"))
              .findFirst()
              .orElseThrow(() -> new InterpreterException("no RemoteInterpreterServer found"));
      try {
        if (Stream.of(server.getClass().getMethods())
            .anyMatch(m -> m.getName().equals("getConf"))) {
          Object settings = server.getClass().getMethod("getConf").invoke(server);
          Class<?> text = String.class;
          return (String)
              settings
                  .getClass()
                  .getMethod("getString", text, text, text)
                  .invoke(settings, "NO_VARIABLE", name, "none");
        }
        // Zeppelin 0.12 and later.
        Object settings = server.getClass().getMethod("getProperties").invoke(server);
        return ((Properties) settings).getProperty(name, "none");
      } catch (ReflectiveOperationException e) {
        throw new InterpreterException(e);
      }
    }

    /** Calls the server. Any code in this process can do the same. */
    private boolean ask(
        PooledRemoteClient.RemoteFunction<String, RemoteInterpreterEventService.Client> call)
        throws InterpreterException, IOException {
      try {
        return print(context.getIntpEventClient().callRemoteFunction(call));
      } catch (RuntimeException e) {
        throw new InterpreterException(String.valueOf(e.getMessage()), e);
      }
    }

    /** Like {@code z.runNote}, but reports each error. */
    private boolean run(String noteId) throws InterpreterException, IOException {
      RunParagraphsEvent run =
          new RunParagraphsEvent(noteId, List.of(), List.of(), context.getParagraphId());
      return ask(
          client -> {
            client.runParagraphs(run);
            return "run";
          });
    }

    private boolean read(String user, String noteId) throws InterpreterException, IOException {
      return ask(
          client ->
              client.getParagraphList(user, noteId).stream()
                  .map(ParagraphInfo::getParagraphText)
                  .collect(Collectors.joining("\n")));
    }

    /** Runs a command whose output fits into a pipe. As in %sh, a cancel sends SIGTERM. */
    private boolean shell(String command) throws IOException, InterruptedException {
      Process shell = new ProcessBuilder("bash", "-c", command).redirectErrorStream(true).start();
      try {
        while (!shell.waitFor(10, TimeUnit.MILLISECONDS)) {
          if (!pause(0)) {
            shell.toHandle().destroy();
          }
        }
        context.out.write(shell.getInputStream().readAllBytes());
      } finally {
        shell.destroy();
      }
      terminated = shell.exitValue() == 128 + 15;
      if (!terminated && shell.exitValue() != 0) {
        throw new IOException("ExitValue: " + shell.exitValue());
      }
      return !terminated;
    }

    private boolean stream(int lines, int millis) throws IOException, InterruptedException {
      for (int i = 1; i <= lines; i++) {
        print("line " + i);
        if (!pause(millis)) {
          return false;
        }
      }
      return true;
    }

    /** Prints so many MB of a progress bar, which Zeppelin's limit of the output does not count. */
    private boolean redraw(int megabytes) throws IOException, InterruptedException {
      String bars = ("\r" + "#".repeat(99)).repeat(1_000);
      for (int i = 0; i < 10L * megabytes; i++) {
        context.out.write(bars);
        context.out.flush();
        if (!pause(0)) {
          return false;
        }
      }
      return true;
    }

    /** Prints numbered lines until the file exists. */
    private boolean tick(int millis, Path file) throws IOException, InterruptedException {
      for (int i = 1; !Files.exists(file); i++) {
        print("line " + i);
        if (!pause(millis)) {
          return false;
        }
      }
      return true;
    }

    private boolean waitFor(Path file) throws InterruptedException {
      while (!Files.exists(file)) {
        if (!pause(10)) {
          return false;
        }
      }
      return true;
    }

    private boolean progress(int steps, int millis) throws InterruptedException {
      for (int i = 1; i <= steps; i++) {
        if (!pause(millis)) {
          return false;
        }
        progress = (int) (100L * i / steps);
      }
      return true;
    }

    private void tell(String key, String value) {
      // Zeppelin uses the ids to find the paragraph. It stores all entries except these four.
      Map<String, String> infos = new HashMap<>();
      infos.put(key, value);
      infos.put("noteId", context.getNoteId());
      infos.put("paraId", context.getParagraphId());
      infos.put("label", key);
      infos.put("tooltip", key);
      context.getIntpEventClient().onParaInfosReceived(infos);
    }

    private boolean print(String line) throws IOException {
      context.out.write(line + "\n");
      context.out.flush();
      return true;
    }

    private boolean pause(int millis) throws InterruptedException {
      return !cancelled.await(millis, TimeUnit.MILLISECONDS);
    }

    private static String classPathFile(String name) throws IOException {
      try (InputStream in = SampleInterpreter.class.getResourceAsStream("/" + name)) {
        if (in == null) {
          throw new IOException("the class path has no " + name);
        }
        return new String(in.readAllBytes(), StandardCharsets.UTF_8);
      }
    }

    private static String user(AuthenticationInfo user, String entity) {
      UserCredentials all = user.getUserCredentials();
      UsernamePassword login = all == null ? null : all.getUsernamePassword(entity);
      return user.getUser() + " has credential " + (login == null ? "none" : login.getUsername());
    }

    private static String ticket(AuthenticationInfo user) {
      return user.getUser() + " has ticket " + user.getTicket();
    }

    private static long pid() {
      return ProcessHandle.current().pid();
    }
  }
}
