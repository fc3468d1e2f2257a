// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import com.google.gson.Gson;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParseException;
import com.google.gson.stream.JsonReader;
import java.io.IOException;
import java.io.StringReader;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.JsonDepth;
import org.apache.zeppelin.clustering.zeppelin.pages.PageLinks;
import org.apache.zeppelin.ticket.TicketContainer;

/** Reads, changes and creates the JSON messages between browsers and Zeppelin. */
@TouchesZeppelin("give Zeppelin no ticket that it could log")
public final class BrowserMessage {

  private static final Gson GSON = new Gson();

  /** Operations that a browser shows to its user on every page. */
  private static final Set<String> FOR_USER =
      Set.of("ERROR_INFO", "AUTH_INFO", "NOTICE", "SESSION_LOGOUT");

  private final JsonObject message;

  private BrowserMessage(JsonObject message) {
    this.message = message;
  }

  /** Returns empty if the text is not valid JSON. Zeppelin then reports the error. */
  public static Optional<BrowserMessage> parse(String text) {
    if (!JsonDepth.sane(text)) {
      return Optional.empty();
    }
    try {
      JsonObject message = GSON.fromJson(text, JsonObject.class);
      return message == null ? Optional.empty() : Optional.of(new BrowserMessage(message));
    } catch (JsonParseException | NumberFormatException e) {
      // Gson throws NumberFormatException for an invalid Unicode escape.
      return Optional.empty();
    }
  }

  /**
   * Returns the operation; empty if there is none. Reads only up to the operation, because a
   * message can be long.
   */
  public static String operationOf(String text) {
    try (JsonReader reader = new JsonReader(new StringReader(text))) {
      reader.beginObject();
      while (reader.hasNext()) {
        if (reader.nextName().equals("op")) {
          return reader.nextString();
        }
        reader.skipValue();
      }
    } catch (IOException | IllegalStateException | JsonParseException | NumberFormatException e) {
      return "";
    }
    return "";
  }

  /** Returns whether browsers show the message on every page. */
  static boolean isForUser(String text) {
    return FOR_USER.contains(operationOf(text));
  }

  /** Creates a message that shows an error. */
  public static String error(String sentence) {
    return showing("ERROR_INFO", "info", sentence);
  }

  /**
   * Creates a message that shows a notice of an administrator. Both web interfaces of Zeppelin show
   * an error on every page, but only one of them shows a {@link #notice}.
   */
  static String ofAdministrator(String text) {
    return error(withoutHtml("Message from an administrator: " + text));
  }

  /**
   * Returns a text that looks the same but contains no HTML element and no character reference. One
   * of Zeppelin's web interfaces shows messages as HTML, and the other one as text, so the text
   * cannot be escaped. An invisible character (word joiner) after each {@code <} and {@code &}
   * works in both.
   */
  static String withoutHtml(String text) {
    return text.replace("<", "<\u2060").replace("&", "&\u2060");
  }

  /** Creates the message that Zeppelin sends when a user lacks a right. */
  static String denied(String sentence) {
    return showing("AUTH_INFO", "info", sentence);
  }

  /** Creates a message that sends the browser to the login page. */
  public static String sessionOver(String sentence) {
    return showing("SESSION_LOGOUT", "info", sentence);
  }

  /** Like {@link #sessionOver}. The page script then gives this reason for each refusal. */
  public static String lockedOut() {
    JsonObject data = new JsonObject();
    data.addProperty("info", "You are locked out. An administrator can lift the lock-out.");
    data.addProperty("lockedOut", true);
    return message("SESSION_LOGOUT", data).toString();
  }

  /** Creates a notice about a note's schedule for the page script. An empty one removes it. */
  public static String ofSchedule(String noteId, String sentence) {
    JsonObject data = new JsonObject();
    data.addProperty("noteId", noteId);
    data.addProperty("notice", sentence);
    JsonObject message = message("CLUSTER_SCHEDULE", data);
    message.addProperty("msgId", PageLinks.FOR_SCRIPT);
    return message.toString();
  }

  /** Creates a message that shows a short notice. */
  public static String notice(String sentence) {
    return showing("NOTICE", "notice", sentence);
  }

  /** Creates a notice that the page script shows until the user closes it. */
  static String lastingNotice(String sentence) {
    JsonObject data = new JsonObject();
    data.addProperty("notice", withoutHtml(sentence));
    data.addProperty("lasting", true);
    return message("NOTICE", data).toString();
  }

  private static String showing(String operation, String field, String sentence) {
    JsonObject data = new JsonObject();
    data.addProperty(field, sentence);
    return message(operation, data).toString();
  }

  /** Creates a message that sets one message in the output of a running paragraph. */
  public static String output(
      String noteId, String paragraphId, int index, String type, String text) {
    JsonObject data = new JsonObject();
    data.addProperty("noteId", noteId);
    data.addProperty("paragraphId", paragraphId);
    data.addProperty("index", index);
    data.addProperty("type", type);
    data.addProperty("data", text);
    return message("PARAGRAPH_UPDATE_OUTPUT", data).toString();
  }

  /** Creates a request to open a note. */
  static String getNote(String noteId, String user, String ticket) {
    JsonObject data = new JsonObject();
    data.addProperty("id", noteId);
    JsonObject message = message("GET_NOTE", data);
    message.addProperty("principal", user);
    message.addProperty("ticket", ticket);
    message.addProperty("roles", "");
    return message.toString();
  }

  private static JsonObject message(String operation, JsonObject data) {
    JsonObject message = new JsonObject();
    message.addProperty("op", operation);
    message.add("data", data);
    return message;
  }

  /** Returns a text field of the message's data. */
  public Optional<String> data(String name) {
    JsonElement data = message.get("data");
    return data != null && data.isJsonObject()
        ? text(data.getAsJsonObject(), name)
        : Optional.empty();
  }

  private static Optional<String> text(JsonObject object, String name) {
    JsonElement value = object.get(name);
    return value != null && value.isJsonPrimitive()
        ? Optional.of(value.getAsString())
        : Optional.empty();
  }

  /**
   * Removes a user's ticket. The ticket of the anonymous user may stay, because it is no secret.
   */
  static String withoutTicket(String text, MessageHead head) {
    return head.ticket().filter(ticket -> !ticket.equals("anonymous")).isPresent()
        ? withTicket(text, head, "")
        : text;
  }

  /**
   * Replaces the ticket by the one that this server's Zeppelin accepts. If the message contains a
   * role that the sender does not have, replaces all its roles by the sender's. For some
   * operations, Zeppelin uses the roles in the message.
   */
  public static String withTicket(String text, MessageHead head, TicketContainer.Entry sender) {
    if (!hasRoles(sender, head.roles())) {
      return parse(text)
          .map(
              parsed -> {
                parsed.message.addProperty("ticket", sender.getTicket());
                parsed.message.addProperty("roles", GSON.toJson(sender.getRoles()));
                return parsed.message.toString();
              })
          .orElse(text);
    }
    return head.ticket().filter(sender.getTicket()::equals).isPresent()
        ? text
        : withTicket(text, head, sender.getTicket());
  }

  /** Replaces the field {@code noteId} of a readable message that has data. */
  static String withNoteId(String text, String noteId) {
    JsonObject message = GSON.fromJson(text, JsonObject.class);
    message.getAsJsonObject("data").addProperty("noteId", noteId);
    return message.toString();
  }

  private static boolean hasRoles(TicketContainer.Entry sender, Optional<String> roles) {
    String text = roles.orElse("");
    try {
      List<?> names = JsonDepth.tooDeep(text) ? List.of(text) : GSON.fromJson(text, List.class);
      return names == null
          || names.stream().allMatch(n -> n instanceof String && sender.getRoles().contains(n));
    } catch (JsonParseException | NumberFormatException e) {
      return false;
    }
  }

  /** Replaces the ticket. Almost every message needs this, so it avoids parsing where possible. */
  public static String withTicket(String text, MessageHead head, String ticket) {
    String shown = '"' + head.ticket().orElse("") + '"';
    int at = text.indexOf(shown);
    if (at >= 0 && text.indexOf(shown, at + 1) < 0) {
      // Copies the text, which can be long, only once.
      return text.replace(shown, '"' + ticket + '"');
    }
    return parse(text)
        .map(
            parsed -> {
              parsed.message.addProperty("ticket", ticket);
              return parsed.message.toString();
            })
        .orElse(text);
  }
}
