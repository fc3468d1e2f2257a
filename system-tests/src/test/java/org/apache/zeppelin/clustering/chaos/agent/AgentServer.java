// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStreamWriter;
import java.io.Writer;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.SchemaCheck;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;

/**
 * Executes requests of the test clients on the metadata of this server. The keys are locks without
 * a session. The module does not use these keys, so their changes have no effect on it.
 *
 * <p>Requests and answers have one line each. {@code GET key}: {@code OK version value}, with
 * version 0 for an absent key. {@code PUT key value}: {@code OK}. {@code CAS key version value}:
 * {@code OK}, or {@code NO} if the key has another version. {@code STATE}: {@code OK index}, and a
 * word {@code key=digest} for each entry and session. {@code INDEX}: {@code OK index}, without the
 * cost of the digests. {@code SCHEMA}: {@code OK}, and the entries of the module that are
 * undeclared or unreadable. Any other answer begins with {@code ERR}, and leaves the outcome of a
 * change unknown.
 */
@ForJava11
final class AgentServer {

  private static final long ANSWER_SECONDS = 20;

  private final Metadata metadata;

  AgentServer(Metadata metadata) {
    this.metadata = metadata;
  }

  void serve(Socket socket) {
    ChaosAgent.background("chaos-agent-call", () -> talk(socket));
  }

  private void talk(Socket connection) {
    try (Socket socket = connection;
        BufferedReader in =
            new BufferedReader(
                new InputStreamReader(socket.getInputStream(), StandardCharsets.UTF_8));
        Writer out = new OutputStreamWriter(socket.getOutputStream(), StandardCharsets.UTF_8)) {
      for (String line = in.readLine(); line != null; line = in.readLine()) {
        out.write(answer(line.split(" ")) + "\n");
        out.flush();
      }
    } catch (IOException e) {
      // The client has closed the connection.
    }
  }

  private String answer(String[] words) {
    try {
      switch (words[0]) {
        case "GET":
          return get(words[1]);
        case "PUT":
          return commit(Command.put(new PutCommand(words[1], value(words[2]))));
        case "CAS":
          return commit(
              Command.compareAndSet(
                  new CompareAndSetCommand(words[1], Long.parseLong(words[2]))
                      .setValue(value(words[3]))));
        case "INDEX":
          return "OK " + metadata.local().index();
        case "STATE":
          return state();
        case "SCHEMA":
          return "OK " + schemaFaults();
        default:
          return "ERR unknown " + words[0];
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      return "ERR interrupted";
    } catch (ExecutionException | TimeoutException | RuntimeException e) {
      return "ERR " + String.valueOf(e).replaceAll("\\s+", " ");
    }
  }

  private static EntryValue value(String text) {
    return EntryValue.lock(new LockEntry(text, "chaos"));
  }

  private String get(String key) throws InterruptedException, ExecutionException, TimeoutException {
    Optional<Entry> entry = metadata.get(key).get(ANSWER_SECONDS, TimeUnit.SECONDS);
    return entry
        .map(e -> "OK " + e.getVersion() + " " + e.getValue().getLock().getOwner())
        .orElse("OK 0 -");
  }

  private String commit(Command command)
      throws InterruptedException, ExecutionException, TimeoutException {
    Result result = metadata.commit(List.of(command)).get(ANSWER_SECONDS, TimeUnit.SECONDS);
    if (result.getCode() == ResultCode.OK) {
      return "OK";
    }
    return result.getCode() == ResultCode.CONFLICT ? "NO" : "ERR " + result.getCode();
  }

  private String schemaFaults() {
    return SchemaCheck.faults(metadata.local()).stream()
        .filter(fault -> !fault.contains(ChaosAgent.KEY_PREFIX))
        .map(fault -> fault.replaceAll("\\s+", " "))
        .collect(Collectors.joining("; "));
  }

  private String state() {
    MetadataView view = metadata.local();
    StringBuilder answer = new StringBuilder("OK " + view.index());
    view.list("").forEach(entry -> answer.append(word(entry.getKey(), entry)));
    view.sessions().forEach(session -> answer.append(word("session/" + session.getId(), session)));
    return answer.toString();
  }

  private static String word(String key, TBase<?, ?> value) {
    return " " + key.replaceAll("\\s", "_") + "=" + Digests.of(value);
  }
}
