// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.Test;

/**
 * Gives every setting its {@link Spellings}, on a server and as a property of an interpreter.
 * {@code AdministratorIT} sends them through the files, the variables and install.sh.
 */
public class SettingsPropertyTest {

  private static final Path HOME = Path.of("/home");
  private static final int ROUNDS = 20;

  private final Random random = new Random(82);

  private Spellings spellings(Setting<?> setting) {
    return Spellings.of(
        setting, random, setting == Settings.NOTES_COPY_DIR ? HOME.resolve("cluster") : HOME);
  }

  @Test
  public void aServerUnderstandsEachUsualSpelling() {
    for (Setting<?> setting : Settings.ofServers()) {
      Path base = setting == Settings.NOTES_COPY_DIR ? HOME.resolve("cluster") : HOME;
      for (int round = 0; round < ROUNDS; round++) {
        Spellings value = spellings(setting);
        for (String text : value.right) {
          assertEquals(setting + "=" + text, value.meant, Setting.show(setting.parse(text, base)));
        }
      }
    }
  }

  @Test
  public void aServerNamesTheKeyAndThePlaceOfEachMistake() {
    Map<String, List<String>> wrong = new HashMap<>();
    Settings.ofServers().forEach(setting -> wrong.put(setting.key(), spellings(setting).wrong));
    wrong.values().removeIf(List::isEmpty);
    for (int round = 0;
        round < wrong.values().stream().mapToInt(List::size).max().orElseThrow();
        round++) {
      Map<String, String> texts = new TreeMap<>();
      for (Map.Entry<String, List<String>> each : wrong.entrySet()) {
        texts.put(each.getKey(), each.getValue().get(round % each.getValue().size()));
      }
      List<InvalidSettingException> errors = new ArrayList<>();
      Config.read(TestConfig.source(texts), HOME, errors::add);
      for (InvalidSettingException error : errors) {
        assertTrue(
            error.getMessage(),
            error.getMessage().matches(error.key() + "=.*; .* It is set in the test\\."));
        texts.remove(error.key());
      }
      assertEquals("silently misread", Map.of(), texts);
    }
  }

  @Test
  public void propertiesOfAnInterpreterFollowTheSameRules() {
    for (Setting<?> setting :
        Settings.all().filter(Setting::isOfInterpreters).collect(Collectors.toList())) {
      Spellings value = spellings(setting);
      for (String text : value.right) {
        assertEquals(text, value.meant, Setting.show(setting.in(Map.of(setting.key(), text))));
        assertEquals(text, Optional.empty(), InterpreterProperties.fault(setting.key(), text));
      }
      for (String text : value.wrong) {
        assertTrue(
            setting + "=" + text, InterpreterProperties.fault(setting.key(), text).isPresent());
      }
    }
  }

  @Test
  public void eachSlipInAKeyIsReported() {
    Set<String> keys = Settings.all().map(Setting::key).collect(Collectors.toSet());
    Settings.all()
        .forEach(
            setting -> {
              String key = setting.key();
              int at = 3 + random.nextInt(key.length() - 3);
              for (String slip :
                  List.of(
                      key.substring(0, at) + key.substring(at + 1),
                      "Z" + key.substring(1),
                      key + " ",
                      "\u00a0" + key,
                      key.replace('.', '-'),
                      Setting.variable(key),
                      key.substring(0, at) + "_" + key.substring(at))) {
                assertFalse(slip, keys.contains(slip));
                assertTrue(
                    slip,
                    setting.isOfServers()
                        ? !UnknownSettings.warnings(List.of(slip)).isEmpty()
                        : InterpreterProperties.fault(slip, "1").isPresent());
              }
              assertEquals(
                  key, setting.isOfServers(), UnknownSettings.warnings(List.of(key)).isEmpty());
              assertEquals(
                  key,
                  setting.isOfInterpreters(),
                  InterpreterProperties.fault(key, "x")
                      .filter(fault -> fault.contains("no effect"))
                      .isEmpty());
            });
  }

  @Test
  public void aRefusedPathNamesTheValueThatKeepsItsFiles() {
    String tilde = refusalOfDirectory("~/cluster");
    assertTrue(tilde, tilde.contains("'/home/~/cluster'") && tilde.contains("set exactly that"));
    assertEquals(Path.of("/home/~/cluster"), Settings.DIR.parse("/home/~/cluster", HOME));
    // No value can name this directory.
    String variable = refusalOfDirectory("$HOME/cluster");
    assertTrue(variable, variable.contains("'/home/$HOME/cluster'") && variable.contains("move"));
    assertFalse(variable, variable.contains("set exactly that"));
  }

  private static String refusalOfDirectory(String text) {
    return assertThrows(InvalidSettingException.class, () -> Settings.DIR.parse(text, HOME))
        .getMessage();
  }

  @Test
  public void serversAreComparedByValueAndNotBySpelling() {
    Config config =
        TestConfig.read(
            Map.of(
                Settings.IDLE_TIMEOUT_MS.key(),
                "2h",
                Settings.SESSION_TIMEOUT_MS.key(),
                "5000",
                Settings.WEIGHT.key(),
                "2"));
    assertEquals(Map.of(Settings.IDLE_TIMEOUT_MS.key(), "7200000"), config.sameOnAllServers());
  }
}
