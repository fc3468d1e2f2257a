// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos;

import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.http.HttpClient;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Users with logins of their own ({@code --organizers}) who create, edit, run, rename, move, trash,
 * restore and remove private notes and their folders, each time through a random server. All names
 * and texts are secrets. Meanwhile eve, who has no rights, lists, searches and reads.
 *
 * <p>A change is acknowledged when REST answers, or when the list on the user's page shows it. A
 * change without an acknowledgement can take effect at any time, or never, but not in part. Its
 * user leaves that folder alone and begins another one.
 */
final class TreeClients {

  static final String PASSWORD = "summer";

  private static final String KEPT = "acknowledged changes of the tree are kept";
  private static final String GONE = "a removed note cannot be read";
  private static final String BLIND = "organizers: pages that did not show the present list";
  private static final String TRASH = "/~Trash";
  private static final Pattern BUSY = Pattern.compile("(?i)being moved|busy");
  private static final Pattern ERROR = Pattern.compile("\"op\":\\s*\"(ERROR|AUTH)_INFO\"");
  private static final Pattern LIST = Pattern.compile("\"op\":\\s*\"NOTES_INFO\"");
  private static final Pattern EDIT = Pattern.compile(" edit ([0-9]+)");
  private static final long PAUSE_MILLIS = 4_000;
  private static final long STRANGER_PAUSE_MILLIS = 500;
  private static final long WATCH_MILLIS = 100;
  private static final int CALL_SECONDS = 30;
  private static final int HEAD_CHARS = 100;
  private static final int LEAST_NOTES = 2;
  private static final int MOST_NOTES = 8;

  /** Longer than the session timeout and an election together. */
  private static final long FAILOVER_NANOS = TimeUnit.SECONDS.toNanos(10);

  /** Keeps the secrets apart from those of {@link PrivateNotes}. */
  private static final int FIRST_NUMBER = 100;

  private enum Action {
    CREATE_NOTE,
    EDIT,
    RUN,
    RENAME_NOTE,
    MOVE_NOTE,
    TRASH_NOTE,
    RESTORE_NOTE,
    REMOVE_NOTE,
    RENAME_FOLDER,
    TRASH_FOLDER,
    RESTORE_FOLDER,
    REMOVE_FOLDER
  }

  private final TestServers servers;
  private final Findings findings;
  private final HttpClient http = HttpClient.newHttpClient();
  private final List<User> users = new ArrayList<>();
  private final List<String> ids = new CopyOnWriteArrayList<>();
  private final Queue<Attempt> attempts = new ConcurrentLinkedQueue<>();

  /** When a server was last seen to be unavailable. */
  private volatile long lastAway = System.nanoTime() - FAILOVER_NANOS;

  /** Null if she has to log in. */
  private Api eve;

  TreeClients(TestServers servers, Findings findings) {
    this.servers = servers;
    this.findings = findings;
  }

  static String login(int user) {
    return "user" + user;
  }

  void start(Work work, List<Api> organizers, long seed) {
    for (Api api : organizers) {
      int number = users.size() + 1;
      User user = new User(api, FIRST_NUMBER + number, new Random(seed * 97 + 7_919L * number));
      users.add(user);
      work.repeat("tree-" + number, PAUSE_MILLIS, user::step);
    }
    Random random = new Random(seed * 101);
    work.repeat("absences-1", WATCH_MILLIS, this::watchServers);
    work.repeat("stranger-1", STRANGER_PAUSE_MILLIS, () -> pry(random));
  }

  private void watchServers() {
    if (!servers.away().isEmpty()) {
      lastAway = System.nanoTime();
    }
  }

  /** Chooses a server that no fault affects at the moment, as a load balancer would. */
  private int server(Random random) {
    List<Integer> present = new ArrayList<>(servers.all());
    present.removeAll(servers.away());
    return present.isEmpty() ? 1 : any(present, random);
  }

  private static <T> T any(List<T> all, Random random) {
    return all.get(random.nextInt(all.size()));
  }

  private static String search(String words) {
    return "/notebook/search?q=" + words;
  }

  /** The lists that pages get are checked by {@link Intruder}. */
  private void pry(Random random) throws IOException, InterruptedException {
    if (ids.isEmpty()) {
      return;
    }
    if (eve == null) {
      eve = Api.login(servers, server(random), PrivateNote.INTRUDER, Intruder.PASSWORD);
    }
    String newest = ids.get(ids.size() - 1);
    String path =
        any(
            List.of(
                "/notebook",
                search(PrivateNote.BAIT + "*"),
                "/notebook/" + newest,
                "/notebook/" + any(ids, random)),
            random);
    // Also servers that are just starting.
    int server = 1 + random.nextInt(servers.count());
    Api.Answer answer = eve.get(server, path);
    findings.count("lists, searches and reads of the stranger, status " + answer.status);
    if (answer.status == 302 || answer.status == 401) {
      eve = null;
    }
    PrivateNote.secretIn(answer.text)
        .ifPresent(
            secret ->
                findings.violation(
                    Intruder.PROMISE, secret + " was in " + path + " of server " + server));
  }

  /** A note of a user. */
  private static final class Note {
    private final String id;

    /** In its name and text, and in no other note. */
    private final String word;

    private String paragraph;
    private int acknowledgedEdit = -1;

    Note(String id, String word) {
      this.id = id;
      this.word = word;
    }
  }

  /** A top-level folder of a user. */
  private static final class Folder {
    private String path;

    /** All notes that it has had, by id. */
    private final Map<String, Note> notes = new TreeMap<>();

    /** The path of each note that was not removed, by id. */
    private Map<String, String> paths = new TreeMap<>();

    /** The paths if the last change has taken effect; null if all changes were acknowledged. */
    private Map<String, String> possible;

    Folder(String path) {
      this.path = path;
    }
  }

  /** One action and its outcome. */
  private final class Attempt {
    private final String what;
    private final Action action;
    private final long begin = System.nanoTime();
    private long end;
    private boolean done;
    private boolean serverLost;
    private boolean nearFault;
    private String answer = "";

    Attempt(String user, Action action, int server) {
      this.what =
          String.format(
              "%s of %s at server %d after %.1f s",
              action, user, server, findings.millis() / 1_000.0);
      this.action = action;
    }

    boolean end(boolean acknowledged, boolean lost, String text) {
      end = System.nanoTime();
      done = acknowledged;
      serverLost = lost;
      nearFault = !servers.away().isEmpty() || begin - lastAway < FAILOVER_NANOS;
      attempts.add(this);
      findings.count("organizers: " + action + (done ? " acknowledged" : " not acknowledged"));
      if (!done) {
        answer = String.format("%.300s", text.replaceAll("\\s+", " "));
        findings.say(what + " was not acknowledged: " + answer);
        if (BUSY.matcher(answer).find()) {
          findings.violation("nothing is refused because the tree is busy", what + ": " + answer);
        }
      }
      return done;
    }

    void judge(Disturbances faults) {
      // A run can wait for a process, and RunClients judges its failures.
      if (action == Action.RUN || serverLost || faults.stalled(begin - FAILOVER_NANOS, end)) {
        return;
      }
      long millis = TimeUnit.NANOSECONDS.toMillis(end - begin);
      findings.most(
          "organizers: longest action " + (nearFault ? "near" : "without") + " a fault, ms",
          millis);
      if (end - begin > FAILOVER_NANOS) {
        findings.violation(
            "no change waits longer than a failover", what + " took " + millis + " ms " + answer);
      } else if (!done && !nearFault) {
        findings.violation("a change fails only because of a fault", what + ": " + answer);
      }
    }
  }

  /** A user's page. Of its messages, it keeps only the last list and the last error. */
  private final class Page {
    private final int server;
    private final Browser browser;
    private String list;
    private String error;

    Page(Api api, int server) throws IOException {
      this.server = server;
      this.browser = Browser.listen(http, api, server, this::hear);
    }

    private synchronized void hear(String message) {
      String head = message.substring(0, Math.min(HEAD_CHARS, message.length()));
      if (LIST.matcher(head).find()) {
        list = message;
      } else if (ERROR.matcher(head).find()) {
        error = message;
      }
      notifyAll();
    }

    /** Sends the operation and waits for a list that fits. Returns what went wrong, or null. */
    String ask(String op, JsonObject data, Predicate<String> fits) throws InterruptedException {
      synchronized (this) {
        list = null;
        error = null;
      }
      browser.say(op, data);
      long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(CALL_SECONDS);
      synchronized (this) {
        while (list == null || !fits.test(list)) {
          list = null;
          if (error != null) {
            return error;
          }
          if (browser.broken() || end - System.nanoTime() < 0) {
            return browser.broken() ? "the connection broke" : "no list has shown the result";
          }
          wait(200);
        }
      }
      return null;
    }
  }

  private final class User {
    private final Api api;
    private final int number;
    private final Random random;
    private final List<Folder> folders = new ArrayList<>();
    private final List<Note> justRemoved = new ArrayList<>();
    private Folder folder;
    private Page page;
    private int count;

    User(Api api, int number, Random random) {
      this.api = api;
      this.number = number;
      this.random = random;
    }

    private String secret() {
      return PrivateNote.BAIT + number + "x" + ++count;
    }

    void step() throws InterruptedException {
      if (page != null) {
        page.browser.say("PING", new JsonObject());
      }
      for (Note note : justRemoved) {
        checkGone(note, server(random));
      }
      justRemoved.clear();
      if (folder == null || folder.possible != null) {
        folder = new Folder("/" + secret());
        folders.add(folder);
      }
      if (folder.paths.size() < LEAST_NOTES) {
        create();
        return;
      }
      Note note = folder.notes.get(any(List.copyOf(folder.paths.keySet()), random));
      String path = folder.paths.get(note.id);
      // Restoring follows trashing at once, so it lends its turns to creating and editing.
      switch (any(List.of(Action.values()), random)) {
        case CREATE_NOTE:
        case RESTORE_NOTE:
          if (folder.paths.size() < MOST_NOTES) {
            create();
          }
          break;
        case RUN:
          if (edit(note)) {
            rest(Action.RUN, "POST", "/run/" + note.id + "/" + note.paragraph, null);
          }
          break;
        case RENAME_NOTE:
          rename(Action.RENAME_NOTE, note, path.substring(0, path.lastIndexOf('/')));
          break;
        case MOVE_NOTE:
          rename(Action.MOVE_NOTE, note, folder.path + "/" + secret());
          break;
        case TRASH_NOTE:
          if (move(Action.TRASH_NOTE, "MOVE_NOTE_TO_TRASH", note.id, path, TRASH + path)) {
            move(Action.RESTORE_NOTE, "RESTORE_NOTE", note.id, TRASH + path, path);
          }
          break;
        case REMOVE_NOTE:
          Map<String, String> left = moved(path, null);
          settle(rest(Action.REMOVE_NOTE, "DELETE", "/" + note.id, null).ok(), left);
          break;
        case RENAME_FOLDER:
          moveFolder(Action.RENAME_FOLDER, "FOLDER_RENAME", "/" + secret());
          break;
        case TRASH_FOLDER:
          String home = folder.path;
          if (moveFolder(Action.TRASH_FOLDER, "MOVE_FOLDER_TO_TRASH", TRASH + home)) {
            moveFolder(Action.RESTORE_FOLDER, "RESTORE_FOLDER", home);
          }
          break;
        case REMOVE_FOLDER:
          if (moveFolder(Action.TRASH_FOLDER, "MOVE_FOLDER_TO_TRASH", TRASH + folder.path)
              && moveFolder(Action.REMOVE_FOLDER, "REMOVE_FOLDER", null)) {
            folder = null;
          }
          break;
        default:
          edit(note);
      }
    }

    private void create() throws InterruptedException {
      String word = secret();
      String path = folder.path + "/" + word;
      Api.Answer answer =
          rest(Action.CREATE_NOTE, "POST", "", Map.of("name", path, "notePath", path));
      if (settle(answer.ok(), folder.paths)) {
        Note note = new Note(answer.body().getAsString(), word);
        ids.add(note.id);
        folder.notes.put(note.id, note);
        folder.paths.put(note.id, path);
        edit(note);
      }
    }

    private boolean edit(Note note) throws InterruptedException {
      int edit = ++count;
      Object body = Map.of("title", "", "text", "%sample echo " + note.word + " edit " + edit);
      String path = "/" + note.id + "/paragraph";
      Api.Answer answer =
          note.paragraph == null
              ? rest(Action.EDIT, "POST", path, body)
              : rest(Action.EDIT, "PUT", path + "/" + note.paragraph, body);
      if (answer.ok()) {
        note.paragraph = note.paragraph == null ? answer.body().getAsString() : note.paragraph;
        note.acknowledgedEdit = edit;
      }
      return settle(answer.ok(), folder.paths);
    }

    private void rename(Action action, Note note, String parent) throws InterruptedException {
      String to = parent + "/" + note.word + "-" + ++count;
      Map<String, String> after = moved(folder.paths.get(note.id), to);
      settle(rest(action, "PUT", "/" + note.id + "/rename", Map.of("name", to)).ok(), after);
    }

    private Api.Answer rest(Action action, String method, String path, Object body)
        throws InterruptedException {
      int server = server(random);
      long pid = servers.pid(server);
      Attempt attempt = new Attempt(api.user(), action, server);
      Api.Answer answer = api.call(server, method, "/notebook" + path, body, CALL_SECONDS);
      attempt.end(answer.ok(), servers.pid(server) != pid, answer.toString());
      return answer;
    }

    private boolean moveFolder(Action action, String op, String to) throws InterruptedException {
      boolean done = move(action, op, folder.path.substring(1), folder.path, to);
      folder.path = done ? to : folder.path;
      return done;
    }

    /**
     * Changes a note or folder on a page.
     *
     * @param to null to remove it
     */
    private boolean move(Action action, String op, String id, String from, String to)
        throws InterruptedException {
      int server = server(random);
      // A list from before the last change could otherwise count as the result of this one.
      if (!openAt(server)
          || page.ask("LIST_NOTES", new JsonObject(), list -> shows(list, folder.paths)) != null) {
        findings.count(BLIND);
        // The folder may be in the trash.
        return settle(false, folder.paths);
      }
      JsonObject data = new JsonObject();
      data.addProperty("id", id);
      data.addProperty("name", to);
      Map<String, String> after = moved(from, to);
      Attempt attempt = new Attempt(api.user(), action, server);
      String failure = page.ask(op, data, list -> shows(list, after));
      return settle(attempt.end(failure == null, page.browser.broken(), failure), after);
    }

    private boolean openAt(int server) {
      if (page != null && page.server == server && !page.browser.broken()) {
        return true;
      }
      if (page != null) {
        page.browser.close();
        page = null;
      }
      try {
        page = new Page(api, server);
        return true;
      } catch (IOException e) {
        return false;
      }
    }

    /** Searches the text, because parsing each list would take more time than the servers do. */
    private boolean shows(String list, Map<String, String> paths) {
      return paths.values().stream().allMatch(path -> list.contains('"' + path + '"'))
          && folder.paths.keySet().stream()
              .allMatch(id -> paths.containsKey(id) || !list.contains('"' + id + '"'));
    }

    /** Returns the paths after the move of a note or folder; after its removal if to is null. */
    private Map<String, String> moved(String from, String to) {
      Map<String, String> after = new TreeMap<>();
      folder.paths.forEach(
          (id, path) -> {
            if (!(path + "/").startsWith(from + "/")) {
              after.put(id, path);
            } else if (to != null) {
              after.put(id, to + path.substring(from.length()));
            }
          });
      return after;
    }

    private boolean settle(boolean acknowledged, Map<String, String> after) {
      if (!acknowledged) {
        folder.possible = after;
        return false;
      }
      folder.paths.keySet().stream()
          .filter(id -> !after.containsKey(id))
          .forEach(id -> justRemoved.add(folder.notes.get(id)));
      folder.paths = after;
      return true;
    }

    private void checkGone(Note note, int server) throws InterruptedException {
      findings.count("organizers: checks of removed notes");
      if (api.get(server, "/notebook/" + note.id).ok()) {
        findings.violation(GONE, "server " + server + " returns " + note.id);
      }
      if (finds(note, server)) {
        findings.violation(GONE, "the search of server " + server + " finds " + note.id);
      }
    }

    private boolean finds(Note note, int server) throws InterruptedException {
      Api.Answer answer = api.get(server, search(note.word));
      return answer.ok() && answer.text.contains(note.id);
    }

    private Map<String, String> list(int server) throws InterruptedException {
      List<JsonObject> notes = api.list(server, "/notebook");
      if (notes == null) {
        return null;
      }
      Map<String, String> paths = new HashMap<>();
      notes.forEach(
          note -> paths.put(note.get("id").getAsString(), note.get("path").getAsString()));
      return paths;
    }

    void check() throws InterruptedException {
      List<Map<String, String>> lists = new ArrayList<>();
      boolean same =
          Health.await(
              CALL_SECONDS,
              () -> {
                lists.clear();
                for (int server : servers.all()) {
                  lists.add(list(server));
                }
                return !lists.contains(null) && lists.stream().allMatch(lists.get(0)::equals);
              });
      if (!same) {
        findings.violation("all servers list the same", api.user() + ": " + difference(lists));
      }
      for (Folder each : lists.get(0) == null ? List.<Folder>of() : folders) {
        Map<String, String> listed = new TreeMap<>();
        each.notes.keySet().stream()
            .filter(lists.get(0)::containsKey)
            .forEach(id -> listed.put(id, lists.get(0).get(id)));
        if (!listed.equals(each.paths) && !listed.equals(each.possible)) {
          String other = each.possible == null ? "" : " or " + each.possible;
          findings.violation(KEPT, api.user() + " has " + listed + ", not " + each.paths + other);
        }
        for (Note note : each.notes.values()) {
          if (listed.containsKey(note.id)) {
            checkText(note, server(random));
          } else {
            for (int server : servers.all()) {
              checkGone(note, server);
            }
          }
        }
      }
    }

    private void checkText(Note note, int server) throws InterruptedException {
      Api.Answer answer = api.get(server, "/notebook/" + note.id);
      findings.count("organizers: notes compared");
      String where = "note " + note.id + " on server " + server;
      if (!answer.ok()) {
        findings.violation("all notes exist", where + ": " + answer);
        return;
      }
      Matcher edit = EDIT.matcher(NoteFiles.texts(answer.body().getAsJsonObject()).toString());
      int found = edit.find() ? Integer.parseInt(edit.group(1)) : -1;
      if (found < note.acknowledgedEdit) {
        findings.violation(
            "acknowledged edits are kept",
            where + " has edit " + found + ", not " + note.acknowledgedEdit);
      }
      // Shows that the search for removed notes could have found them.
      findings.count("organizers: notes that their search finds", finds(note, server) ? 1 : 0);
    }
  }

  private static String difference(List<Map<String, String>> lists) {
    if (lists.contains(null)) {
      return "server " + (lists.indexOf(null) + 1) + " returns no list";
    }
    List<Map<String, String>> special = new ArrayList<>();
    for (Map<String, String> list : lists) {
      Map<String, String> own = new TreeMap<>(list);
      own.entrySet().removeIf(note -> lists.stream().allMatch(l -> l.entrySet().contains(note)));
      special.add(own);
    }
    return String.format("the servers differ in %.1000s", special);
  }

  /** To be called after the faults, when the users have stopped and all servers are online. */
  void check(Disturbances faults) throws InterruptedException {
    attempts.forEach(attempt -> attempt.judge(faults));
    long done = attempts.stream().filter(attempt -> attempt.done).count();
    long blind = findings.figure(BLIND);
    if (!users.isEmpty() && done <= attempts.size() - done + blind) {
      findings.violation(
          "most changes are acknowledged", done + " of " + (attempts.size() + blind) + " were");
    }
    for (User user : users) {
      user.check();
    }
  }
}
