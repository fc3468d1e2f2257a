// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.state;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.migration.LockRecords;

/**
 * Rules for requests that share a log entry. The entry is sent and written to disk once for all of
 * them.
 *
 * <p>Two requests of one entry must not change the same key. The version of a key is the log index
 * of its last change, so the first client could not detect the second change.
 *
 * <p>The sender, the leader and each replica check these rules. So the limits are constants, as in
 * {@link CommandCheck}.
 */
public final class RequestGroup {

  public static final int MAX_REQUESTS = 256;

  private RequestGroup() {}

  /**
   * Returns the keys that a well-formed request changes. Empty if the request needs its own entry:
   * it changes no keys, or it has other commands. For example, the end of a session deletes keys
   * that other requests may use.
   */
  public static Optional<Set<String>> keys(Request request) {
    Set<String> keys = new HashSet<>();
    for (Command command : request.getCommands()) {
      switch (command.getSetField()) {
        case PUT:
        case REMOVE:
        case COMPARE_AND_SET:
          CommandCheck.key(command).map(LockRecords::key).ifPresent(keys::add);
          break;
        case TREE:
          Optional<List<String>> ofNote = TreeRules.keys(command.getTree());
          if (ofNote.isEmpty()) {
            return Optional.empty();
          }
          keys.addAll(ofNote.get());
          break;
        case REQUIRE_SESSION:
        case REQUIRE_ENTRY:
          break;
        default:
          return Optional.empty();
      }
    }
    return keys.isEmpty() ? Optional.empty() : Optional.of(keys);
  }

  /**
   * Returns why these requests cannot form one log entry, as text for people; empty if they can.
   */
  private static Optional<String> faultOf(List<Request> requests) {
    if (requests == null || requests.isEmpty() || requests.size() > MAX_REQUESTS) {
      return Optional.of("a log entry must have 1 to " + MAX_REQUESTS + " requests");
    }
    for (Request request : requests) {
      Optional<String> fault = CommandCheck.faultOf(request);
      if (fault.isPresent()) {
        return fault;
      }
    }
    return requests.size() == 1 ? Optional.empty() : faultTogether(requests);
  }

  /**
   * @throws IllegalArgumentException if these requests cannot form one log entry; the message gives
   *     the reason
   */
  public static void requireSound(List<Request> requests) {
    Optional<String> fault = faultOf(requests);
    if (fault.isPresent()) {
      throw new IllegalArgumentException(fault.get());
    }
  }

  private static Optional<String> faultTogether(List<Request> requests) {
    String client = requests.get(0).getId().getClient();
    Set<String> touched = new HashSet<>();
    for (Request request : requests) {
      Optional<Set<String>> keys = keys(request);
      if (keys.isEmpty() || !request.getId().getClient().equals(client)) {
        return Optional.of("request " + request.getId() + " cannot share a log entry with others");
      }
      for (String key : keys.get()) {
        if (!touched.add(key)) {
          return Optional.of("two requests of one log entry use key '" + key + "'");
        }
      }
    }
    return Optional.empty();
  }

  /** Returns all requests of the record, in order. */
  static List<Request> of(LogRecord record) {
    if (!record.isSetOthers()) {
      // The request can be missing in a record that was not decoded from bytes.
      return record.isSetRequest() ? List.of(record.getRequest()) : List.of();
    }
    List<Request> all = new ArrayList<>(1 + record.getOthersSize());
    all.add(record.getRequest());
    all.addAll(record.getOthers());
    return all;
  }

  /** Creates a record of one or more requests. */
  public static LogRecord record(List<Request> requests, long leaderTimeMillis) {
    LogRecord record = new LogRecord(requests.get(0), leaderTimeMillis);
    if (requests.size() > 1) {
      record.setOthers(requests.subList(1, requests.size()));
    }
    return record;
  }
}
