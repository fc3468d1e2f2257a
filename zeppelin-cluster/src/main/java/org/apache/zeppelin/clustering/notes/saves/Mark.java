// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The field that the script of a page adds to each message. Immutable. */
public final class Mark {
  private static final Pattern FORM =
      Pattern.compile(
          "(open|change|other) (\\w{1,64}) (\\d{1,15}) (\\d{1,15})(?: (\\S{1,32}) (\\S{1,32}))?");

  private static final String RECEIPT = "{\"op\":\"CLUSTER_RECEIPT\",\"data\":";

  enum Kind {
    /** Opens a note, and begins a round. */
    OPEN,
    /** Changes the open note, which records the number. */
    CHANGE,
    OTHER
  }

  /** What a receipt reports. */
  public enum Outcome {
    /** The note follows. */
    OPENING,
    DONE,
    /** Follows {@link #DONE} for a change. */
    SAVED,
    /** Not executed, because the paragraph has another text. */
    STALE,
    /** Not executed. The page begins a new round, and sends the message again. */
    AGAIN,
    /** Possibly executed. The page learns that in its next round. */
    FAILED,
    /** A repetition would be refused, too. */
    REFUSED
  }

  final Kind kind;
  final String page;

  /** The number of the page's last opening; 0 if it has no note open. */
  final long round;

  final long number;

  /** The digests of a paragraph's text before and after the change. */
  final Optional<String> before;

  final Optional<String> after;

  private Mark(Matcher parts) {
    this.kind = Kind.valueOf(parts.group(1).toUpperCase(Locale.ROOT));
    this.page = parts.group(2);
    this.round = Long.parseLong(parts.group(3));
    this.number = Long.parseLong(parts.group(4));
    this.before = Optional.ofNullable(parts.group(5));
    this.after = Optional.ofNullable(parts.group(6));
  }

  /** Returns empty for any other text. Such a message is handled like that of any client. */
  public static Optional<Mark> parse(String text) {
    return Optional.of(FORM.matcher(text)).filter(Matcher::matches).map(Mark::new);
  }

  /** Creates the message that tells the page an outcome. */
  public String receipt(Outcome outcome, Map<String, ?> details) {
    JsonObject data = new JsonObject();
    data.addProperty("outcome", outcome.name().toLowerCase(Locale.ROOT));
    data.addProperty("number", number);
    details.forEach(
        (name, value) ->
            data.add(
                name,
                value instanceof Number
                    ? new JsonPrimitive((Number) value)
                    : new JsonPrimitive(value.toString())));
    return RECEIPT + data + "}";
  }

  public static boolean isReceipt(String message) {
    return message.startsWith(RECEIPT);
  }

  public static boolean announcesNote(String message) {
    return message.startsWith(RECEIPT + "{\"outcome\":\"opening\"");
  }
}
