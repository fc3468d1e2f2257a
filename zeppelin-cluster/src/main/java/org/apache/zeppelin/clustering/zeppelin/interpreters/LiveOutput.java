// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.cache.CacheBuilder;
import com.google.gson.Gson;
import com.google.gson.reflect.TypeToken;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.RunRegistry;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.MetadataListener;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.RowChange;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.apache.zeppelin.clustering.zeppelin.browsers.BrowserMessage;
import org.apache.zeppelin.clustering.zeppelin.browsers.PersonalPages;
import org.apache.zeppelin.clustering.zeppelin.release.EventFields;
import org.apache.zeppelin.clustering.zeppelin.release.OutputListeners;
import org.apache.zeppelin.clustering.zeppelin.release.PersonalOutput;
import org.apache.zeppelin.clustering.zeppelin.release.SharedParagraphs;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcessListener;
import org.apache.zeppelin.interpreter.thrift.OutputAppendEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateEvent;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shows the output of the paragraphs that this server runs, without gaps.
 *
 * <p>A process drops the events that no server accepts, but keeps its output. When this server
 * continues a run, or the process gets another manager, the process is asked to send the whole
 * output again. A browser that opens the note gets it from this server's copy.
 *
 * <p>This class replaces Zeppelin's buffer of appended text. An update overtakes the lines in that
 * buffer, which would then appear twice. Thread-safe.
 *
 * <p>In a personalised note, each user's output is a stream of its own, with the address of a
 * {@link PersonalOutput} in place of the paragraph's id. Events without a user are dropped there.
 */
@TouchesZeppelin("show the output of running paragraphs without gaps")
public final class LiveOutput implements MetadataListener {

  private static final Logger LOGGER = LoggerFactory.getLogger(LiveOutput.class);

  /** Pause between two messages with appended text, as in Zeppelin. */
  private static final long BATCH_MILLIS = 100;

  private static final int REMEMBERED_TAKEOVERS = 10_000;

  private final RunRegistry registry;
  private final Request request;
  private final Supplier<RemoteInterpreterProcessListener> listener;
  private final Predicate<String> owns;
  private final Predicate<String> personalised;
  private final boolean enabled;
  private final Executor threads = DaemonThreads.cached("cluster-output");
  private final Executor nextBatch =
      CompletableFuture.delayedExecutor(BATCH_MILLIS, TimeUnit.MILLISECONDS, threads);

  /** By the ids of note and paragraph, which an event may lack. */
  private final Map<List<String>, Stream> streams = new ConcurrentHashMap<>();

  private final ThreadLocal<Stream> ofThread = new ThreadLocal<>();

  /**
   * Note, paragraph and previous manager of each run whose process got another manager. A paused
   * server forwards the one event of the paragraph that it has received when it resumes.
   */
  private final Map<List<String>, Boolean> overtaken =
      CacheBuilder.newBuilder()
          .maximumSize(REMEMBERED_TAKEOVERS)
          .<List<String>, Boolean>build()
          .asMap();

  /** Asks a process for the output of a running paragraph. */
  public interface Request {
    /** Returns when the event with the whole output has been handled, or has failed. */
    void resend(RunningProcess process, String noteId, String paragraphId) throws IOException;
  }

  /**
   * @param listener shows output in browsers
   * @param owns whether this server owns a note; may wait for the renewal of its lease
   * @param personalised whether this server has a note in personalised mode
   * @param enabled false if Zeppelin is set to send browsers no output during a run
   */
  public LiveOutput(
      RunRegistry registry,
      Request request,
      Supplier<RemoteInterpreterProcessListener> listener,
      Predicate<String> owns,
      Predicate<String> personalised,
      boolean enabled) {
    this.personalised = personalised;
    this.registry = registry;
    this.request = request;
    this.listener = listener;
    this.owns = owns;
    this.enabled = enabled;
  }

  /**
   * Begins the run of the calling thread. Call it before events are directed to this server.
   *
   * @param continued true if another server has begun the run
   */
  void begin(Paragraph paragraph, RunningProcess process, String user, boolean continued) {
    if (!enabled) {
      return;
    }
    String address =
        paragraph.getNote().isPersonalizedMode()
            ? PersonalOutput.address(paragraph.getId(), user)
            : paragraph.getId();
    Stream stream = new Stream(paragraph.getNote().getId(), address, user);
    stream.paragraph = paragraph;
    stream.process = process;
    overtaken.remove(stream.through(process.manager()));
    if (continued) {
      stream.output.hold();
    }
    ofThread.set(stream);
    Optional.ofNullable(streams.put(stream.key(), stream)).ifPresent(last -> last.output.end());
    if (continued) {
      stream.requestWhole();
    }
  }

  /** Shows the output of the calling thread's run again, after a notice has replaced it. */
  void showAgain() {
    Optional.ofNullable(ofThread.get()).ifPresent(Stream::requestWhole);
  }

  /** Ends the run of the calling thread, if it has one. */
  void end() {
    Stream stream = ofThread.get();
    ofThread.remove();
    if (stream != null) {
      stream.output.end();
      streams.remove(stream.key(), stream);
    }
  }

  private static boolean isOfApplication(Object event) {
    return EventFields.text(event, "appId").isPresent();
  }

  /**
   * Handles an event of a process that was accepted.
   *
   * @param receiver the server that received the event from the process
   * @return false if Zeppelin must handle the event
   */
  public boolean handle(Object event, String receiver) {
    if (event instanceof OutputAppendEvent && !isOfApplication(event)) {
      OutputAppendEvent append = (OutputAppendEvent) event;
      if (isUnaddressed(append.getNoteId(), append.getParagraphId())
          || isLate(append.getNoteId(), append.getParagraphId(), receiver)) {
        return true;
      }
      Stream stream =
          streams.computeIfAbsent(
              Arrays.asList(append.getNoteId(), append.getParagraphId()),
              key -> new Stream(key.get(0), key.get(1), null));
      stream.from(receiver).append(append.getIndex(), append.getData());
      stream.sendSoon();
      return true;
    }
    if (event instanceof OutputUpdateEvent && !isOfApplication(event)) {
      OutputUpdateEvent update = (OutputUpdateEvent) event;
      if (isUnaddressed(update.getNoteId(), update.getParagraphId())
          || isLate(update.getNoteId(), update.getParagraphId(), receiver)) {
        return true;
      }
      Stream stream = streams.get(Arrays.asList(update.getNoteId(), update.getParagraphId()));
      if (stream != null) {
        stream.from(receiver).update(update.getIndex(), update.getType(), update.getData());
      } else if (PersonalOutput.userOf(update.getParagraphId()) != null) {
        new Stream(update.getNoteId(), update.getParagraphId(), null)
            .update(update.getIndex(), update.getType(), update.getData());
        return true;
      }
      return stream != null;
    }
    if (event instanceof OutputUpdateAllEvent) {
      OutputUpdateAllEvent all = (OutputUpdateAllEvent) event;
      if (isUnaddressed(all.getNoteId(), all.getParagraphId())
          || isLate(all.getNoteId(), all.getParagraphId(), receiver)) {
        return true;
      }
      Stream stream = streams.get(Arrays.asList(all.getNoteId(), all.getParagraphId()));
      if (stream != null) {
        stream.output.replace(
            stream.route(receiver),
            all.getMsg().stream()
                .map(message -> Map.entry(message.getType(), message.getData()))
                .collect(Collectors.toList()));
      }
      // Zeppelin itself sends only empty lists. Others answer a request, and can arrive after the
      // end of the run. Zeppelin would then delete the paragraph's result.
      return stream != null
          || !all.getMsg().isEmpty()
          || PersonalOutput.userOf(all.getParagraphId()) != null;
    }
    return false;
  }

  /** True for output in a personalised note that can be that of any user. */
  private boolean isUnaddressed(String noteId, String address) {
    if (noteId == null || PersonalOutput.userOf(address) != null) {
      return false;
    }
    Stream stream = streams.get(Arrays.asList(noteId, address));
    return (stream != null && stream.isRun())
        ? stream.paragraph.getNote().isPersonalizedMode()
        : personalised.test(noteId);
  }

  /**
   * Handles a link of a paragraph, such as that to a Spark job. In a personalised note, it goes to
   * the one user who runs the paragraph in this process. Otherwise it is dropped there.
   *
   * @return false if Zeppelin must handle the event
   */
  public boolean handleInfo(String group, String noteId, String paragraphId, String json) {
    if (!isUnaddressed(noteId, paragraphId)) {
      return false;
    }
    List<Stream> runs =
        streams.values().stream()
            .filter(each -> each.isRun() && each.viewer != null && each.noteId.equals(noteId))
            .filter(each -> each.paragraphId.equals(paragraphId))
            .filter(each -> each.process.interpreterGroupId().equals(group))
            .collect(Collectors.toList());
    if (runs.size() == 1) {
      runs.get(0).link(json);
    }
    return true;
  }

  /** A late event would repeat a line, or delete the output or the result. */
  private boolean isLate(String noteId, String paragraphId, String receiver) {
    if (overtaken.remove(Arrays.asList(noteId, paragraphId, receiver)) == null) {
      return false;
    }
    // The event is new if one Kubernetes service stands for all servers.
    Optional.ofNullable(streams.get(Arrays.asList(noteId, paragraphId)))
        .filter(Stream::isRun)
        .ifPresent(Stream::requestWhole);
    return true;
  }

  /** Detects a new manager, also for a paragraph that prints nothing more. */
  @Override
  public void changed(RowChange change) {
    Optional<Row<ProcessEntry>> before = change.before(Schema.PROCESSES);
    Optional<Row<ProcessEntry>> after = change.after(Schema.PROCESSES);
    if (!isRunning(before) || !isRunning(after)) {
      return;
    }
    RunningProcess now = RunningProcess.of(after.get());
    if (before.get().value().isSilent() && !after.get().value().isSilent()) {
      streams.values().stream()
          .filter(stream -> stream.isRun() && stream.process.ref().equals(now.ref()))
          .forEach(Stream::requestWhole);
    }
    if (now.managerSession().equals(RunningProcess.of(before.get()).managerSession())) {
      return;
    }
    for (Stream stream : streams.values()) {
      // This server can apply the change after it has begun a run with the new manager.
      if (stream.isRun()
          && stream.process.ref().equals(now.ref())
          && !stream.process.managerSession().equals(now.managerSession())) {
        overtaken.put(stream.through(stream.process.manager()), true);
        overtaken.remove(stream.through(now.manager()));
        stream.process = now;
        stream.requestWhole();
      }
    }
  }

  private static boolean isRunning(Optional<Row<ProcessEntry>> entry) {
    return entry.filter(e -> e.value().getState() == ProcessState.RUNNING).isPresent();
  }

  /** Call this when a browser has received a note, which has no output of running paragraphs. */
  public void opened(NotebookSocket socket) {
    if (!(listener.get() instanceof NotebookServer)) {
      return;
    }
    // Only a user who may read the note is subscribed to it.
    String noteId =
        ((NotebookServer) listener.get()).getConnectionManager().getAssociatedNoteId(socket);
    for (Stream stream : streams.values()) {
      if (stream.isRun()
          && stream.noteId.equals(noteId)
          && (stream.viewer == null || stream.viewer.equals(socket.getUser()))) {
        stream.output.showTo(
            (index, type, text) ->
                send(socket, BrowserMessage.output(noteId, stream.paragraphId, index, type, text)));
      }
    }
  }

  private static void send(NotebookSocket socket, String message) {
    try {
      socket.send(message);
    } catch (IOException | RuntimeException e) {
      LOGGER.debug("Browser disconnected browser={}", socket, e);
    }
  }

  /** The output of one paragraph on its way to the browsers. */
  private final class Stream implements ParagraphOutput.Pages {
    private final String noteId;
    private final String paragraphId;
    private final String address;
    private final ParagraphOutput output;

    /** The only user who may see the output; null unless the note is personalised. */
    private final String viewer;

    /** The user of the run; null for output that arrives outside of a run that has begun here. */
    private final String user;

    private volatile RunningProcess process;
    private volatile Paragraph paragraph;

    /** Calls of {@link #sendSoon} and {@link #requestWhole} that no thread has completed yet. */
    private final AtomicInteger appends = new AtomicInteger();

    private final AtomicInteger requests = new AtomicInteger();

    private Stream(String noteId, String address, String user) {
      this.noteId = noteId;
      this.address = address;
      this.paragraphId = PersonalOutput.paragraphOf(address);
      this.viewer = PersonalOutput.userOf(address);
      this.user = user;
      this.output = new ParagraphOutput(this, user != null);
    }

    private boolean isRun() {
      return user != null;
    }

    private List<String> key() {
      return Arrays.asList(noteId, address);
    }

    private List<String> through(String server) {
      return Arrays.asList(noteId, address, server);
    }

    /** Includes the manager, because a server can manage the process again later. */
    private String route(String receiver) {
      return isRun() ? receiver + " " + process.managerSession() : receiver;
    }

    private ParagraphOutput from(String receiver) {
      if (output.arrivesThrough(route(receiver))) {
        requestWhole();
      }
      return output;
    }

    private void sendSoon() {
      if (appends.getAndIncrement() == 0) {
        threads.execute(this::sendBatch);
      }
    }

    private void sendBatch() {
      int seen = appends.get();
      if (output.send() || appends.addAndGet(-seen) > 0) {
        nextBatch.execute(this::sendBatch);
      } else if (!isRun()) {
        streams.remove(key(), this);
      }
    }

    private void requestWhole() {
      if (requests.getAndIncrement() == 0) {
        threads.execute(this::request);
      }
    }

    private void request() {
      int seen;
      do {
        seen = requests.get();
        output.hold();
        requestOnce();
        if (requests.get() == seen) {
          output.release();
        }
      } while (requests.addAndGet(-seen) > 0);
    }

    private void requestOnce() {
      try {
        // A previous owner must not direct the events back to itself.
        if (streams.get(key()) == this && owns.test(noteId)) {
          // Returns when the present manager receives the events, and forwards them to this server.
          registry.started(process, noteId, paragraphId, user);
          registry.ended();
          request.resend(process, noteId, address);
        }
      } catch (IOException | RuntimeException e) {
        LOGGER.warn(
            "Output incomplete until the run ends paragraph={} note={} process={}: {}",
            paragraphId,
            noteId,
            process,
            e.toString());
      }
    }

    @Override
    public void update(int index, String type, String text) {
      if (viewer != null) {
        showViewer(part(Message.OP.PARAGRAPH_UPDATE_OUTPUT, index, text).put("type", type));
        return;
      }
      show(
          to ->
              OutputListeners.update(
                  to, noteId, paragraphId, index, InterpreterResult.Type.valueOf(type), text));
    }

    @Override
    public void append(int index, String text) {
      if (viewer != null) {
        showViewer(part(Message.OP.PARAGRAPH_APPEND_OUTPUT, index, text));
        return;
      }
      show(to -> OutputListeners.append(to, noteId, paragraphId, index, text));
    }

    @Override
    public void clear() {
      show(to -> OutputListeners.clear(to, noteId, paragraphId, viewer));
    }

    private Message part(Message.OP op, int index, String text) {
      return new Message(op)
          .put("noteId", noteId)
          .put("paragraphId", paragraphId)
          .put("index", index)
          .put("data", text);
    }

    private void link(String json) {
      Map<String, String> fields =
          new Gson().fromJson(json, new TypeToken<Map<String, String>>() {}.getType());
      String label = fields.remove("label");
      String tooltip = fields.remove("tooltip");
      fields.keySet().removeAll(Set.of("noteId", "paraId"));
      InterpreterSetting setting =
          ((ManagedInterpreterGroup) paragraph.getInterpreter().getInterpreterGroup())
              .getInterpreterSetting();
      Paragraph own =
          SharedParagraphs.is(paragraph) ? paragraph.getUserParagraph(viewer) : paragraph;
      own.updateRuntimeInfos(label, tooltip, fields, setting.getGroup(), setting.getId());
      showViewer(
          new Message(Message.OP.PARAS_INFO)
              .put("id", paragraphId)
              .put("infos", own.getRuntimeInfos()));
    }

    private void showViewer(Message message) {
      if (enabled) {
        show(to -> PersonalPages.send((NotebookServer) to, noteId, viewer, message));
      }
    }

    private void show(Consumer<RemoteInterpreterProcessListener> call) {
      try {
        call.accept(listener.get());
      } catch (RuntimeException e) {
        // For example, a user has removed the paragraph.
        LOGGER.warn("Output not shown paragraph={} note={}: {}", paragraphId, noteId, e.toString());
      }
    }
  }
}
