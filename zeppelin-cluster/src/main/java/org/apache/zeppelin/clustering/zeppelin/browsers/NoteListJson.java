// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import com.google.gson.TypeAdapter;
import com.google.gson.annotations.JsonAdapter;
import com.google.gson.stream.JsonReader;
import com.google.gson.stream.JsonWriter;
import java.io.IOException;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.NoteInfo;

/**
 * A list of notes that is converted to JSON once. Zeppelin converts a message again for each page
 * of a user, by reflection and with indentation.
 */
@TouchesZeppelin("send the list of notes to pages")
@JsonAdapter(NoteListJson.Verbatim.class)
public final class NoteListJson {

  private final String json;

  private NoteListJson(String json) {
    this.json = json;
  }

  /** Returns the message that gives a page this list. */
  public static Message message(List<NoteInfo> notes) {
    StringWriter text = new StringWriter();
    try (JsonWriter out = new JsonWriter(text)) {
      out.beginArray();
      for (NoteInfo note : notes) {
        out.beginObject().name("id").value(note.getId());
        out.name("path").value(note.getPath()).endObject();
      }
      out.endArray();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return new Message(Message.OP.NOTES_INFO).put("notes", new NoteListJson(text.toString()));
  }

  static final class Verbatim extends TypeAdapter<NoteListJson> {
    @Override
    public void write(JsonWriter out, NoteListJson list) throws IOException {
      out.jsonValue(list.json);
    }

    @Override
    public NoteListJson read(JsonReader in) {
      throw new UnsupportedOperationException("Lists of notes are only sent");
    }
  }
}
