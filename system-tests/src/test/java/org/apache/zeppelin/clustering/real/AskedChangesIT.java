// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.ClassRule;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Suite.SuiteClasses;

/**
 * Runs the test classes in which commands and faults must change nothing else in the public notes
 * of three servers. Notes stay after each class.
 */
@RunWith(SuiteOfCases.class)
@SuiteClasses({
  AskedChangesCases.class,
  HistoryCases.class,
  KeptHistoryCases.class,
  LossesCases.class,
  LostDiskCases.class,
  LastUsersCases.class
})
public class AskedChangesIT {

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers(
          // The cases run no %md, and choose the owners of their notes.
          Launcher.with(Unusual.NO_WARMING, Unusual.FIXED_OWNERS),
          "zeppelin.notebook.cron.enable=true",
          "zeppelin.cluster.notes.storage=auto",
          "1:zeppelin.cluster.note.idle.ms=2000") {
        @Override
        String[] options(TemporaryFolder files) throws IOException {
          Path shiro = files.newFile().toPath();
          Logins.write(shiro);
          return settingsAnd("--shiro", shiro.toString());
        }

        /** Zeppelin 0.10.0 needs this to convert Jupyter notebooks on Java 17. */
        @Override
        Map<String, String> environment(TemporaryFolder files) {
          String opens = " --add-opens=java.base/java.lang=ALL-UNNAMED";
          return Map.of("ZEPPELIN_JAVA_OPTS", RealCluster.FAST_START + opens);
        }

        /** A server writes its copy of this note a minute after the last change. */
        @Override
        void begin() throws IOException, InterruptedException {
          cluster().as(1, "ann", "spring").note(1, "copied", "%sample echo copied");
        }

        @Override
        void cleanUp() throws IOException, InterruptedException {
          cluster().awaitOnline(SERVERS);
        }
      };

  static String note(String word) {
    return "{\"paragraphs\":[{\"text\":\"%md " + word + "\"}]}";
  }

  static String exported(String word) {
    return note(word).replace("}]", ",\"id\":\"paragraph_1\"}]");
  }

  static String scheduled(String word, String cron, String user) {
    String config = new Gson().toJson(Map.of("cron", cron, "cronExecutingUser", user));
    return "{\"config\":" + config + "," + note(word).substring(1);
  }

  static String jupyter(String word) {
    return ("{'nbformat':4,'metadata':{},'cells':[{'cell_type':'code','outputs':[],'source':['"
            + word
            + "']}]}")
        .replace('\'', '"');
  }
}
