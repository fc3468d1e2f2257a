// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.access.Right;
import org.apache.zeppelin.clustering.content.VersionCause;
import org.apache.zeppelin.clustering.notes.saves.Change;

/**
 * Finds the note of a call to Zeppelin's REST API and the right that the call needs.
 * docs/reference/operations.md has the full list.
 */
public final class NoteRequests {

  private static final String NOTEBOOK = "notebook";
  private static final Set<String> ABOUT_NO_NOTE =
      Set.of("import", "search", "jobmanager", "capabilities", "getByPath", "");
  private static final String JOBS_SINCE = "notebook/jobmanager/{lastUpdateUnixtime}";
  private static final String LOCAL_PROCESSES = "interpreter/status";
  private static final Set<String> NOTE_SECOND = Set.of("export", "job", "run", "cron");
  private static final Set<String> OWNERS_THIRD = Set.of("permissions", "rename");
  private static final Set<String> READING = Set.of("GET", "HEAD", "OPTIONS");

  private NoteRequests() {}

  /**
   * Returns whether a call may refer to a note.
   *
   * @param path the undecoded path after {@code /api/}
   */
  public static boolean possible(String path) {
    String[] parts = parts(path);
    return restart(parts) || byNotePath(parts) || byPath(parts).isPresent();
  }

  /**
   * Returns the id of the call's note; empty if the call refers to none.
   *
   * @param ids finds the id of a note by its path in the tree
   */
  public static Optional<String> noteId(
      String path, byte[] body, Function<String, Optional<String>> ids) {
    String[] parts = parts(path);
    if (byNotePath(parts)) {
      return inBody(body, "notePath").flatMap(ids);
    }
    return restart(parts) ? inBody(body, "noteId") : byPath(parts);
  }

  /**
   * Returns false for a route that could name a note where {@link #noteId} does not look for it,
   * and for one that would list the processes of only one server.
   *
   * @param route as Zeppelin declares it, such as {@code /notebook/job/{noteId}}
   */
  public static boolean supports(String route) {
    String[] parts = parts(route);
    if (!parts[0].equals(NOTEBOOK)) {
      return !String.join("/", parts).equals(LOCAL_PROCESSES)
          && (!route.contains("{noteId}") || byPath(parts).isPresent());
    }
    return parts.length == 1
        || (parts.length == 2 && ABOUT_NO_NOTE.contains(parts[1]))
        || String.join("/", parts).equals(JOBS_SINCE)
        || byPath(parts).equals(Optional.of("{noteId}"));
  }

  /** Returns the right to the note that a call needs. Zeppelin may check for more rights. */
  public static Right right(String method, String path) {
    String[] parts = parts(path);
    boolean reads = READING.contains(method);
    if (byNotePath(parts)) {
      return Right.READ;
    }
    if (!parts[0].equals(NOTEBOOK)) {
      return reads || parts[1].equals("suggest") ? Right.READ : Right.RUN;
    }
    if (reads) {
      return Right.READ;
    }
    if (NOTE_SECOND.contains(parts[1])) {
      boolean unschedules = parts[1].equals("cron") && method.equals("DELETE");
      return unschedules ? Right.OWN : Right.RUN;
    }
    if (parts.length == 2) {
      // POST copies the note. Other methods remove it.
      return method.equals("POST") ? Right.READ : Right.OWN;
    }
    return OWNERS_THIRD.contains(parts[2]) ? Right.OWN : Right.WRITE;
  }

  /** Returns whether a call about a note leaves the note in memory and in the storage as it is. */
  public static boolean onlyReads(String method, String path) {
    String[] parts = parts(path);
    return parts[0].equals(NOTEBOOK)
        && (READING.contains(method) || byNotePath(parts))
        && parameter(path, "reload").isEmpty();
  }

  /** Returns the id of the revision or version that a call reads, sets or clones. */
  public static Optional<String> version(String method, String path, byte[] body) {
    String[] parts = parts(path);
    if (change(method, path) == Change.NEW_NOTE) {
      return inBody(body, "revisionId");
    }
    boolean names = parts.length == 4 && parts[0].equals(NOTEBOOK) && parts[2].equals("revision");
    return names ? Optional.of(parts[3]) : Optional.empty();
  }

  /** Returns the expression of a call that sets a schedule. */
  public static Optional<String> cron(String method, String path, byte[] body) {
    String[] parts = parts(path);
    boolean sets = method.equals("POST") && parts[0].equals(NOTEBOOK) && parts[1].equals("cron");
    return sets ? inBody(body, "cron") : Optional.empty();
  }

  /** Returns whether the call restarts an interpreter, with or without a note. */
  public static boolean restarts(String path) {
    return restart(parts(path));
  }

  /** Returns whether the call sets the title or the text of a paragraph. */
  public static boolean updatesParagraph(String method, String path) {
    String[] parts = parts(path);
    return method.equals("PUT")
        && parts.length == 4
        && parts[0].equals(NOTEBOOK)
        && parts[2].equals("paragraph");
  }

  /** Returns whether the call exports a note. */
  public static boolean exports(String method, String path) {
    String[] parts = parts(path);
    return method.equals("GET")
        && parts.length == 3
        && parts[0].equals(NOTEBOOK)
        && parts[1].equals("export");
  }

  /** Returns whether a call about a note removes it. */
  public static boolean removes(String method, String path) {
    return method.equals("DELETE") && parts(path).length == 2;
  }

  /** Returns whether the call creates or imports a note. */
  public static boolean addsNote(String method, String path) {
    String call = method + " " + String.join("/", parts(path));
    return call.equals("POST notebook") || call.equals("POST notebook/import");
  }

  /** Returns whether the call runs a whole note, and waits for the end. */
  public static boolean awaitsRun(String method, String path) {
    return method.equals("POST") && isJob(path) && change(method, path) == Change.RESULTS;
  }

  /** Returns whether the call waits for the result of one paragraph, outside a client session. */
  public static boolean awaitsParagraph(String method, String path) {
    return awaitsJob(method, path) && sessionId(path).isEmpty();
  }

  /** Returns whether the call starts one paragraph, and answers with its result. */
  public static boolean awaitsJob(String method, String path) {
    return startsParagraph(method, path) && parts(path)[1].equals("run");
  }

  /** Returns whether the call starts one paragraph. */
  public static boolean startsParagraph(String method, String path) {
    String[] parts = parts(path);
    return method.equals("POST")
        && parts.length == 4
        && parts[0].equals(NOTEBOOK)
        && (parts[1].equals("run") || parts[1].equals("job"));
  }

  /** Returns whether the call stops all paragraphs of a note. */
  public static boolean stopsRun(String method, String path) {
    return method.equals("DELETE") && isJob(path);
  }

  private static boolean isJob(String path) {
    String[] parts = parts(path);
    return parts.length == 3 && parts[0].equals(NOTEBOOK) && parts[1].equals("job");
  }

  /** Returns what a call about a note may change. An unknown call may change the note. */
  public static Change change(String method, String path) {
    String[] parts = parts(path);
    if (READING.contains(method) || byNotePath(parts) || restart(parts)) {
      return Change.NOTHING;
    }
    if (parts[1].equals("run") || parts[1].equals("job")) {
      boolean waits =
          parts[1].equals("run") || parameter(path, "blocking").map(Boolean::valueOf).orElse(false);
      return waits ? Change.RESULTS : Change.RUN;
    }
    if (parts.length == 2) {
      return method.equals("POST") ? Change.NEW_NOTE : Change.TREE;
    }
    switch (parts[2]) {
      case "permissions":
        return Change.NOTHING;
      case "rename":
        return Change.TREE;
      case "revision":
        return method.equals("PUT") ? Change.RESTORE : Change.REVISION;
      default:
        return Change.NOTE;
    }
  }

  /** Returns why the note may need an automatic version before the call. */
  public static Optional<VersionCause> cause(String method, String path) {
    String[] parts = parts(path);
    Change change = change(method, path);
    if (change == Change.NOTE && method.equals("DELETE") && parts[2].equals("paragraph")) {
      return Optional.of(VersionCause.DELETE_PARAGRAPH);
    }
    if (change == Change.NOTE && parts[2].equals("clear")) {
      return Optional.of(VersionCause.CLEAR_OUTPUT);
    }
    // The run of a whole note keeps a version at its end.
    return isJob(path) ? Optional.empty() : change.cause();
  }

  /** A call that names the note by its path in the tree; exists since Zeppelin 0.12. */
  private static boolean byNotePath(String[] parts) {
    return parts.length == 2 && parts[0].equals(NOTEBOOK) && parts[1].equals("getByPath");
  }

  /**
   * Splits a path as Zeppelin's REST API does: decoded, and without matrix parameters (after ";").
   */
  public static String[] parts(String path) {
    int query = path.indexOf('?');
    String[] parts =
        Stream.of((query < 0 ? path : path.substring(0, query)).split("/"))
            .map(part -> Escapes.decode(part.split(";", 2)[0]))
            .filter(part -> !part.isEmpty())
            .toArray(String[]::new);
    return parts.length == 0 ? new String[] {""} : parts;
  }

  /**
   * Returns the client session in which a call runs a paragraph. Zeppelin uses its id as that of an
   * interpreter group.
   */
  public static Optional<String> sessionId(String path) {
    return parameter(path, "sessionId").filter(id -> !id.isEmpty());
  }

  /** Returns the first value of a query parameter. */
  public static Optional<String> parameter(String path, String name) {
    int query = path.indexOf('?');
    return query < 0
        ? Optional.empty()
        : Stream.of(path.substring(query + 1).split("&"))
            .map(parameter -> parameter.replace('+', ' ').split("=", 2))
            .filter(parameter -> Escapes.decode(parameter[0]).equals(name))
            .map(parameter -> parameter.length == 1 ? "" : Escapes.decode(parameter[1]))
            .findFirst();
  }

  private static Optional<String> byPath(String[] parts) {
    if (parts[0].equals(NOTEBOOK) && parts.length > 1) {
      if (NOTE_SECOND.contains(parts[1])) {
        return parts.length > 2 ? Optional.of(parts[2]) : Optional.empty();
      }
      return ABOUT_NO_NOTE.contains(parts[1]) ? Optional.empty() : Optional.of(parts[1]);
    }
    boolean helium =
        parts.length > 2
            && parts[0].equals("helium")
            && (parts[1].equals("suggest") || parts[1].equals("load"));
    return helium ? Optional.of(parts[2]) : Optional.empty();
  }

  /** A call that restarts an interpreter for one note. */
  static boolean restart(String[] parts) {
    return parts.length == 4
        && parts[0].equals("interpreter")
        && parts[1].equals("setting")
        && parts[2].equals("restart");
  }

  private static Optional<String> inBody(byte[] body, String field) {
    String text = new String(body, StandardCharsets.UTF_8);
    if (!JsonDepth.sane(text)) {
      return Optional.empty();
    }
    try {
      JsonObject object = new Gson().fromJson(text, JsonObject.class);
      JsonElement value = object == null ? null : object.get(field);
      return value != null && value.isJsonPrimitive() && !value.getAsString().isEmpty()
          ? Optional.of(value.getAsString())
          : Optional.empty();
    } catch (JsonParseException | NumberFormatException e) {
      return Optional.empty();
    }
  }
}
