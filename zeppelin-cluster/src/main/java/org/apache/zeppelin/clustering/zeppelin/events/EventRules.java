// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.events;

import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.Function;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessRuns;
import org.apache.zeppelin.clustering.interpreters.applications.LaunchMark;
import org.apache.zeppelin.clustering.zeppelin.interpreters.Launches;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ProcessUsers;
import org.apache.zeppelin.interpreter.remote.InvokeResourceMethodEventMessage;
import org.apache.zeppelin.interpreter.thrift.RegisterInfo;
import org.apache.zeppelin.interpreter.thrift.RunParagraphsEvent;
import org.apache.zeppelin.interpreter.thrift.WebUrlInfo;
import org.apache.zeppelin.resource.ResourceId;

/**
 * Decides whether an interpreter process may make a call to the event server. A process may send
 * events for its own group and for paragraphs that run in it. It has the rights of the users who
 * run them. Methods that are not listed are refused.
 */
@TouchesZeppelin("decide what a process may tell and ask")
final class EventRules {

  private final Launches launches;
  private final ProcessRuns runs;
  private final BiPredicate<String, String> mayRun;
  private final Function<String, Optional<String>> unknownRoles;
  private final ProcessUsers users;

  /**
   * @param mayRun tests whether the permissions of a note let a user run it; the user comes first
   * @param unknownRoles says why the roles of a user are unknown; empty if they are known
   */
  EventRules(
      Launches launches,
      ProcessRuns runs,
      BiPredicate<String, String> mayRun,
      Function<String, Optional<String>> unknownRoles,
      ProcessUsers users) {
    this.unknownRoles = unknownRoles;
    this.launches = launches;
    this.runs = runs;
    this.mayRun = mayRun;
    this.users = users;
  }

  /**
   * Returns the reason for a refusal, as a clause for a message; empty when the call is accepted.
   *
   * @param address the paragraph to which the call refers
   */
  Optional<String> refusal(
      EventCaller caller, String method, Object[] arguments, Optional<EventAddress> address) {
    switch (method) {
      case "registerInterpreterProcess":
        return registration(caller, (RegisterInfo) arguments[0]);
      case "sendWebUrl":
        return group(caller, ((WebUrlInfo) arguments[0]).getInterpreterGroupId());
      case "unRegisterInterpreterProcess":
      case "getAllResources":
        return group(caller, (String) arguments[0]);
      case "appendOutput":
      case "updateOutput":
      case "updateAllOutput":
      case "checkpointOutput":
      case "updateParagraphConfig":
        return paragraph(caller, address, false);
      case "appendAppOutput":
      case "updateAppOutput":
      case "updateAppStatus":
        // An application shows the result of a paragraph. That paragraph may have run before the
        // process started.
        return paragraph(caller, address, true);
      case "sendParagraphInfo":
        return group(caller, (String) arguments[0]).or(() -> paragraph(caller, address, false));
      case "addAngularObject":
      case "updateAngularObject":
      case "removeAngularObject":
        return group(caller, (String) arguments[0]).or(() -> angularScope(caller, address));
      case "runParagraphs":
        return run(caller, (RunParagraphsEvent) arguments[0]);
      case "getParagraphList":
        return user(caller, (String) arguments[0]);
      case "getResource":
        return resource(caller, ResourceId.fromJson((String) arguments[0]));
      case "invokeMethod":
        return group(caller, (String) arguments[0])
            .or(
                () ->
                    resource(
                        caller,
                        InvokeResourceMethodEventMessage.fromJson((String) arguments[1])
                            .resourceId));
      case "getAllLibraryMetadatas":
        return library((String) arguments[0]);
      case "getLibrary":
        return library((String) arguments[0], (String) arguments[1]);
      default:
        return Optional.of("this release of zeppelin-cluster does not support the method");
    }
  }

  /**
   * True when the caller may read values of another process. One of the caller's users must be able
   * to run paragraphs in that process.
   */
  boolean shares(EventCaller caller, String interpreterGroupId) {
    return caller.mayBe(interpreterGroupId)
        || caller.groups().stream()
            .flatMap(own -> usersOf(own).stream())
            .distinct()
            .anyMatch(user -> users.mayUse(user, interpreterGroupId));
  }

  /** The users for whom the group's process runs paragraphs. */
  private Set<String> usersOf(String interpreterGroupId) {
    Set<String> all = new HashSet<>(runs.usersOf(interpreterGroupId));
    // After a takeover, this server has no list of users who ran paragraphs in the process before.
    users.firstUserOf(interpreterGroupId).ifPresent(all::add);
    return all;
  }

  private Optional<String> registration(EventCaller caller, RegisterInfo info) {
    String name = info.getInterpreterGroupId();
    String group = LaunchMark.groupOf(name);
    boolean launching = launches.of(name).isPresent();
    if (isExisting(group) && !launching) {
      // Zeppelin ignores this registration, but the process would end if it were refused.
      return Optional.empty();
    }
    return when(!launching, "no process of group " + name + " is being started here")
        .or(() -> group(caller, group));
  }

  private static boolean isExisting(String group) {
    return group != null && group.endsWith("-existing_process");
  }

  private static Optional<String> group(EventCaller caller, String group) {
    return when(!caller.mayBe(group), "the caller is not the process of group " + group);
  }

  private Optional<String> paragraph(
      EventCaller caller, Optional<EventAddress> address, boolean anyOfTheNote) {
    boolean ran =
        address
            .filter(a -> anyOfTheNote || !a.paragraphId().isEmpty())
            .filter(a -> ran(caller, a.noteId(), anyOfTheNote ? "" : a.paragraphId()))
            .isPresent();
    return when(
        !ran,
        address
            .map(
                a ->
                    "paragraph "
                        + a.paragraphId()
                        + " of note "
                        + a.noteId()
                        + " does not run in the process of the caller")
            .orElse("the call names no note"));
  }

  private boolean ran(EventCaller caller, String noteId, String paragraphId) {
    return caller.groups().stream().anyMatch(group -> runs.ran(group, noteId, paragraphId));
  }

  /**
   * An angular object without a note belongs to the whole group. Watchers also change objects when
   * no paragraph runs, and after another server has taken the process over.
   */
  private Optional<String> angularScope(EventCaller caller, Optional<EventAddress> address) {
    return address
        .filter(a -> !ran(caller, a.noteId(), ""))
        .filter(
            a ->
                caller.groups().stream()
                    .flatMap(group -> usersOf(group).stream())
                    .noneMatch(user -> mayRun.test(user, a.noteId())))
        .map(a -> "no user of the caller's process may run note " + a.noteId());
  }

  private Optional<String> run(EventCaller caller, RunParagraphsEvent event) {
    String current = event.getCurParagraphId();
    String note = event.getNoteId();
    if (current == null || note == null) {
      return Optional.of("the call does not name the paragraph that makes it");
    }
    if (note.contains("/")) {
      return Optional.of(note + " is a path. Give the id of the note, which ends its URL");
    }
    if (ran(caller, note, current)) {
      return Optional.empty();
    }
    Optional<String> user = userOf(caller, current);
    if (user.isEmpty()) {
      return Optional.of("paragraph " + current + " does not run in the process of the caller");
    }
    return when(!mayRun.test(user.get(), note), "user " + user.get() + " may not run note " + note)
        .map(refusal -> unknownRoles.apply(user.get()).orElse(refusal));
  }

  /** The user for whom the caller runs the paragraph. */
  Optional<String> userOf(EventCaller caller, String paragraphId) {
    return caller.groups().stream()
        .flatMap(group -> runs.userOf(group, paragraphId).stream())
        .findFirst();
  }

  /** Checks only the user's name. Zeppelin then checks whether the user may read the note. */
  private Optional<String> user(EventCaller caller, String user) {
    return when(
        caller.groups().stream().noneMatch(group -> usersOf(group).contains(user)),
        "the process of the caller runs no paragraph for user " + user);
  }

  private Optional<String> resource(EventCaller caller, ResourceId resource) {
    String group = resource == null ? null : resource.getResourcePoolId();
    return when(
        group == null || !shares(caller, group),
        "no user of the caller's process may run paragraphs in the process of group " + group);
  }

  /**
   * Accepts any caller, because Zeppelin's start script downloads the libraries in a separate
   * process before the interpreter process starts. Libraries are not secret. Other files are, and
   * Zeppelin up to 0.11 would accept a path in place of a name.
   */
  private static Optional<String> library(String... names) {
    boolean path = false;
    for (String name : names) {
      path |= name != null && (name.contains("/") || name.contains("\\") || name.startsWith(".."));
    }
    return when(path, "a library must be requested by its name, not by a path");
  }

  private static Optional<String> when(boolean refused, String reason) {
    return refused ? Optional.of(reason) : Optional.empty();
  }
}
