// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.List;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.interpreter.InterpreterResultMessage;
import org.apache.zeppelin.interpreter.remote.PooledRemoteClient.RemoteFunction;
import org.apache.zeppelin.interpreter.remote.RemoteInterpreterEventClient;
import org.apache.zeppelin.interpreter.thrift.OutputAppendEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateAllEvent;
import org.apache.zeppelin.interpreter.thrift.OutputUpdateEvent;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterEventService.Client;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterResultMessage;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends the output of one paragraph from an interpreter process. The methods of Zeppelin's client
 * differ between releases, but these fields of the events do not. A failure is only logged.
 */
@TouchesZeppelin("send the output of a paragraph from its process")
final class OutputEvents {

  private static final Logger LOGGER = LoggerFactory.getLogger(OutputEvents.class);

  private final RemoteInterpreterEventClient events;
  private final String noteId;
  private final String address;

  /**
   * @param address the id of the paragraph, or the address of a {@link PersonalOutput}
   */
  OutputEvents(RemoteInterpreterEventClient events, String noteId, String address) {
    this.events = events;
    this.noteId = noteId;
    this.address = address;
  }

  void append(int index, String text) {
    OutputAppendEvent event = new OutputAppendEvent().setNoteId(noteId).setParagraphId(address);
    send(
        client -> {
          client.appendOutput(event.setIndex(index).setData(text));
          return null;
        });
  }

  void update(int index, InterpreterResult.Type type, String text) {
    OutputUpdateEvent event = new OutputUpdateEvent().setNoteId(noteId).setParagraphId(address);
    send(
        client -> {
          client.updateOutput(event.setIndex(index).setType(type.name()).setData(text));
          return null;
        });
  }

  void replace(List<InterpreterResultMessage> messages) {
    List<RemoteInterpreterResultMessage> all =
        messages.stream()
            .map(each -> new RemoteInterpreterResultMessage(each.getType().name(), each.getData()))
            .collect(Collectors.toList());
    send(
        client -> {
          client.updateAllOutput(
              new OutputUpdateAllEvent().setNoteId(noteId).setParagraphId(address).setMsg(all));
          return null;
        });
  }

  private void send(RemoteFunction<Void, Client> call) {
    try {
      events.callRemoteFunction(call);
    } catch (RuntimeException e) {
      LOGGER.warn("Output not sent note={}", noteId, e);
    }
  }
}
