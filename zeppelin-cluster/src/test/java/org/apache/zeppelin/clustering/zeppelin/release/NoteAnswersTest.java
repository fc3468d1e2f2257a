// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonSerializer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import org.apache.zeppelin.notebook.Note;
import org.junit.Test;

/** The JSON of answers that contain a whole note. */
public class NoteAnswersTest {

  @Test
  public void theTextIsThatOfGson() throws IOException {
    Note note = Note.fromJson("n", "{\"paragraphs\":[{\"id\":\"1\"}]}");
    for (String text : List.of("", "<a>\n".repeat(30_000), "x😀".repeat(50_000))) {
      note.getParagraph(0).setText(text);
      Object answer = Map.of("body", note);
      assertEquals(new Gson().toJson(answer), NoteAnswers.json(null, answer));
    }
  }

  @Test
  public void aFullHeapGivesAnErrorForTheUser() {
    JsonSerializer<String> exhausting =
        (text, type, context) -> {
          throw new OutOfMemoryError("of the test");
        };
    Gson gson = new GsonBuilder().registerTypeAdapter(String.class, exhausting).create();
    Exception error = assertThrows(UncheckedIOException.class, () -> NoteAnswers.json(gson, ""));
    assertTrue(error.getCause().getMessage().contains("raise -Xmx"));
  }
}
