// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentMap;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.thrift.InterpreterCompletion;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.exception.CorruptedNoteException;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.user.AuthenticationInfo;

/** Advice for {@code Notebook}, {@code NoteManager} and {@code Paragraph}: notes and their runs. */
final class NotebookHooks {

  private NotebookHooks() {}

  static final class Serialize {
    @Advice.OnMethodEnter
    static Runnable enter(@Advice.This Note note) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.notes().serializes(note);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(
        @Advice.This Note note,
        @Advice.Enter Runnable end,
        @Advice.Return(readOnly = false) String json) {
      if (end != null) {
        try {
          Cluster cluster = ClusterHooks.cluster();
          if (cluster != null && json != null) {
            json = cluster.notes().serialized(note, json);
          }
        } finally {
          end.run();
        }
      }
    }
  }

  /** Zeppelin sets the map only for a clone, to a copy of that of the original. */
  static final class CloneInfo {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(0) Map<String, Object> info) {
      if (ClusterHooks.cluster() != null && info != null) {
        info.remove("clusterReceipts");
      }
    }
  }

  static final class Parse {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(1) String json) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.notes().parses(json);
      }
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) String json,
        @Advice.Return Note note,
        @Advice.Thrown(readOnly = false) Throwable failure)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && failure == null) {
        cluster.notes().parsed(note, json);
        if (noteId == null) {
          cluster.notes().imports(note);
        }
      } else if (failure instanceof CorruptedNoteException
          && cluster != null
          && json != null
          && json.contains(ClusterNotes.PERSONAL_FIELD)) {
        // Zeppelin's message quotes the whole file to the user.
        Exception cause = (Exception) failure.getCause();
        failure = new CorruptedNoteException(noteId, "Fail to parse note json", cause);
      } else if (failure instanceof RuntimeException && cluster != null && noteId != null) {
        // Since 0.12, only wrong syntax counts as damage. An empty file could not be removed.
        failure =
            new CorruptedNoteException(noteId, "Fail to parse note json", (Exception) failure);
      }
    }
  }

  /**
   * Zeppelin makes the editor's text the text of the paragraph, and tells no page. The script would
   * merge it with itself, like the edit of a colleague.
   */
  static final class Complete {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.notes().completesInCopy();
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter boolean skipped,
        @Advice.This Note note,
        @Advice.Argument(0) String paragraphId,
        @Advice.Argument(1) String buffer,
        @Advice.Argument(2) int cursor,
        @Advice.Argument(3) AuthenticationInfo user,
        @Advice.Return(readOnly = false) List<InterpreterCompletion> completions) {
      if (skipped) {
        Paragraph copy = new Paragraph(note.getParagraph(paragraphId));
        copy.setAuthenticationInfo(user);
        copy.setText(buffer);
        completions =
            ClusterHooks.cluster().runs().isSilent(copy)
                ? new ArrayList<>()
                : copy.completion(buffer, cursor);
      }
    }
  }

  /** See {@link ClusterRuns#completes}. */
  static final class CompleteInProcess {
    @Advice.OnMethodEnter
    static Runnable enter(@Advice.This Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.runs().completes(paragraph);
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter Runnable end) {
      if (end != null) {
        end.run();
      }
    }
  }

  /** See {@link BrokenHeader}. */
  static final class Header {
    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(
        @Advice.This Paragraph paragraph,
        @Advice.FieldValue(value = "intpText", readOnly = false) String interpreter,
        @Advice.FieldValue(value = "scriptText", readOnly = false) String code,
        @Advice.FieldValue(value = "localProperties", readOnly = false)
            Map<String, String> properties,
        @Advice.Thrown(readOnly = false) Throwable failure) {
      if ((failure instanceof RuntimeException || failure instanceof StackOverflowError)
          && ClusterHooks.cluster() != null) {
        interpreter = BrokenHeader.interpreterOf(paragraph.getText());
        code = BrokenHeader.NO_CODE;
        properties = new HashMap<>();
        failure = null;
      }
    }
  }

  /** Zeppelin erases the text if the body of an update has none (0.10.0 to 0.12.1). */
  static final class Text {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.This Paragraph paragraph,
        @Advice.Argument(value = 0, readOnly = false) String text) {
      Cluster cluster = ClusterHooks.cluster();
      if (text == null && cluster != null && cluster.rest().updatesParagraph()) {
        text = paragraph.getText();
      }
    }
  }

  static final class Checkpoint {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This Paragraph paragraph,
        @Advice.FieldValue("outputBuffer") List<InterpreterResultMessage> output) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.notes().lacksRoom(paragraph, output);
    }
  }

  static final class RestAnswer {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static String enter(
        @Advice.This Object answer,
        @Advice.FieldValue(value = "body", readOnly = false) Object body) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && (body instanceof Note || body instanceof Paragraph)) {
        body = cluster.runs().answer(body);
      }
      if (cluster != null && body instanceof InterpreterSetting && cluster.rest().hidesSetting()) {
        body = null;
      }
      return cluster != null && body instanceof Note ? cluster.notes().json(null, answer) : null;
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter String json, @Advice.Return(readOnly = false) String result) {
      if (json != null) {
        result = json;
      }
    }
  }

  static final class Ready {
    /** Zeppelin calls this method at the end of its start. */
    @Advice.OnMethodEnter
    static void enter(
        @Advice.This Notebook notebook,
        @Advice.FieldValue("noteManager") NoteManager notes,
        @Advice.FieldValue("notebookRepo") NotebookRepo storage) {
      Startup.complete(notebook, notes, storage);
    }
  }

  /**
   * A run or an edit saves the copy of the note with which it began. If a user has reloaded the
   * note meanwhile, all edits since then would be lost (0.10.0 to 0.12.1).
   */
  static final class ReadAgain {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.Argument(0) String noteId,
        @Advice.Argument(value = 1, readOnly = false) boolean reload) {
      Cluster cluster = ClusterHooks.cluster();
      if (reload && cluster != null && cluster.notes().reloads(noteId)) {
        reload = false;
      }
    }
  }

  /** Zeppelin resets the status of waiting paragraphs, and the user of all paragraphs. */
  static final class Read {
    @Advice.OnMethodEnter
    static Runnable enter(@Advice.This Note note) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.notes().reads(note);
    }

    @Advice.OnMethodExit
    static void exit(@Advice.Enter Runnable after) {
      if (after != null) {
        after.run();
      }
    }
  }

  static final class Variables {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.This Paragraph paragraph,
        @Advice.Argument(value = 0, readOnly = false) String script,
        @Advice.Argument(1) Map<String, ?> forms) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        script = cluster.runs().fillIn(paragraph, script, forms.keySet());
      }
    }
  }

  static final class UserStatus {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.notes().keepsUserStatus(paragraph);
    }
  }

  /** Zeppelin clears a user's copy after its start. A quick job has its result by then. */
  static final class ClearCopy {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.runs().handlesStart();
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter boolean skipped,
        @Advice.This Note note,
        @Advice.Argument(0) String paragraphId,
        @Advice.Argument(1) String user,
        @Advice.Return(readOnly = false) Paragraph copy) {
      Paragraph shared = skipped ? note.getParagraph(paragraphId) : null;
      if (shared != null) {
        copy = shared.getUserParagraph(user);
      }
    }
  }

  static final class Abort {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.runs().aborts(paragraph);
    }
  }

  static final class CancelAll {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(0) String noteId) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.runs().cancelsAll(noteId);
      }
    }
  }

  static final class Request {
    @Advice.OnMethodEnter
    static Closeable enter(
        @Advice.Argument(1) String paragraphId,
        @Advice.Argument(3) String text,
        @Advice.Argument(4) Map<String, Object> values,
        @Advice.Argument(6) String session,
        @Advice.Argument(9) ServiceContext context) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null
          ? null
          : cluster.runs().requests(paragraphId, text, values, session, context.getAutheInfo());
    }

    @Advice.OnMethodExit(onThrowable = Throwable.class)
    static void exit(@Advice.Enter Closeable end) throws IOException {
      if (end != null) {
        end.close();
      }
    }
  }

  static final class Submit {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Cluster enter() {
      return ClusterHooks.cluster();
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Cluster cluster,
        @Advice.This Paragraph paragraph,
        @Advice.Argument(0) String session,
        @Advice.Argument(1) boolean blocking,
        @Advice.Return(readOnly = false) boolean success) {
      if (cluster != null) {
        success = cluster.runs().execute(paragraph, session, blocking);
      }
    }
  }

  static final class JobStatus {
    @Advice.OnMethodEnter
    static void enter(@Advice.Argument(value = 0, readOnly = false) Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        paragraph = (Paragraph) cluster.runs().answer(paragraph);
      }
    }
  }

  /**
   * Zeppelin's copy of a personalised note for one user is never running. It also lacks what all
   * users share besides the paragraphs, and so does an export from a page (0.10.0 to 0.12.1).
   */
  static final class UserNote {
    @Advice.OnMethodExit
    static void exit(
        @Advice.This Note note,
        @Advice.FieldValue("defaultInterpreterGroup") String interpreter,
        @Advice.Return Note own) {
      if (ClusterHooks.cluster() != null) {
        own.setNoteForms(note.getNoteForms());
        own.setNoteParams(note.getNoteParams());
        own.setDefaultInterpreterGroup(interpreter);
        if (note.isRunning()) {
          own.getInfo().put("isRunning", true);
        }
      }
    }
  }

  static final class RunAll {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This Note note,
        @Advice.Argument(0) AuthenticationInfo user,
        @Advice.Argument(1) boolean blocking,
        @Advice.Argument(2) boolean isolated,
        @Advice.Argument(3) Map<String, Object> parameters)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      // Zeppelin refuses a running note itself.
      if (cluster == null || note.isRunning()) {
        return false;
      }
      cluster.runs().runAll(note, user, blocking, isolated, parameters);
      return true;
    }
  }

  /** Zeppelin passes the message to another thread, which calls the method of {@link RunPage}. */
  static final class StartPage {
    @Advice.OnMethodEnter
    static void enter(
        @Advice.Argument(1) ServiceContext context, @Advice.Argument(2) Message message)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster
            .runs()
            .startPage(
                (String) message.get("noteId"), String.valueOf(message.get("paragraphs")), context);
      }
    }
  }

  static final class RunPage {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static Boolean enter(
        @Advice.Argument(2) ServiceContext context,
        @Advice.Argument(3) ServiceCallback<Paragraph> callback)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.runs().runPage(context, callback);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter Boolean result, @Advice.Return(readOnly = false) boolean completed) {
      if (result != null) {
        completed = result;
      }
    }
  }

  static final class RunCalled {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) List<Integer> indices,
        @Advice.Argument(2) List<String> paragraphIds,
        @Advice.Argument(3) String caller)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.runs().runCalled(noteId, indices, paragraphIds, caller);
    }
  }

  static final class Listed {
    @Advice.OnMethodExit
    static void exit(
        @Advice.FieldValue(value = "notesInfo", readOnly = false) Map<String, String> paths) {
      if (ClusterHooks.cluster() != null) {
        paths = new ConcurrentTable<>(paths);
      }
    }
  }

  static final class InFolder {
    @Advice.OnMethodExit
    static void exit(
        @Advice.FieldValue(value = "notes", readOnly = false) Map<Object, Object> notes,
        @Advice.FieldValue(value = "subFolders", readOnly = false) Map<Object, Object> folders) {
      if (ClusterHooks.cluster() != null && !(notes instanceof ConcurrentMap)) {
        notes = new ConcurrentHashMap<>(notes);
        folders = new ConcurrentHashMap<>(folders);
      }
    }
  }

  static final class Save {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.Argument(0) Note note) throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster == null) {
        return false;
      }
      if (cluster.notes().skipsStorage()) {
        return true;
      }
      cluster.notes().requireOwned(note.getId());
      return false;
    }
  }

  static final class Unload {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(@Advice.This Note note) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster != null && cluster.notes().keepsLoaded(note.getId());
    }
  }

  static final class Found {
    @Advice.OnMethodExit
    static void exit(@Advice.This Note note, @Advice.Return Paragraph paragraph) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null && paragraph != null && note.isPersonalizedMode()) {
        cluster.notes().foundPersonalised(note, paragraph);
      }
    }
  }
}
