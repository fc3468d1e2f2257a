// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;

/**
 * Fits commands to format 1. A server of that format skips a request with an unknown key, and drops
 * unknown fields, so its state would differ from that of the others.
 *
 * <p>The sender and the leader use these rules. Replicas do not: existing logs have later keys and
 * fields before the format is raised. Pure functions of well-formed commands.
 */
public final class FirstFormat {

  /** Why a feature is not available in format 1, and what to do. */
  public static final String OBSTACLE =
      "this needs a newer format of the metadata. Upgrade zeppelin-cluster on all servers, and"
          + " start or remove the members that are down";

  private static final List<String> PREFIXES =
      List.of(
          Keys.SERVER_PREFIX,
          Keys.PROCESS_PREFIX,
          Keys.NOTE_PREFIX,
          Keys.LOCK_PREFIX,
          Keys.PERMISSION_PREFIX,
          Keys.CREDENTIAL_PREFIX,
          Keys.LOGIN_PREFIX,
          Keys.TICKET_PREFIX,
          Keys.FIRING_PREFIX,
          Keys.SETTING_PREFIX,
          Keys.REPOSITORY_PREFIX);

  // The attributes of a login that stand for its later fields.
  private static final String TICKET_ONLY = "zeppelin-cluster.ticketOnly";
  private static final String CONNECTED = "zeppelin-cluster.connected";
  private static final String ROLE = "zeppelin-cluster.role.";

  private FirstFormat() {}

  /** True while a member may support only format 1. */
  public static boolean applies(MetadataView view) {
    return view.format().number() == Format.FIRST.number();
  }

  /** True if format 1 has the key, or the keys with this prefix. */
  public static boolean has(String key) {
    return PREFIXES.stream().anyMatch(key::startsWith);
  }

  /** True if {@link #fit} returns the commands as they are, whatever the state is. */
  public static boolean fits(List<Command> commands) {
    return commands.stream().allMatch(c -> laterKey(c).isEmpty() && !hasLaterFields(c));
  }

  /**
   * Returns the commands that may be written to a log with this state. Leaves those of format 3 to
   * {@link CommandCheck#format}.
   *
   * @throws MetadataException if the commands cannot be written before the format is raised
   */
  public static List<Command> fit(List<Command> commands, MetadataView state) {
    if (!applies(state)) {
      return commands;
    }
    List<Command> fitting = new ArrayList<>();
    for (Command command : commands) {
      // An entry that the log already has must stay usable.
      if (laterKey(command).filter(key -> state.get(key).isEmpty()).isEmpty()) {
        fitting.add(hasLaterFields(command) ? withoutLaterFields(command) : command);
      } else if (!command.isSetRemove()) {
        throw new MetadataException(OBSTACLE);
      }
    }
    return fitting;
  }

  private static Optional<String> laterKey(Command command) {
    return CommandCheck.key(command)
        .filter(key -> !has(key) && Keys.format(key) < Format.OWN_NOTES);
  }

  private static Optional<EntryValue> value(Command command) {
    if (command.isSetCompareAndSet()) {
      return Optional.ofNullable(command.getCompareAndSet().getValue());
    }
    return command.isSetPut() ? Optional.of(command.getPut().getValue()) : Optional.empty();
  }

  private static boolean hasLaterFields(Command command) {
    return value(command).filter(FirstFormat::hasLaterFields).isPresent();
  }

  private static boolean hasLaterFields(EntryValue value) {
    if (value.isSetLogin()) {
      LoginEntry login = value.getLogin();
      return login.isSetTicketOnly() || login.isSetConnected() || login.isSetRoles();
    }
    return value.isSetProcess()
        && (value.getProcess().isSetProperties()
            || value.getProcess().isSetSilent()
            || value.getProcess().isSetLauncher());
  }

  private static Command withoutLaterFields(Command command) {
    Command copy = command.deepCopy();
    EntryValue value = value(copy).orElseThrow();
    if (value.isSetProcess()) {
      // They come from %conf paragraphs, which format 1 does not share.
      value.getProcess().unsetProperties();
      value.getProcess().unsetSilent();
      value.getProcess().unsetLauncher();
    } else {
      pack(value.getLogin());
    }
    return copy;
  }

  private static void pack(LoginEntry login) {
    Map<String, String> attributes = new TreeMap<>(login.getAttributes());
    if (login.isTicketOnly()) {
      attributes.put(TICKET_ONLY, "");
    }
    if (login.isConnected()) {
      attributes.put(CONNECTED, "");
    }
    if (login.isSetRoles()) {
      login.getRoles().forEach(role -> attributes.put(ROLE + role, ""));
    }
    login.setAttributes(attributes);
    login.unsetTicketOnly();
    login.unsetConnected();
    login.unsetRoles();
  }

  /** Returns the entry with the fields of a login that {@link #fit} has stored as attributes. */
  public static Entry restored(Entry entry) {
    if (!entry.getValue().isSetLogin()
        || entry.getValue().getLogin().getAttributes().keySet().stream()
            .noneMatch(FirstFormat::isField)) {
      return entry;
    }
    Entry copy = entry.deepCopy();
    LoginEntry login = copy.getValue().getLogin();
    Map<String, String> attributes = new TreeMap<>(login.getAttributes());
    if (attributes.containsKey(TICKET_ONLY)) {
      login.setTicketOnly(true);
    }
    if (attributes.containsKey(CONNECTED)) {
      login.setConnected(true);
    }
    attributes.keySet().stream()
        .filter(name -> name.startsWith(ROLE))
        .forEach(name -> login.addToRoles(name.substring(ROLE.length())));
    attributes.keySet().removeIf(FirstFormat::isField);
    login.setAttributes(attributes);
    return copy;
  }

  private static boolean isField(String attribute) {
    return attribute.equals(TICKET_ONLY)
        || attribute.equals(CONNECTED)
        || attribute.startsWith(ROLE);
  }
}
