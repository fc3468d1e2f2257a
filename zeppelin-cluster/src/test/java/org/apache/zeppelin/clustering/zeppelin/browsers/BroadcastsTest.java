// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Iterables;
import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.apache.zeppelin.clustering.reconcile.ManualReconciler;
import org.apache.zeppelin.clustering.threads.Action;
import org.apache.zeppelin.clustering.zeppelin.release.NoteAnswers;
import org.apache.zeppelin.clustering.zeppelin.release.NoteBytes;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.common.Message.OP;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResult.Code;
import org.apache.zeppelin.interpreter.InterpreterResult.Type;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookSocket;
import org.junit.Test;

/** Compares what pages receive with the broadcasts of Zeppelin's own {@link ConnectionManager}. */
public class BroadcastsTest {

  private static final String NOTE = "n";

  private final Note note = new Note();
  private final List<Page> pages = new ArrayList<>();
  private final Connections connections = new Connections();
  private final ManualReconciler background = new ManualReconciler();
  private final Broadcasts broadcasts =
      new Broadcasts(page -> ((Page) page).remote, this::together, background.reconciler);
  private boolean together;

  private void together(Runnable sending) {
    together = true;
    sending.run();
    together = false;
  }

  /** Serializes as the hook does, while {@link #hooked}. */
  private static final class Connections extends ConnectionManager {
    private boolean hooked;
    private int serialized;

    Connections() {
      super(null);
    }

    @Override
    protected String serializeMessage(Message message) {
      serialized++;
      return hooked ? NoteAnswers.json(field("gson"), message) : super.serializeMessage(message);
    }

    Object field(String name) {
      try {
        Field field = ConnectionManager.class.getDeclaredField(name);
        field.setAccessible(true);
        return field.get(this);
      } catch (ReflectiveOperationException e) {
        throw new AssertionError(e);
      }
    }
  }

  private final class Page extends NotebookSocket {
    private final boolean remote;
    private final List<String> received = new ArrayList<>();
    private Action<IOException> onSend = () -> {};

    Page(boolean remote) {
      super(null, "", null);
      this.remote = remote;
      pages.add(this);
    }

    @Override
    public synchronized void send(String text) throws IOException {
      onSend.run();
      assertTrue(!connections.hooked || together == remote);
      // A websocket carries UTF-8, which has no halves of surrogate pairs.
      received.add(new String(text.getBytes(UTF_8), UTF_8));
    }

    @Override
    public String toString() {
      return "page " + pages.indexOf(this);
    }
  }

  private Page open(boolean remote) {
    Page page = new Page(remote);
    connections.addNoteConnection(NOTE, page);
    return page;
  }

  /** Returns what each page receives from the action. */
  private List<List<String>> received(boolean hooked, Runnable sending) {
    pages.forEach(page -> page.received.clear());
    connections.serialized = 0;
    connections.hooked = hooked;
    sending.run();
    connections.hooked = false;
    List<List<String>> all = new ArrayList<>();
    pages.forEach(page -> all.add(List.copyOf(page.received)));
    return all;
  }

  @Test
  @SuppressWarnings("unchecked") // The type of Zeppelin's field.
  public void pagesGetTheMessagesOfZeppelinAfterRandomChanges() throws IOException {
    Random random = new Random(1);
    ((Collection<NotebookSocket>) connections.field("watcherSockets")).add(new Page(false));
    for (int i = 0; i < 6; i++) {
      open(i % 2 == 0);
    }
    for (int step = 0; step < 400; step++) {
      Page moving = pages.get(1 + random.nextInt(pages.size() - 1));
      connections.addNoteConnection(random.nextInt(3) == 0 ? "other" : NOTE, moving);
      Message message = change(random, step);
      if (random.nextBoolean()) {
        NoteBytes.of(note, UTF_8);
      }
      Page except = random.nextBoolean() ? null : pages.get(random.nextInt(pages.size()));
      Runnable ofZeppelin =
          except == null
              ? () -> connections.broadcast(NOTE, message)
              : () -> connections.broadcastExcept(NOTE, message, except);
      assertEquals(
          "step " + step,
          received(false, ofZeppelin),
          received(true, () -> broadcasts.send(connections, NOTE, message, except)));
      assertTrue("one for the watcher, one for all pages", connections.serialized <= 2);
    }
  }

  /** Changes the shared paragraph or a user's copy, and returns a message about some of them. */
  private Message change(Random random, int step) {
    List<Paragraph> all = note.getParagraphs();
    if (all.size() < 4) {
      all.add(new Paragraph("p" + step, note, null));
    }
    Paragraph shared = all.get(random.nextInt(all.size()));
    String user = "user" + random.nextInt(2);
    Paragraph changed = random.nextBoolean() ? shared : shared.getUserParagraph(user);
    String text = text(random);
    List<Runnable> changes =
        List.of(
            () -> changed.setTitle(text),
            () -> changed.setResult(new InterpreterResult(Code.SUCCESS, Type.TABLE, text)),
            () -> changed.getConfig().put("list", Arrays.asList(text, null, text)),
            () -> changed.settings.textbox("form", text),
            () -> note.getInfo().put("copy", changed.getTitle()),
            () -> all.remove(shared));
    changes.get(random.nextInt(changes.size())).run();
    List<Message> messages =
        List.of(
            new Message(OP.NOTE).put("note", note),
            new Message(OP.NOTE).put("note", note.getUserNote(user)),
            new Message(OP.PARAGRAPH).withMsgId("m" + step).put("paragraph", shared),
            new Message(OP.PARAGRAPH).put("paragraph", shared.getUserParagraph(user)));
    return messages.get(random.nextInt(messages.size()));
  }

  /** Also has halves of surrogate pairs, and characters that span two pieces. */
  private static String text(Random random) {
    String letters = "ab<=\"\\\t\n€😀";
    StringBuilder text = new StringBuilder();
    random
        .ints(random.nextInt(random.nextBoolean() ? 1_500 : 6_000), 0, letters.length())
        .forEach(index -> text.append(letters.charAt(index)));
    return text.toString();
  }

  @Test
  public void aBroadcastThatIsOvertakenDoesNotUndoTheLaterChange() {
    Page first = open(false);
    Page last = open(false);
    Runnable broadcast =
        () -> broadcasts.send(connections, NOTE, new Message(OP.NOTE).put("note", note), null);
    for (boolean personalised : List.of(false, true)) {
      note.setPersonalizedMode(personalised);
      String later = "later, personalised: " + personalised;
      first.onSend =
          () -> {
            first.onSend = () -> {};
            note.setInfo(Map.of("state", later));
            broadcast.run();
          };
      received(true, broadcast);
      assertTrue(later, Iterables.getLast(last.received).contains(later));
    }
  }

  @Test
  public void aBrokenConnectionKeepsTheMessageFromNoOtherPage() {
    List<Page> broken = List.of(open(true), open(false));
    List<Page> others = List.of(open(true), open(false));
    for (Page page : broken) {
      page.onSend =
          () -> {
            throw new IOException("closed on purpose");
          };
    }
    received(true, () -> broadcasts.send(connections, NOTE, new Message(OP.PING), null));
    others.forEach(page -> assertFalse(page.received.isEmpty()));
  }
}
