// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.google.gson.Gson;
import com.google.gson.GsonBuilder;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.heap.Streamed;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The export of a note without a parser. */
public class ExportBodyTest {

  private static final Gson PRETTY = new GsonBuilder().setPrettyPrinting().create();
  private static final List<String> PIECES =
      List.of("a", ",", "\n", "\"", "\\", "<", "é", "€", "😀", "}", "  \"clusterPersonal\":");

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static String exported(String stored) throws IOException {
    byte[] answer =
        new ExportBody(Streamed.of(stored.getBytes(UTF_8)), UTF_8, FOLDER.getRoot().toPath())
            .whole();
    return PRETTY.fromJson(new String(answer, UTF_8), JsonObject.class).get("body").getAsString();
  }

  private static Map<String, Object> shuffled(Random random, Map<String, Object> fields) {
    List<String> names = new ArrayList<>(new TreeSet<>(fields.keySet()));
    Collections.shuffle(names, random);
    Map<String, Object> some = new LinkedHashMap<>();
    names.stream().skip(random.nextInt(2)).forEach(name -> some.put(name, fields.get(name)));
    return some;
  }

  @Test
  public void anExportHasAllButThePrivateFields() throws IOException {
    for (int seed = 0; seed < 200; seed++) {
      Random random = new Random(seed * 7_919L);
      String text =
          random
              .ints(random.nextInt(seed < 3 ? 200_000 : 3_000), 0, PIECES.size())
              .mapToObj(PIECES::get)
              .collect(Collectors.joining());
      Map<String, Object> info = shuffled(random, Map.of("clusterReceipts", "r", "other", "o"));
      Map<String, Object> note =
          shuffled(
              random,
              Map.of(
                  "paragraphs",
                  List.of(Map.of("text", text)),
                  "info",
                  info,
                  "noteParams",
                  Map.of("clusterJobs", "a form"),
                  "clusterPersonal",
                  List.of(Map.of("text", text)),
                  "clusterJobs",
                  Map.of("jobs", List.of(text))));
      String export = exported(PRETTY.toJson(note).replace("\n", seed % 2 == 0 ? "\n" : "\r\n"));
      note.keySet().removeAll(Set.of("clusterPersonal", "clusterJobs"));
      info.remove("clusterReceipts");
      assertEquals(
          "seed " + seed, PRETTY.toJsonTree(note), PRETTY.fromJson(export, JsonObject.class));
    }
  }

  @Test
  public void onlyAPersonalisedNoteLosesTheStateOfProcesses() throws IOException {
    String note = "{paragraphs:[{%s id:p}], %s config:{personalizedMode:'%s'}}";
    for (boolean personalised : List.of(false, true)) {
      JsonObject whole =
          PRETTY.fromJson(
              String.format(
                  note, "apps:[{output:a}],", "angularObjects:{g:[{x:a}]},", personalised),
              JsonObject.class);
      JsonObject without =
          PRETTY.fromJson(String.format(note, "", "", personalised), JsonObject.class);
      assertEquals(
          personalised ? without : whole,
          PRETTY.fromJson(exported(PRETTY.toJson(whole)), JsonObject.class));
    }
  }

  @Test
  public void aCutFileIsExportedWithoutPersonalCopies() throws IOException {
    String open = "{\n  \"name\": \"kept\",\n";
    String stored = open + "  \"clusterPersonal\": [\n<<<<<<<\n    \"secret\"\n  ]\n}";
    for (int end = 0; end <= open.length(); end++) {
      assertEquals(open.substring(0, end), exported(open.substring(0, end)));
    }
    for (int end = stored.indexOf('['); end < stored.length(); end++) {
      assertEquals(open, exported(stored.substring(0, end)));
    }
  }

  @Test
  public void personalCopiesInAnotherLayoutPreventTheExport() {
    for (int before = 8_160; before < 8_200; before++) {
      String stored = "{" + " ".repeat(before) + "\"clusterPersonal\":[\"secret\"]}";
      assertThrows(IOException.class, () -> exported(stored));
    }
  }
}
