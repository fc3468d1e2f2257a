// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.interpreters.GroupRequest;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.UsedInterpreter;
import org.junit.Test;

/** Tests which settings are warmed, and in which order their interpreters are opened. */
public class WarmRulesTest {

  private static final String SCALA = "org.apache.zeppelin.spark.SparkInterpreter";
  private static final String SQL = "org.apache.zeppelin.spark.SparkSqlInterpreter";
  private static final String PYTHON = "org.apache.zeppelin.spark.PySparkInterpreter";
  private static final String PRECODE = "zeppelin.SparkInterpreter.precode";
  private static final String LAUNCHER = "SparkInterpreterLauncher";

  private static boolean spark(String name, String value, boolean ownSession) {
    return new WarmRules("spark", Map.of(name, value)).allows(LAUNCHER, Map.of(), ownSession);
  }

  @Test
  public void whatActsElsewhereIsWarmedOnlyIfItsSettingSaysSo() {
    assertTrue(spark("spark.master", "local[*]", true));
    for (String master : List.of("yarn", "k8s://https://a", "spark://a:7077", "local-cluster[1]")) {
      assertFalse(master, spark("spark.master", master, true) || spark("master", master, true));
      WarmRules none = new WarmRules("spark", Map.of());
      assertFalse(master, none.allows(LAUNCHER, Map.of("SPARK_MASTER", master), true));
    }
    assertFalse(spark("SPARK_SUBMIT_OPTIONS", "--master yarn", true));
    assertFalse(spark(Settings.WARM.key(), "false", true));
    for (List<String> other :
        List.of(
            List.of("jdbc", "StandardInterpreterLauncher"),
            List.of("unknown", "StandardInterpreterLauncher"),
            List.of("python", "YarnInterpreterLauncher"),
            List.of("python", "K8sStandardInterpreterLauncher"),
            List.of("python", ""))) {
      assertFalse(new WarmRules(other.get(0), Map.of()).allows(other.get(1), Map.of(), true));
      WarmRules asked = new WarmRules(other.get(0), Map.of(Settings.WARM.key(), "true"));
      assertTrue(asked.allows(other.get(1), Map.of(), true));
    }
  }

  @Test
  public void whatDependsOnTheFirstUserOrNoteIsNotWarmedForAnother() {
    assertFalse(spark(PRECODE, "val a = 1", true));
    assertTrue(spark("spark.app.name", "#{user}", true));
    assertFalse(spark("spark.app.name", "#{user}", false));
    WarmRules ofNote =
        new WarmRules("spark", Map.of(Settings.WARM.key(), "true", "a", "#{noteId}"));
    assertFalse(ofNote.allows(LAUNCHER, Map.of(), true));
    WarmRules ofUser = new WarmRules("spark", Map.of(Settings.WARM.key(), "true", "a", "#{user}"));
    assertFalse(ofUser.allows(LAUNCHER, Map.of(), false));
  }

  private static List<String> opened(Map<String, String> properties) {
    return new WarmRules("spark", properties)
            .steps(List.of(SCALA, SQL, PYTHON, "Terminal"), List.of(PYTHON, "Terminal", "removed"))
            .stream()
            .filter(WarmUpStep::opens)
            .map(WarmUpStep::className)
            .collect(Collectors.toList());
  }

  @Test
  public void besidesTheDefaultOnlyHarmlessInterpretersWithoutPrecodeAreOpened() {
    assertEquals(List.of(SCALA, SQL), opened(Map.of("zeppelin.PySparkInterpreter.precode", "a")));
    assertEquals(List.of(SCALA, PYTHON, SQL), opened(Map.of()));
    assertEquals(
        List.of(SCALA, PYTHON), opened(Map.of("zeppelin.SparkSqlInterpreter.precode", "a")));
  }

  private static Wish wish(List<String> wanted, long keepMillis) {
    GroupRequest request = new GroupRequest("g", "s", "s", "ann", "note", Map.of(), Set.of());
    List<String> all = List.of(SCALA, SQL, PYTHON);
    return new Wish(
        request,
        "session",
        Set.of(),
        all,
        new WarmRules("spark", Map.of()).steps(all, wanted),
        keepMillis);
  }

  @Test
  public void aLaterWishForAProcessKeepsWhatAnEarlierOneAskedFor() {
    Wishes wishes = new Wishes();
    wishes.add(wish(List.of(PYTHON), 9), 0, 100);
    wishes.add(wish(List.of(), 0), 1, 10);

    Wish both = wishes.due(50).get(0);
    assertEquals(9, both.keepMillis());
    assertEquals(
        List.of(SCALA, SQL, PYTHON),
        both.steps().stream()
            .takeWhile(WarmUpStep::opens)
            .map(WarmUpStep::className)
            .collect(Collectors.toList()));
  }

  @Test
  public void anInterpreterThatIsUsedAgainStaysAmongTheLastOnes() {
    InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
    int commits = 0;
    for (String name : "a b a b c d a e f".split(" ")) {
      for (Command command :
          LastUsed.add(metadata.local(), "ann", new UsedInterpreter(name, "class", ""))) {
        commits++;
        metadata.apply(command);
      }
    }
    assertEquals(
        "fead",
        LastUsed.of(metadata.local(), "ann").stream()
            .map(UsedInterpreter::getSettingId)
            .collect(Collectors.joining()));
    assertEquals(7, commits);
  }
}
