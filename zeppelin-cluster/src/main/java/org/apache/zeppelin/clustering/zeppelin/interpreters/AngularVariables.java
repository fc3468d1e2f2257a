// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Predicate;
import org.apache.thrift.TException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.jobs.JobQueues;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.threads.ThreadFlag;
import org.apache.zeppelin.display.AngularObject;
import org.apache.zeppelin.display.AngularObjectRegistry;
import org.apache.zeppelin.interpreter.ExecutionContext;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.InterpreterSettingManager;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService.Client;
import org.apache.zeppelin.notebook.Note;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps angular variables up to date when several servers use one process. The process has all its
 * variables; each server's Zeppelin has copies of those that its notes show. Any thread may call.
 */
@TouchesZeppelin("keep the angular variables of shared processes")
public final class AngularVariables {

  private static final Logger LOGGER = LoggerFactory.getLogger(AngularVariables.class);
  private static final Gson GSON = new Gson();

  private final ProcessDirectory processes;
  private final InterpreterSettingManager settings;
  private final Predicate<String> owns;
  private final JobQueues jobs;
  private final ThreadFlag attaching = new ThreadFlag();
  private final Map<String, Long> epochsStartedHere = new ConcurrentHashMap<>();

  /**
   * @param owns tests whether this server owns a note
   */
  public AngularVariables(
      ProcessDirectory processes,
      InterpreterSettingManager settings,
      Predicate<String> owns,
      JobQueues jobs) {
    this.processes = processes;
    this.settings = settings;
    this.owns = owns;
    this.jobs = jobs;
  }

  /** True while the calling thread needs a group's process only if it is already running. */
  boolean attaching() {
    return attaching.isSet();
  }

  /** Records that a paragraph of this server had the process started. No other has used it. */
  void started(String interpreterGroupId, long epoch) {
    // Processes that have ended before their first use.
    epochsStartedHere.keySet().removeIf(group -> processes.running(group).isEmpty());
    epochsStartedHere.put(interpreterGroupId, epoch);
  }

  /**
   * Records that a paragraph of this server is the first in a warm process. Zeppelin can only
   * replace all variables, also those of precode, so it may do that only to send those of notes.
   */
  void firstInWarm(ManagedInterpreterGroup group, long epoch) {
    for (AngularObject<?> object : group.getAngularObjectRegistry().getAllWithGlobal("")) {
      if (object.getNoteId() != null) {
        started(group.getId(), epoch);
        return;
      }
    }
  }

  /**
   * Called before Zeppelin replaces all variables of the process by its own. Zeppelin may do that
   * only in a process that no server has used. Other processes receive the variables that were set
   * on this server while it did not use the process.
   *
   * @return true when Zeppelin must not replace the variables
   */
  boolean push(ManagedInterpreterGroup group, long epoch, Client client) {
    if (epochsStartedHere.remove(group.getId(), epoch)) {
      return false;
    }
    // Zeppelin selects by the beginning of the note id: an empty one selects all notes.
    for (AngularObject<?> object : group.getAngularObjectRegistry().getAllWithGlobal("")) {
      if (object.getNoteId() != null && owns.test(object.getNoteId())) {
        try {
          client.angularObjectAdd(
              object.getName(),
              object.getNoteId(),
              object.getParagraphId(),
              GSON.toJson(object.get()));
        } catch (TException e) {
          LOGGER.warn(
              "Angular variable not sent to process name={} process={}",
              object.getName(),
              group.getId(),
              e);
        }
      }
    }
    return true;
  }

  /**
   * Prepares this server's Zeppelin for an event about a variable. Zeppelin can only process the
   * event if it uses the process and has the variable.
   *
   * @return true when the variable must be added, although the event is a change
   */
  public boolean prepare(String method, Object[] arguments) {
    String group = (String) arguments[0];
    AngularObject<?> object =
        method.equals("removeAngularObject")
            ? new AngularObject<>(
                (String) arguments[3], null, (String) arguments[1], (String) arguments[2], null)
            : AngularObject.fromJson((String) arguments[1]);
    String name = object.getName();
    String noteId = object.getNoteId();
    String paragraphId = object.getParagraphId();

    Optional<AngularObjectRegistry> registry =
        attach(group).map(ManagedInterpreterGroup::getAngularObjectRegistry);
    // A variable of a paragraph hides that of its note.
    Predicate<String> sees =
        paragraphId != null
            ? paragraphId::equals
            : id -> registry.isEmpty() || isAbsent(registry.get(), name, noteId, id);
    jobs.variableSet(group, noteId, sees, name, Objects.toString(object.get(), null));
    if (registry.isEmpty() || method.equals("addAngularObject")) {
      return false;
    }
    if (method.equals("updateAngularObject")) {
      return isAbsent(registry.get(), name, noteId, paragraphId);
    }
    if (isAbsent(registry.get(), name, noteId, paragraphId)) {
      // Zeppelin fails if it removes a variable that does not exist.
      registry.get().add(name, null, noteId, paragraphId, false);
    }
    return false;
  }

  private static boolean isAbsent(
      AngularObjectRegistry registry, String name, String noteId, String paragraphId) {
    return registry.get(name, noteId, paragraphId) == null;
  }

  /**
   * Variables that are shared by all notes, from the processes that this server manages. Each
   * element is the interpreter group id and the variable in Zeppelin's JSON.
   */
  public List<String[]> ofAllNotes() {
    List<String[]> found = new ArrayList<>();
    for (ProcessEntry process : processes.running()) {
      String id = process.getInterpreterGroupId();
      ManagedInterpreterGroup group = settings.getInterpreterGroupById(id);
      if (group != null && processes.otherManagerOf(id).isEmpty()) {
        for (AngularObject<?> object : group.getAngularObjectRegistry().getAll(null, null)) {
          found.add(new String[] {id, object.toJson()});
        }
      }
    }
    return found;
  }

  /**
   * Restores the variables that are saved in a note, when this server has become its owner.
   *
   * @param takenOver whether another server may have owned the note since this server last did. If
   *     not, the values on this server are newer than the saved ones
   */
  public void restore(Note note, boolean takenOver) {
    for (ProcessEntry process : processes.running()) {
      String id = process.getInterpreterGroupId();
      if (processes.isWarm(id)) {
        continue;
      }
      List<AngularObject<?>> saved = new ArrayList<>();
      for (AngularObject<?> object : note.getAngularObjects(id)) {
        saved.add(object);
      }
      Optional<ManagedInterpreterGroup> group =
          saved.isEmpty() ? Optional.ofNullable(settings.getInterpreterGroupById(id)) : attach(id);
      group
          .map(ManagedInterpreterGroup::getAngularObjectRegistry)
          .ifPresent(
              registry -> {
                if (takenOver) {
                  removeOld(note.getId(), saved, registry);
                }
                addMissing(saved, registry);
              });
    }
  }

  /** Removes the variables of the note that have other values than the saved ones. */
  private static void removeOld(
      String noteId, List<AngularObject<?>> saved, AngularObjectRegistry registry) {
    for (AngularObject<?> old : registry.getAllWithGlobal(noteId)) {
      if (noteId.equals(old.getNoteId()) && saved.stream().noneMatch(s -> isSame(s, old))) {
        registry.remove(old.getName(), old.getNoteId(), old.getParagraphId(), false);
      }
    }
  }

  private static void addMissing(List<AngularObject<?>> saved, AngularObjectRegistry registry) {
    for (AngularObject<?> object : saved) {
      if (isAbsent(registry, object.getName(), object.getNoteId(), object.getParagraphId())) {
        registry.add(object.getName(), object.get(), object.getNoteId(), object.getParagraphId());
      }
    }
  }

  private static boolean isSame(AngularObject<?> one, AngularObject<?> other) {
    return one.getName().equals(other.getName())
        && Objects.equals(one.getNoteId(), other.getNoteId())
        && Objects.equals(one.getParagraphId(), other.getParagraphId())
        && Objects.equals(one.get(), other.get());
  }

  /**
   * Makes this server's Zeppelin use the group's process if it is running.
   *
   * @return the group; empty when neither the group nor its process exists
   */
  private Optional<ManagedInterpreterGroup> attach(String interpreterGroupId) {
    ManagedInterpreterGroup present = settings.getInterpreterGroupById(interpreterGroupId);
    if (present != null && present.getRemoteInterpreterProcess() != null) {
      return Optional.of(present);
    }
    Optional<ProcessEntry> process = processes.running(interpreterGroupId);
    InterpreterSetting setting = process.map(p -> settings.get(p.getSettingId())).orElse(null);
    if (setting == null) {
      return Optional.ofNullable(present);
    }
    ExecutionContext context = new ExecutionContext();
    context.setUser(process.get().getUserName());
    context.setNoteId(process.get().getNoteId());
    context.setInterpreterGroupId(interpreterGroupId);
    ManagedInterpreterGroup group = setting.getOrCreateInterpreterGroup(context);
    if (processes.isWarm(interpreterGroupId)) {
      // Precode has bound a variable. That is no use of the process.
      return Optional.of(group);
    }
    try {
      String user = process.get().getUserName();
      attaching.run(() -> group.getOrCreateInterpreterProcess(user, setting.getJavaProperties()));
      if (present == null) {
        // A new group has no variables that the process lacks.
        group.setAngularRegistryPushed(true);
      }
    } catch (IOException e) {
      LOGGER.info("Process not attached group={}: {}", interpreterGroupId, e.getMessage());
    }
    return Optional.of(group);
  }
}
