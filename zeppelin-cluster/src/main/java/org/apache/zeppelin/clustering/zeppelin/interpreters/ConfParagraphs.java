// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.collect.MapMaker;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.interpreters.InterpreterCluster;
import org.apache.zeppelin.clustering.interpreters.PropertyDiffs;
import org.apache.zeppelin.clustering.interpreters.RunningProcess;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.apache.zeppelin.interpreter.ConfInterpreter;
import org.apache.zeppelin.interpreter.Interpreter;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterSetting;
import org.apache.zeppelin.interpreter.ManagedInterpreterGroup;
import org.apache.zeppelin.interpreter.SessionConfInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreter;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterProcess;

/**
 * Makes {@code %conf} paragraphs take effect on all servers.
 *
 * <p>Before such a paragraph, this server loads the state of the group's process and the properties
 * that were set on other servers. Zeppelin then decides whether properties can still be changed.
 * After the paragraph, its properties are stored for the other servers.
 */
@TouchesZeppelin("have %conf paragraphs count on every server")
public final class ConfParagraphs {

  private static final String STARTED =
      "Can not change interpreter properties when interpreter process has already been launched";

  private final InterpreterCluster cluster;

  /**
   * The names that paragraphs have set in this server's groups. A restart elsewhere leaves them.
   */
  private final Map<ManagedInterpreterGroup, Set<String>> setHere =
      new MapMaker().weakKeys().makeMap();

  public ConfParagraphs(InterpreterCluster cluster) {
    this.cluster = cluster;
  }

  public void begins(ConfInterpreter conf) throws IOException, InterpreterException {
    ManagedInterpreterGroup group = (ManagedInterpreterGroup) conf.getInterpreterGroup();
    Optional<RunningProcess> process = cluster.findExisting(group.getId());
    Optional<RemoteInterpreter> remote = sibling(group, conf);
    if (process.isEmpty()) {
      group.values().forEach(add(stored(group)));
    } else if (remote.isPresent()) {
      remote.get().getOrCreateInterpreterProcess();
      group.values().forEach(add(process.get().properties()));
    }
    if (conf instanceof SessionConfInterpreter && remote.isPresent()) {
      String session = remote.get().getSessionId();
      if (process.isPresent() && cluster.processes().hasSession(process.get(), session)) {
        remote.get().open();
      } else {
        Map<String, String> stored = ofSession(group, session);
        session(group, conf).forEach(each -> add(toReach(stored, each.getProperties()), each));
      }
    }
  }

  /**
   * Stores the properties that the paragraph has set.
   *
   * @return the error to show instead of the success, when the process has started meanwhile; empty
   *     when the properties take effect
   */
  public Optional<InterpreterResult> succeeded(ConfInterpreter conf) throws IOException {
    ManagedInterpreterGroup group = (ManagedInterpreterGroup) conf.getInterpreterGroup();
    InterpreterSetting setting = group.getInterpreterSetting();
    Optional<RemoteInterpreter> remote = sibling(group, conf);
    if (remote.isEmpty()) {
      return Optional.empty();
    }
    PropertyDiff diff =
        PropertyDiffs.between(
            InterpreterProcessProvider.strings(setting.getJavaProperties()),
            InterpreterProcessProvider.strings(remote.get().getProperties()));
    if (conf instanceof SessionConfInterpreter) {
      cluster
          .conf()
          .setForSession(setting.getId(), group.getId(), remote.get().getSessionId(), diff);
    } else if (!hasProcess(group)) {
      namesIn(group).addAll(diff.getChanged().keySet());
      if (!cluster.conf().setForGroup(setting.getId(), group.getId(), diff)) {
        return Optional.of(new InterpreterResult(InterpreterResult.Code.ERROR, STARTED));
      }
      // Keeps the properties of the group when only another session is restarted.
      cluster
          .conf()
          .setForSession(
              setting.getId(), group.getId(), remote.get().getSessionId(), PropertyDiffs.none());
    }
    return Optional.empty();
  }

  /** If so, Zeppelin has accepted the paragraph only because it changes nothing. */
  private static boolean hasProcess(ManagedInterpreterGroup group) {
    RemoteInterpreterProcess process = group.getRemoteInterpreterProcess();
    return process != null && process.isRunning();
  }

  /**
   * The changes that give an interpreter of this server the stored properties, and no earlier ones.
   * Blocks.
   */
  PropertyDiff stored(ManagedInterpreterGroup group) {
    PropertyDiff diff =
        cluster.conf().ofGroup(group.getId()).map(PropertyDiff::new).orElseGet(PropertyDiffs::none);
    Set<String> names = namesIn(group);
    names.addAll(diff.getChanged().keySet());
    names.removeAll(PropertyDiffs.OF_RUN);
    Properties ofSetting = group.getInterpreterSetting().getJavaProperties();
    for (String name : names) {
      if (diff.getChanged().computeIfAbsent(name, ofSetting::getProperty) == null) {
        diff.addToRemoved(name);
      }
    }
    return diff;
  }

  /**
   * For {@code %livy.conf}: replaces the properties by those that are stored for the session. This
   * server and the process can have others, from before a restart or of another session. Blocks.
   */
  void restoreSession(ManagedInterpreterGroup group, String sessionId, Properties properties) {
    if (group.values().stream()
        .flatMap(List::stream)
        .anyMatch(SessionConfInterpreter.class::isInstance)) {
      PropertyDiffs.apply(toReach(ofSession(group, sessionId), properties), properties);
    }
  }

  private Map<String, String> ofSession(ManagedInterpreterGroup group, String sessionId) {
    Map<String, String> all =
        InterpreterProcessProvider.strings(group.getInterpreterSetting().getJavaProperties());
    cluster.conf().ofSession(group.getId(), sessionId).ifPresent(d -> PropertyDiffs.apply(d, all));
    return all;
  }

  private static PropertyDiff toReach(Map<String, String> wanted, Properties present) {
    PropertyDiff diff = PropertyDiffs.between(InterpreterProcessProvider.strings(present), wanted);
    // That path is on the machine of the process.
    diff.getChanged().remove(ZeppelinProcesses.LOCAL_REPO);
    diff.getRemoved().removeAll(PropertyDiffs.OF_RUN);
    return diff;
  }

  private Set<String> namesIn(ManagedInterpreterGroup group) {
    return setHere.computeIfAbsent(group, any -> ConcurrentHashMap.newKeySet());
  }

  private static Consumer<List<Interpreter>> add(PropertyDiff diff) {
    return interpreters -> interpreters.forEach(interpreter -> add(diff, interpreter));
  }

  private static void add(PropertyDiff diff, Interpreter interpreter) {
    Properties before = interpreter.getProperties();
    Properties after = new Properties();
    after.putAll(before);
    PropertyDiffs.apply(diff, after);
    if (!after.equals(before)) {
      interpreter.setProperties(after);
    }
  }

  private static List<Interpreter> session(ManagedInterpreterGroup group, ConfInterpreter conf) {
    return group.values().stream()
        .filter(interpreters -> interpreters.contains(conf))
        .findFirst()
        .orElse(List.of());
  }

  private static Optional<RemoteInterpreter> sibling(
      ManagedInterpreterGroup group, ConfInterpreter conf) {
    return session(group, conf).stream()
        .filter(RemoteInterpreter.class::isInstance)
        .map(RemoteInterpreter.class::cast)
        .findFirst();
  }
}
