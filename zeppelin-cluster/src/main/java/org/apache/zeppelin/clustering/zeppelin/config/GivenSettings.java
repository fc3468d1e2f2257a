// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.config.UnknownSettings;
import org.apache.zeppelin.clustering.config.ZeppelinValues;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.words.Words;
import org.apache.zeppelin.clustering.zeppelin.release.SiteSettings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/**
 * What the administrator has set, for people: the values, and the mistakes in their names and
 * files. Unlike {@link ClusterSettings}, this works with invalid values and without a cluster.
 */
@TouchesZeppelin("read the settings")
public final class GivenSettings {

  private static final Pattern SECRET =
      Pattern.compile("(?i)password|secret|token|key(?!store|tab)|connectionString|[@?]");

  private final ZeppelinConfiguration zeppelin;
  private final SettingReader reader;
  private final List<InvalidSettingException> invalid = new ArrayList<>();
  private final Config config;

  public GivenSettings(ZeppelinConfiguration zeppelin) {
    this.zeppelin = zeppelin;
    this.reader = new SettingReader(zeppelin);
    this.config =
        Config.read(reader, Path.of(zeppelin.getAbsoluteDir(".")).normalize(), invalid::add);
  }

  /** The values, with the default for each invalid one. */
  public Config config() {
    return config;
  }

  /** Key, value and place of each setting that differs from its default; the module's first. */
  public List<List<String>> changed() {
    List<List<String>> rows = new ArrayList<>();
    for (Setting<?> setting : Settings.ofServers()) {
      config
          .place(setting)
          .ifPresent(place -> rows.add(List.of(setting.key(), config.text(setting), place)));
    }
    for (ConfVars own : ConfVars.values()) {
      String key = own.getVarName();
      String value = zeppelin.getString(own.name(), key, null);
      if (value != null && !key.startsWith("zeppelin.cluster.") && !isDefault(own, value)) {
        boolean secret =
            reader.installed.hidden.contains(key) || SECRET.matcher(key + value).find();
        rows.add(List.of(key, secret ? "(hidden)" : value, reader.place(key, own.name())));
      }
    }
    return rows;
  }

  private static boolean isDefault(ConfVars own, String value) {
    Object number = own.getIntValue() != -1 ? own.getIntValue() : own.getLongValue();
    return own.getStringValue() == null
        ? value.equals(number.toString()) || value.equals("" + own.getBooleanValue())
        : value.equals(own.getStringValue());
  }

  /** The errors of all values with which no server starts. */
  public List<String> invalid() {
    return invalid.stream().map(Exception::getMessage).collect(Collectors.toList());
  }

  /** Sentences about what is ignored. A server starts nevertheless. */
  public List<String> problems() {
    List<String> problems = new ArrayList<>(UnknownSettings.warnings(keys()));
    problems.replaceAll(sentence -> Words.printable(sentence) + ".");
    problems.addAll(problemsOfFiles());
    return problems;
  }

  /** About variables that may belong to other programs. No final full stop. */
  public List<String> warnings() {
    Set<String> names = new TreeSet<>(new Environment(System.getenv()).names());
    reader.installed.values.keySet().forEach(key -> names.remove(Setting.variable(key)));
    return UnknownSettings.ofVariables(names);
  }

  private Set<String> keys() {
    Set<String> keys = new TreeSet<>(SiteSettings.names(zeppelin));
    keys.addAll(System.getProperties().stringPropertyNames());
    keys.addAll(reader.installed.values.keySet());
    return keys;
  }

  /**
   * Says why a key that install.sh is about to store would not have the effect that it seems to.
   */
  public Optional<String> refusal(String key) {
    Optional<ConfVars> own =
        Stream.of(ConfVars.values()).filter(each -> each.getVarName().equals(key)).findFirst();
    if (key.startsWith("zeppelin.cluster.")) {
      return unknown(key)
          .or(() -> overridden(key, Setting.variable(key), reader.installed.values.get(key)));
    }
    if (own.isEmpty()) {
      // Plugins have further settings.
      List<String> known =
          Stream.of(ConfVars.values()).map(ConfVars::getVarName).collect(Collectors.toList());
      return unknown(key)
          .or(() -> UnknownSettings.misspelled(key, known).map(sentence -> sentence + "."));
    }
    return overridden(key, own.get().name(), System.getProperty(key))
        .or(() -> wrongForm(own.get()));
  }

  private static Optional<String> unknown(String key) {
    return UnknownSettings.warnings(List.of(key)).stream()
        .map(sentence -> sentence + ".")
        .findFirst();
  }

  /**
   * @param stored null if the key is not stored
   */
  private static Optional<String> overridden(String key, String variable, String stored) {
    // Java decodes variables by the locale, so only ASCII can be compared.
    return Optional.ofNullable(System.getenv(variable))
        .filter(value -> stored != null && stored.matches("\\p{ASCII}*") && !value.equals(stored))
        .map(
            value ->
                key
                    + " would have no effect, because the environment variable "
                    + variable
                    + " overrides it. Remove that, usually from zeppelin-env.sh.");
  }

  /** Zeppelin declares its times as Integer, and some numbers as String. */
  private static Class<?> type(ConfVars own) {
    if (own.getLongValue() != -1) {
      boolean units =
          Stream.of(ZeppelinConfiguration.class.getMethods())
              .anyMatch(method -> method.getName().equals("getTime"));
      return units ? Duration.class : Long.class;
    }
    return String.valueOf(own.getStringValue()).matches("\\d+") ? Integer.class : own.getVarClass();
  }

  private Optional<String> wrongForm(ConfVars own) {
    String key = own.getVarName();
    return Optional.ofNullable(System.getProperty(key))
        .flatMap(
            any -> ZeppelinValues.expected(key, type(own), zeppelin.getString(own.name(), key, "")))
        .map(
            forms ->
                key
                    + " has an invalid value; use "
                    + forms
                    + ". It is set in "
                    + reader.place(key, own.name())
                    + ".");
  }

  /**
   * Sentences about what Zeppelin ignores in its files. Works also if Zeppelin cannot read them.
   */
  public static List<String> problemsOfFiles() {
    Installed installed = new Installed();
    List<String> problems =
        new ArrayList<>(EnvFile.problems(installed.read(EnvFile.NAME), System.getenv().keySet()));
    installed.conf.map(SiteFile::problems).ifPresent(problems::addAll);
    problems.replaceAll(sentence -> Words.printable(sentence) + ".");
    return problems;
  }
}
