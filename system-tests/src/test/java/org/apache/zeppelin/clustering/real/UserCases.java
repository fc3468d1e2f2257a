// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.apache.zeppelin.clustering.real.UsersIT.as;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;

/** Users get other names, by the command and by edits of Zeppelin's files. */
public class UserCases {
  private static final String EDITED = "edited outside";
  private static final String CRON = "0 0 0 1 1 ? 2099";

  @ClassRule public static final SharedServers SHARED = UsersIT.SHARED;

  private static RealCluster ann;

  @BeforeClass
  public static void up() throws Exception {
    ann = as("ann");
  }

  private static String rename(String user, int status, String... arguments) throws Exception {
    List<String> all = new ArrayList<>(List.of("rename-user"));
    all.addAll(List.of(arguments));
    return UsersIT.command(user, status, all.toArray(new String[0]));
  }

  static void assertHas(String text, String... parts) {
    for (String part : parts) {
      assertTrue(part + " is not in " + text, text.contains(part));
    }
  }

  /** Returns a private note with a schedule, in which the user has used a credential. */
  private static String work(RealCluster user, int server, String name) throws Exception {
    user.put(server, "/credential", Map.of("entity", "db", "username", name, "password", "pw"));
    String note = user.note(server, name);
    assertHas(user.runIn(server, note, "%sample credential db").success(), name);
    user.post(server, "/notebook/cron/" + note, Map.of("cron", CRON));
    return note;
  }

  /** Runs the note with {@code z.runNote}, and returns it afterwards. */
  private static String call(RealCluster user, String note) throws Exception {
    user.put(1, "/notebook/" + note + "/clear", null);
    user.run(1, "%sample run " + note).success();
    return user.awaitBody(1, "/notebook/" + note, "\"results\"");
  }

  @Test
  public void aNewNameGetsAllThatTheOldOneHad() throws Exception {
    RealCluster old = as("cat");
    List<String> notes = List.of(work(old, 1, "cat-one"), work(old, 2, "cat-two"));
    old.post(1, "/cluster/tokens", Map.of("name", "script", "days", 1));
    ann.post(1, "/cluster/homes", Map.of("name", "cat", "machine", ann.id(1)));
    String name = "Cat.New@corp";

    rename("bob", 4, "cat", "bob");
    assertHas(rename("ann", 5, "Cat", name), "cat");
    assertHas(rename("ann", 5, "cat", "guest"), "role", "--force");
    assertHas(rename("ann", 0, "cat", name, "--dry-run"), "2 notes", "Nothing was changed");
    assertHas(old.raw(1, "/notebook/" + notes.get(0)), "cat-one");
    assertHas(rename("ann", 5, "cat", name), "--same-person");
    assertHas(rename("ann", 0, "cat", name, "--same-person"), "2 notes", "2 schedules", "1 home");

    assertEquals(302, old.call(1, "GET", "/notebook", null).statusCode());
    assertFalse(ann.raw(1, "/cluster/tokens").contains("script"));
    assertHas(ann.raw(1, "/cluster/homes"), name);
    RealCluster renamed = as(name);
    RealCluster successor = as("cat");
    assertFalse(successor.raw(1, "/credential").contains("cat-two"));
    for (String note : notes) {
      assertEquals(403, successor.call(1, "GET", "/notebook/" + note, null).statusCode());
      assertHas(
          call(renamed, note),
          "\"user\":\"" + name,
          "\"cronExecutingUser\":\"" + name,
          "\"data\":\"cat-two");
    }
    for (String note : notes) {
      assertHas(ann.delete(1, "/cluster/logins/" + name).toString(), note);
    }
  }

  @Test
  public void aColleagueGetsTheNotesButNotTheCredentials() throws Exception {
    String note = work(as("dan"), 1, "dan-secret");
    RealCluster eve = as("eve");
    String odd = "CORP\\Dan O'Neil";
    eve.permit(1, eve.note(1, "for-odd"), List.of("eve", odd));

    assertHas(rename("ann", 0, "dan", "eve"), "credentials of eve", note, "stay with dan");
    String seen = call(eve, note);
    assertHas(seen, "\"cronExecutingUser\":\"eve\"");
    assertFalse(seen, seen.contains("\"data\":\"dan-secret"));
    assertFalse(eve.raw(1, "/credential").contains("dan-secret"));
    assertHas(rename("ann", 0, "dan", "eve"), "0 notes");
    assertHas(rename("ann", 0, odd, "CORP\\Dan Neil"), "1 note");
    assertHas(rename("ann", 0, "dan", "fay", "--hand-over"), "stay with dan");
  }

  @Test
  public void aHandOverListsTheScheduleOfANoteInTheTrash() throws Exception {
    RealCluster ned = as("ned");
    String note = ned.note(1, "trashed");
    ned.post(1, "/notebook/cron/" + note, Map.of("cron", CRON));
    try (Browser browser = Browser.open(ned, 1, note)) {
      browser.say("MOVE_NOTE_TO_TRASH", Map.of("id", note));
      ned.awaitText("the list", () -> ned.notePaths(2), "~Trash");
    }

    assertHas(rename("ann", 0, "ned", "max", "--hand-over"), "Schedules: 1 schedule", note);

    assertHas(as("max").raw(1, "/notebook/" + note), "\"cronExecutingUser\":\"max\"");
  }

  @Test
  public void outsideEditsAreKeptAndReported() throws Exception {
    Path conf = SHARED.dir().resolve("n2/conf");
    Path permissions = conf.resolve("notebook-authorization.json");
    String note = ann.note(1, "edited");
    ann.put(1, "/credential", Map.of("entity", "e", "username", "u", "password", "before"));
    ann.awaitText("the file", () -> Files.readString(permissions), note);
    ann.awaitText("the file", () -> Files.readString(conf.resolve("credentials.json")), "before");
    ann.post(2, "/helium/order/visualization", List.of());
    ann.script("kill", "2");
    Files.writeString(permissions, Files.readString(permissions).replace("\"ann\"", "\"anna\""));
    ann.script("start", "2");
    ann.awaitOnline(UsersIT.SERVERS);
    assertEquals(List.of(true), kept(1, "anna"));
    assertHas(ann.findings(1), "rename-user");

    for (String name : List.of("credentials.json", "interpreter.json", "helium.json")) {
      Path file = conf.resolve(name);
      Files.writeString(file, Files.readString(file).replaceFirst("\\{", "{\"x\":\"my-secret\","));
    }
    ann.put(2, "/credential", Map.of("entity", "e", "username", "u", "password", "after"));
    ann.changeProperty(2, "md", "edited", "yes");
    ann.post(2, "/helium/order/visualization", List.of());
    assertEquals(List.of(false, true, true, true), kept(4, "my-secret"));
    assertFalse((ann.findings(1) + ann.log(2)).contains("my-secret"));
  }

  /** Waits until health names so many copies. Returns for each whether it has the text. */
  private static List<Boolean> kept(int number, String text) throws Exception {
    List<Boolean> found = new ArrayList<>();
    for (String copy : ann.await(EDITED, 15, 200, UserCases::copies, all -> all.size() >= number)) {
      Path file = Path.of(copy);
      assertEquals("rw-------", PosixFilePermissions.toString(Files.getPosixFilePermissions(file)));
      found.add(Files.readString(file).contains(text));
    }
    return found;
  }

  private static List<String> copies() throws IOException, InterruptedException {
    Matcher copy = Pattern.compile(EDITED + ".*?kept as (\\S+)\\. ").matcher(ann.findings(1));
    return copy.results().map(each -> each.group(1)).collect(Collectors.toList());
  }
}
