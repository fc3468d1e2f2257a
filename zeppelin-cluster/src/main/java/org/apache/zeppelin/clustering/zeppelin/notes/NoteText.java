// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Ascii;
import com.google.common.base.Joiner;
import com.google.common.base.Throwables;
import com.google.common.collect.ImmutableList;
import com.google.common.collect.Iterables;
import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonNull;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonToken;
import java.io.EOFException;
import java.io.IOException;
import java.io.StringReader;
import java.time.DateTimeException;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.web.JsonDepth;
import org.apache.zeppelin.interpreter.InterpreterResult;
import org.apache.zeppelin.jupyter.JupyterUtil;
import org.apache.zeppelin.scheduler.Job;

/**
 * Reads a file as people and programs write it, and converts it to the JSON that Zeppelin reads.
 * Refusals are {@link IllegalArgumentException}s with the line and the cause.
 */
@TouchesZeppelin("convert Jupyter notebooks, and check imported files")
final class NoteText {
  static final String PARAGRAPHS = "paragraphs";

  private static final Gson GSON = new Gson();
  private static final Pattern PLACE =
      Pattern.compile("(.{0,200}?) at line (\\d+) column \\d+ path (\\S*)");
  private static final Pattern BAD_DATE = Pattern.compile("Unparsable date: (\".{0,80}?\")");
  private static final List<String> DATES =
      List.of("dateCreated", "dateUpdated", "dateStarted", "dateFinished");
  private static final DateTimeFormatter ZEPPELIN_DATE =
      DateTimeFormatter.ofPattern("yyyy-MM-dd HH:mm:ss.SSS", Locale.ROOT);

  /** The caller may change it. */
  final JsonObject json;

  final boolean jupyter;
  final List<String> warnings;
  private final String text;

  /** Those of Zeppelin's class, which not all releases have. */
  private enum ApplicationStatus {
    LOADING,
    LOADED,
    UNLOADING,
    UNLOADED,
    ERROR
  }

  NoteText(String file) {
    text = withoutTrailingCommas(file);
    JsonObject top = object(text);
    // The answers of GET /api/notebook/ID and /api/notebook/export/ID.
    if (!top.has(PARAGRAPHS) && top.has("status") && top.has("body")) {
      JsonElement body = top.get("body");
      top = object(body.isJsonPrimitive() ? body.getAsString() : body.toString());
    }
    jupyter = top.has("cells");
    warnings = jupyter ? JupyterNotebook.prepare(top) : List.of();
    json = jupyter ? converted(top) : top;
    if (!(json.get(PARAGRAPHS) instanceof JsonArray)) {
      throw refusal(lineOf("$." + PARAGRAPHS), "it has no list \"paragraphs\"");
    }
    JsonArray paragraphs = json.getAsJsonArray(PARAGRAPHS);
    for (int i = 0; i < paragraphs.size(); i++) {
      if (!paragraphs.get(i).isJsonObject()) {
        throw refusal(lineOf("$.paragraphs[" + i + "]"), "paragraph " + (i + 1) + " is no object");
      }
      JsonObject paragraph = paragraphs.get(i).getAsJsonObject();
      DATES.stream()
          .filter(field -> paragraph.get(field) instanceof JsonPrimitive)
          .forEach(field -> paragraph.addProperty(field, date(paragraph.get(field).getAsString())));
      constant(paragraph, "status", Job.Status.values());
      objects(paragraph.get("apps"))
          .forEach(app -> constant(app, "status", ApplicationStatus.values()));
      for (JsonObject results : objects(paragraph.get("results"))) {
        constant(results, "code", InterpreterResult.Code.values());
        objects(results.get("msg"))
            .forEach(message -> constant(message, "type", InterpreterResult.Type.values()));
      }
    }
  }

  /** Returns the value if it is an object, or the objects in it if it is an array. */
  private static List<JsonObject> objects(JsonElement value) {
    Iterable<JsonElement> all =
        value instanceof JsonArray ? value.getAsJsonArray() : Collections.singleton(value);
    return ImmutableList.copyOf(Iterables.filter(all, JsonObject.class));
  }

  /** Zeppelin's parser reads an unknown constant as null, with which the note can fail to open. */
  private void constant(JsonObject owner, String field, Enum<?>[] constants) {
    JsonElement given = owner.get(field);
    if (given instanceof JsonPrimitive && !given.getAsString().isBlank()) {
      String name = given.getAsString().strip().toUpperCase(Locale.ROOT);
      if (Stream.of(constants).map(Enum::name).noneMatch(name::equals)) {
        Matcher place =
            Pattern.compile(field + "\\W+" + Pattern.quote(given.getAsString())).matcher(text);
        throw refusal(
            place.find() ? line(text, place.start()) : 0,
            Ascii.truncate(given.toString(), 80, "...")
                + " is no "
                + field
                + ". Write one of "
                + Joiner.on(", ").join(constants));
      }
      owner.addProperty(field, name);
    } else if (given instanceof JsonPrimitive || given instanceof JsonNull) {
      owner.remove(field);
    }
  }

  /** Returns a field of a note that is an object. Adds the field if it is missing. */
  static JsonObject part(JsonObject note, String field) {
    if (!(note.get(field) instanceof JsonObject)) {
      note.add(field, new JsonObject());
    }
    return note.getAsJsonObject(field);
  }

  /** Keeps all positions. Skips the strings and comments that Gson accepts. */
  private static String withoutTrailingCommas(String file) {
    StringBuilder clean = new StringBuilder(file);
    int depth = 0;
    int last = 0;
    for (int at = 0; at < file.length(); at++) {
      char c = file.charAt(at);
      if (c == '#' || file.startsWith("//", at)) {
        at = endOf(file, "\n", at);
      } else if (file.startsWith("/*", at)) {
        at = endOf(file, "*/", at + 2);
      } else if (!Character.isWhitespace(c)) {
        if (file.startsWith("<<<<<<<", at)) {
          throw refusal(
              line(file, at), "it has the marks of a merge conflict. Resolve the conflict");
        } else if ((c == '"' || c == '\'') && "{[,:;=>".indexOf(file.charAt(last)) >= 0) {
          at = endOfString(file, at);
        } else if ((c == '{' || c == '[') && ++depth > JsonDepth.MAX) {
          throw tooDeep(line(file, at));
        } else if (c == '}' || c == ']') {
          depth--;
          if (file.charAt(last) == ',') {
            clean.setCharAt(last, ' ');
          }
        }
        last = at;
      }
    }
    return clean.toString();
  }

  private static int endOf(String file, String mark, int from) {
    int at = file.indexOf(mark, from);
    return at < 0 ? file.length() : at + mark.length() - 1;
  }

  private static int endOfString(String file, int start) {
    int at = start + 1;
    while (at < file.length() && file.charAt(at) != file.charAt(start)) {
      at += file.charAt(at) == '\\' ? 2 : 1;
    }
    return at;
  }

  private static int line(String file, int at) {
    return 1 + (int) file.chars().limit(at).filter(c -> c == '\n').count();
  }

  private static int line(JsonReader reader) {
    Matcher place = PLACE.matcher(reader.toString());
    return place.lookingAt() ? Integer.parseInt(place.group(2)) : 0;
  }

  private static JsonReader reader(String text) {
    JsonReader reader = new JsonReader(new StringReader(text));
    reader.setLenient(true);
    return reader;
  }

  private static JsonObject object(String text) {
    if (JsonDepth.tooDeep(text)) {
      throw tooDeep(0);
    }
    JsonReader reader = reader(text);
    try {
      if (reader.peek() != JsonToken.BEGIN_OBJECT) {
        throw refusal(line(reader), "it does not begin with {");
      }
      JsonElement value = GSON.getAdapter(JsonElement.class).read(reader);
      if (reader.peek() != JsonToken.END_DOCUMENT) {
        throw refusal(line(reader), "more text follows the first object");
      }
      return value.getAsJsonObject();
    } catch (EOFException e) {
      throw refusal(line(reader), text.isBlank() ? "it is empty" : "it ends too early");
    } catch (IOException | NumberFormatException e) {
      Matcher place = PLACE.matcher(String.valueOf(e.getMessage()));
      String cause = place.lookingAt() ? place.group(1) : "invalid escape sequence";
      throw refusal(
          line(reader),
          cause
              .toLowerCase(Locale.ROOT)
              .replaceFirst(
                  "unterminated (object|array)", "a comma or a closing bracket is missing"));
    }
  }

  /** Converts a Jupyter notebook as Zeppelin's start page does. */
  private static JsonObject converted(JsonObject notebook) {
    try {
      JsonObject note =
          object(new JupyterUtil().getJson(notebook.toString(), "", "%python", "%md"));
      // They differ in each conversion, so the note would never equal its file.
      note.getAsJsonArray(PARAGRAPHS).forEach(each -> each.getAsJsonObject().remove("id"));
      return note;
    } catch (RuntimeException e) {
      Throwable root = Throwables.getRootCause(e);
      String cause =
          root instanceof NullPointerException
              ? "\"metadata\" is missing, or the \"source\" or \"outputs\" of a cell"
              : String.valueOf(root.getMessage())
                  .replaceFirst(
                      ".* subtype named (.*);.*", "a cell or output has the unknown type '$1'")
                  .replaceFirst("For input string: (.*)", "$1 is no whole number")
                  .replaceFirst(" at line \\d+ column \\d+ path", " at");
      throw new IllegalArgumentException(
          "The file is not a Jupyter notebook that Zeppelin can convert: "
              + Ascii.truncate(cause, 200, "..."),
          e);
    }
  }

  /**
   * Converts ISO 8601, and leaves other formats to Zeppelin. Without an offset, a time is local.
   */
  private static String date(String given) {
    String iso =
        given
            .strip()
            .replaceFirst("^([0-9-]{10}) ", "$1T")
            .replaceFirst("^[0-9-]{10}$", "$0T00:00")
            .replaceFirst("([+-]\\d\\d)(\\d\\d)$", "$1:$2");
    try {
      TemporalAccessor time =
          DateTimeFormatter.ISO_DATE_TIME.parseBest(iso, OffsetDateTime::from, LocalDateTime::from);
      return ZEPPELIN_DATE.format(
          time instanceof OffsetDateTime
              ? ((OffsetDateTime) time).atZoneSameInstant(ZoneId.systemDefault())
              : time);
    } catch (DateTimeException e) {
      // Zeppelin's REST API writes a comma after the year since Java 9, and a narrow space before
      // PM since Java 20. Its parser reads neither.
      return given.isBlank()
          ? null
          : given.replace('\u202f', ' ').replaceFirst("(\\d{4}), ", "$1 ");
    }
  }

  /** Explains a failure of Zeppelin's parser, whose own message contains the whole note. */
  IllegalArgumentException explain(Exception failure) {
    String cause = String.valueOf(Throwables.getRootCause(failure).getMessage());
    Matcher date = BAD_DATE.matcher(cause);
    if (date.lookingAt()) {
      int at = text.indexOf(date.group(1));
      return refusal(
          at < 0 ? 0 : line(text, at),
          date.group(1) + " is no date. Write it as 2026-01-31T08:00:00Z");
    }
    Matcher place = PLACE.matcher(cause);
    if (place.lookingAt()) {
      String types = place.group(1).replace("BEGIN_", "").toLowerCase(Locale.ROOT);
      return refusal(
          lineOf(place.group(3)), place.group(3) + " has the wrong type (" + types + ")");
    }
    return refusal(0, Ascii.truncate(cause, 200, "..."));
  }

  /** Returns 0 if the file has no value with this path. */
  private int lineOf(String path) {
    JsonReader reader = reader(text);
    try {
      for (JsonToken next = reader.peek(); next != JsonToken.END_DOCUMENT; next = reader.peek()) {
        if (reader.getPath().equals(path)) {
          return line(reader);
        }
        switch (next) {
          case BEGIN_ARRAY:
            reader.beginArray();
            break;
          case END_ARRAY:
            reader.endArray();
            break;
          case BEGIN_OBJECT:
            reader.beginObject();
            break;
          case END_OBJECT:
            reader.endObject();
            break;
          case NAME:
            reader.nextName();
            break;
          default:
            reader.skipValue();
        }
      }
      return 0;
    } catch (IOException e) {
      throw new IllegalStateException("The text was read before", e);
    }
  }

  private static IllegalArgumentException tooDeep(int line) {
    return refusal(line, "it nests deeper than " + JsonDepth.MAX + " levels");
  }

  private static IllegalArgumentException refusal(int line, String cause) {
    return new DamagedException((line > 0 ? "in line " + line + ", " : "") + cause);
  }

  /** The refusal of a text that is not the JSON of a note. */
  static final class DamagedException extends IllegalArgumentException {
    private static final long serialVersionUID = 1;

    DamagedException(String cause) {
      super("The file is not the JSON of a note: " + cause);
    }
  }
}
