// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.util.List;
import org.apache.zeppelin.jupyter.nbformat.DisplayData;
import org.junit.Test;

/** Uses only Zeppelin's converter of outputs: that of notebooks needs --add-opens on Java 17. */
public class JupyterNotebookTest {
  private static final Gson GSON = new Gson();
  private static final String PLOTLY = "'application/vnd.plotly.v1+json':{'data':[{'x':[1.5]}]}";

  private static List<String> warnings(String notebook) {
    return JupyterNotebook.prepare(GSON.fromJson(notebook, JsonObject.class));
  }

  private static void assertShown(String data, String text, String... warnings) {
    JsonObject notebook =
        GSON.fromJson("{'cells':[{'outputs':[{'data':{" + data + "}}]}]}", JsonObject.class);
    assertEquals(List.of(warnings), JupyterNotebook.prepare(notebook));
    JsonObject cell = notebook.getAsJsonArray("cells").get(0).getAsJsonObject();
    DisplayData output = GSON.fromJson(cell.getAsJsonArray("outputs").get(0), DisplayData.class);
    assertEquals(text, output.toZeppelinResult().getData());
  }

  @Test
  public void aPlotlyOutputIsConverted() {
    String lost = "Zeppelin cannot show an output of the type application/vnd.plotly.v1+json";
    assertShown(PLOTLY, lost, lost);
    assertShown("'text/html':['chart']," + PLOTLY, "chart");
    assertShown(PLOTLY + ",'text/html':['chart']", "chart");
    assertShown(PLOTLY + ",'text/plain':'Figure'", "Figure");
    assertShown("", "");
  }

  @Test
  public void onlyAnotherKernelGetsAWarning() {
    for (String other : List.of("'kernelspec':{'language':'R'}", "'language_info':{'name':'R'}")) {
      assertTrue(warnings("{'metadata':{" + other + "}}").get(0).contains("notebook is R,"));
    }
    for (String python : List.of("", "'name':'python3'", "'name':'ml','language':'Python'")) {
      assertEquals(List.of(), warnings("{'metadata':{'kernelspec':{" + python + "}}}"));
    }
  }

  @Test
  public void aDamagedNotebookIsLeftToTheConverter() {
    assertEquals(List.of(), warnings("{'metadata':7,'cells':[7,{'outputs':[null,{'data':7}]}]}"));
  }
}
