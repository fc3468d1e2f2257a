// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessUsers;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.thrift.AppOutputAppendEvent;
import org.apache.zeppelin.interpreter.thrift.AppOutputUpdateEvent;
import org.apache.zeppelin.interpreter.thrift.AppStatusUpdateEvent;
import org.apache.zeppelin.interpreter.thrift.OutputAppendEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateEvent;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.apache.zeppelin.interpreter.thrift.WebUrlInfo;
import org.junit.Before;
import org.junit.Test;

/**
 * Process {@code bobs} runs paragraph b of note bob for user bob. Process {@code anns} runs
 * paragraph a of note ann for user ann; only ann may run that note. Process {@code new} is being
 * launched.
 */
public class EventRulesTest {

  private static final EventCaller BOBS = EventCaller.certainly("bobs");
  private static final EventCaller ANNS = EventCaller.certainly("anns");
  private static final EventCaller NEW = EventCaller.certainly("new");

  private static final Map<String, String> USER_OF_GROUP =
      Map.of("bobs", "bob", "bobs-other", "bob", "anns", "ann");

  private final Launches launches = new Launches();
  private final ProcessRuns runs = mock(ProcessRuns.class);
  private final ProcessUsers users = mock(ProcessUsers.class);
  private final EventRules rules =
      new EventRules(
          launches,
          runs,
          (user, note) -> note.equals(user) || note.equals("everybody's"),
          user -> Optional.of("no directory").filter(any -> user.equals("bob")),
          users);

  @Before
  public void threeProcesses() {
    ManagedInterpreterGroup launched = mock(ManagedInterpreterGroup.class);
    when(launched.getId()).thenReturn("new");
    launches.begin(launched, Set.of(), false);
    for (String user : List.of("bob", "ann")) {
      when(runs.ran(user + "s", user, user.substring(0, 1))).thenReturn(true);
      when(runs.ran(user + "s", user, "")).thenReturn(true);
    }
    USER_OF_GROUP.forEach(
        (group, user) -> {
          when(runs.usersOf(group)).thenReturn(Set.of(user));
          when(runs.userOf(group, user.substring(0, 1))).thenReturn(Optional.of(user));
          when(users.mayUse(user, group)).thenReturn(true);
          when(users.mayUse(user, "shared")).thenReturn(true);
        });
  }

  private boolean allows(EventCaller caller, String method, Object... arguments) {
    return rules.refusal(caller, method, arguments, EventAddress.of(method, arguments)).isEmpty();
  }

  /**
   * Returns arguments for each method of the event service. They concern the user's own process.
   */
  private static Map<String, Object[]> calls(String user) {
    String group = user + "s";
    String paragraph = user.substring(0, 1);
    String json = "{\"noteId\":\"" + user + "\",\"paraId\":\"" + paragraph + "\"}";
    String angular = "{\"name\":\"x\",\"noteId\":\"" + user + "\"}";
    String resource = "{\"resourcePoolId\":\"" + group + "\",\"name\":\"x\"}";
    Map<String, Object[]> calls = new LinkedHashMap<>();
    calls.put("appendOutput", of(new OutputAppendEvent(user, paragraph, 0, "", null)));
    calls.put("updateOutput", of(new OutputUpdateEvent(user, paragraph, 0, "TEXT", "", null)));
    calls.put("updateAllOutput", of(new OutputUpdateAllEvent(user, paragraph, List.of())));
    calls.put("appendAppOutput", of(new AppOutputAppendEvent(user, paragraph, "app", 0, "")));
    calls.put(
        "updateAppOutput", of(new AppOutputUpdateEvent(user, paragraph, "app", 0, "TEXT", "")));
    calls.put("updateAppStatus", of(new AppStatusUpdateEvent(user, paragraph, "app", "")));
    calls.put("checkpointOutput", of(user, paragraph));
    calls.put("updateParagraphConfig", of(user, paragraph, Map.of()));
    calls.put("sendParagraphInfo", of(group, json));
    calls.put("addAngularObject", of(group, angular));
    calls.put("updateAngularObject", of(group, angular));
    calls.put("removeAngularObject", of(group, user, null, "x"));
    calls.put("runParagraphs", of(new RunParagraphsEvent(user, List.of(), List.of(), paragraph)));
    calls.put("getParagraphList", of(user, "any"));
    calls.put("sendWebUrl", of(new WebUrlInfo(group, "http://host/")));
    calls.put("unRegisterInterpreterProcess", of(group));
    calls.put("getAllResources", of(group));
    calls.put("getResource", of(resource));
    calls.put("invokeMethod", of(group, "{\"resourceId\":" + resource + "}"));
    return calls;
  }

  private static Object[] of(Object... arguments) {
    return arguments;
  }

  @Test
  public void processMayMakeCallsOnlyForItself() {
    calls("bob")
        .forEach(
            (method, arguments) -> {
              assertTrue(method, allows(BOBS, method, arguments));
              assertFalse("ann: " + method, allows(ANNS, method, arguments));
              assertFalse("new: " + method, allows(NEW, method, arguments));
              assertFalse("stranger: " + method, allows(EventCaller.STRANGER, method, arguments));
            });
    calls("ann")
        .forEach((method, arguments) -> assertFalse(method, allows(BOBS, method, arguments)));
  }

  @Test
  public void uncertainCallerMayMakeCallsForEachPossibleProcess() {
    EventCaller either = EventCaller.possibly(Set.of("bobs", "anns"));
    calls("ann")
        .forEach((method, arguments) -> assertTrue(method, allows(either, method, arguments)));
  }

  @Test
  public void everyMethodOfTheServiceHasARule() {
    Set<String> service =
        Arrays.stream(RemoteInterpreterEventService.Iface.class.getMethods())
            .map(Method::getName)
            .collect(Collectors.toCollection(TreeSet::new));
    Set<String> decided = new TreeSet<>(calls("bob").keySet());
    decided.addAll(Set.of("registerInterpreterProcess", "getAllLibraryMetadatas", "getLibrary"));
    assertEquals(decided, service);
    assertFalse(allows(BOBS, "aMethodOfALaterRelease"));
  }

  @Test
  public void onlyAProcessThatIsBeingLaunchedMayRegister() {
    String method = "registerInterpreterProcess";
    assertTrue(allows(NEW, method, new RegisterInfo("host", 1, "new")));
    assertFalse(allows(BOBS, method, new RegisterInfo("host", 1, "new")));
    assertFalse(allows(EventCaller.STRANGER, method, new RegisterInfo("host", 1, "new")));
    assertFalse("already registered", allows(BOBS, method, new RegisterInfo("host", 1, "bobs")));
    launches.all().forEach(launches::end);
    assertFalse("the launch has ended", allows(NEW, method, new RegisterInfo("host", 1, "new")));
    assertTrue(
        "Zeppelin ignores this registration",
        allows(EventCaller.STRANGER, method, new RegisterInfo("host", 1, "md-existing_process")));
  }

  @Test
  public void paragraphRunsOtherNotesWithTheRightsOfItsUser() {
    assertTrue(allows(BOBS, "runParagraphs", run("everybody's", "b")));
    assertFalse(allows(BOBS, "runParagraphs", run("ann", "b")));
    assertFalse("paragraph of anns", allows(BOBS, "runParagraphs", run("everybody's", "a")));
    assertFalse("no paragraph", allows(BOBS, "runParagraphs", run("everybody's", null)));
  }

  @Test
  public void unknownRolesDoNotReadAsAMissingRight() {
    assertEquals(
        Optional.of("no directory"),
        rules.refusal(BOBS, "runParagraphs", of(run("ann", "b")), Optional.empty()));
    assertEquals(
        Optional.of("user ann may not run note bob"),
        rules.refusal(
            EventCaller.certainly("anns"), "runParagraphs", of(run("bob", "a")), Optional.empty()));
  }

  private static RunParagraphsEvent run(String note, String paragraph) {
    return new RunParagraphsEvent(note, List.of(), List.of(), paragraph);
  }

  @Test
  public void angularObjectsOfTheGroupNeedNoNote() {
    assertTrue(allows(BOBS, "addAngularObject", "bobs", "{\"name\":\"x\"}"));
    assertFalse(allows(BOBS, "addAngularObject", "anns", "{\"name\":\"x\"}"));
  }

  @Test
  public void angularObjectsOfANoteNeedTheRightToRunIt() {
    assertTrue(
        allows(BOBS, "updateAngularObject", "bobs", "{\"name\":\"x\",\"noteId\":\"everybody's\"}"));
    assertFalse(allows(BOBS, "updateAngularObject", "bobs", "{\"name\":\"x\",\"noteId\":\"ann\"}"));
  }

  @Test
  public void valuesAreReadOnlyFromProcessesThatTheUserMayUse() {
    assertTrue(allows(BOBS, "getResource", "{\"resourcePoolId\":\"bobs-other\",\"name\":\"x\"}"));
    assertFalse(allows(BOBS, "getResource", "{\"name\":\"x\"}"));
    assertTrue(rules.shares(BOBS, "bobs-other"));
    assertTrue(rules.shares(BOBS, "shared"));
    assertFalse("process new has no user", rules.shares(NEW, "shared"));
    assertFalse(rules.shares(BOBS, "anns"));
  }

  @Test
  public void libraryNamesThatContainAPathAreRejected() {
    assertTrue(allows(EventCaller.STRANGER, "getAllLibraryMetadatas", "md"));
    assertTrue(allows(EventCaller.STRANGER, "getLibrary", "md", "a..b.jar"));
    for (String path : List.of("..", "../../conf/shiro.ini", "..\\conf", "/etc/passwd")) {
      assertFalse(path, allows(BOBS, "getLibrary", "md", path));
      assertFalse(path, allows(BOBS, "getLibrary", path, "a.jar"));
      assertFalse(path, allows(BOBS, "getAllLibraryMetadatas", path));
    }
  }
}
