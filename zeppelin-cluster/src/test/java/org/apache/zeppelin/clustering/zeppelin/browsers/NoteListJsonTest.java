// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.browsers;

import static org.junit.Assert.assertEquals;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.util.List;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.notebook.NoteInfo;
import org.junit.Test;

/** Compares the list of notes with the one that Zeppelin's own JSON gives. */
public class NoteListJsonTest {

  private static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();

  @Test
  public void aPageGetsTheSameDataAsFromZeppelin() {
    NoteInfo odd = new NoteInfo("n2", "/a \"b\"\\\n</script>/Größe 😀");
    for (List<NoteInfo> notes :
        List.of(List.<NoteInfo>of(), List.of(new NoteInfo("n1", "/a"), odd))) {
      Message plain = new Message(Message.OP.NOTES_INFO).put("notes", notes);
      Message own = NoteListJson.message(notes);
      assertEquals(plain.op, own.op);
      assertEquals(data(plain.toJson()), data(own.toJson()));
      assertEquals(data(plain.toJson()), data(PRETTY.toJson(own)));
    }
  }

  private static JsonElement data(String message) {
    return PRETTY.fromJson(message, JsonObject.class).get("data");
  }
}
