// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;

import com.google.gson.JsonElement;
import com.google.gson.JsonParser;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Several owners send jobs to one session, which executes one at a time. */
public class CancelledJobsCases {
  @ClassRule public static final SharedServers SHARED = StoppedServersIT.SHARED;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static RealCluster cluster;

  @BeforeClass
  public static void start() throws Exception {
    cluster = SHARED.cluster();
    // Server 2 is the only heir of server 1.
    cluster.script("drain", "3");
  }

  @AfterClass
  public static void undrain() throws Exception {
    cluster.script("undrain", "3");
  }

  @Test
  public void aCancelStopsItsOwnCodeAndNotTheWaitingCopy() throws Exception {
    Pair pair = new Pair("copied");
    pair.cancel();
    pair.awaitCopy();
    pair.awaitStatus(pair.endless, "ABORT");
  }

  @Test
  public void aJobStopsAlthoughItsNextOwnerWaitsBehindIt() throws Exception {
    Pair cancelled = new Pair("cancelled");
    Pair removed = new Pair("removed");
    int logged = cluster.log(1).length();
    cluster.script("pause", "1");
    try {
      for (Pair pair : List.of(cancelled, removed)) {
        String line = "Continue job paragraph=" + pair.id + " note=" + pair.endless;
        cluster.awaitText(line, () -> cluster.log(2), line);
      }
    } finally {
      cluster.script("resume", "1");
    }
    cluster.awaitText(
        "a new session of server 1", () -> cluster.log(1).substring(logged), "Session opened");

    cancelled.cancel();
    cancelled.awaitCopy();
    cancelled.awaitStatus(cancelled.endless, "ABORT");
    cluster.delete(2, "/notebook/" + removed.endless);
    removed.awaitCopy();
  }

  /** An endless paragraph of server 1, and behind it one of server 2 with the same id. */
  private static final class Pair {
    private final Path effects = FOLDER.newFile().toPath();
    private final String endless;
    private final String copy;
    private final String id;

    Pair(String name) throws Exception {
      cluster.sampleSetting(name, Map.of("sample.concurrency", "1"));
      String append = "%" + name + " append " + effects;
      endless = cluster.note(1, name, append + " endless\nsleep 600000");
      id = cluster.paragraphIds(1, endless).get(0);
      JsonElement exported =
          JsonParser.parseString(cluster.get(1, "/notebook/export/" + endless).getAsString());
      copy = cluster.post(2, "/notebook/import?notePath=copy-" + name, exported).getAsString();
      cluster.put(2, "/notebook/" + copy + "/paragraph/" + id, Map.of("text", append + " copy"));

      cluster.start(1, endless, id);
      awaitStatus(endless, "RUNNING");
      cluster.await("the code", () -> Files.readAllLines(effects), all -> !all.isEmpty());
      cluster.start(2, copy, id);
      cluster.await(
          "the copy in the process", () -> cluster.statusInProcess(2, name, id), "PENDING"::equals);
    }

    void cancel() throws Exception {
      cluster.delete(2, "/notebook/job/" + endless + "/" + id);
    }

    void awaitCopy() throws Exception {
      awaitStatus(copy, "FINISHED");
      assertEquals(List.of("endless", "copy"), Files.readAllLines(effects));
    }

    void awaitStatus(String note, String status) throws Exception {
      cluster.awaitStatus(2, note, id, status);
    }
  }
}
