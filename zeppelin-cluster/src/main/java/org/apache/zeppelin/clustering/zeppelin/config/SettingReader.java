// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.util.Objects;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;

/**
 * Finds settings in the same order as Zeppelin: environment variables (ZEPPELIN_CLUSTER_...),
 * system properties, zeppelin-site.xml.
 */
@TouchesZeppelin("read the settings")
final class SettingReader implements Config.Source {

  final Installed installed = new Installed();
  private final ZeppelinConfiguration configuration;
  private final Environment environment;

  SettingReader(ZeppelinConfiguration configuration) {
    this(configuration, new Environment(System.getenv()));
  }

  SettingReader(ZeppelinConfiguration configuration, Environment environment) {
    this.configuration = configuration;
    this.environment = environment;
  }

  @Override
  public String text(String name, String otherwise) {
    // No variable has an empty name.
    String variable = environment.isOfService(Setting.variable(name)) ? "" : Setting.variable(name);
    String value = configuration.getString(variable, name, otherwise);
    return value == null ? otherwise : value.trim();
  }

  @Override
  public String place(String name) {
    return place(name, Setting.variable(name));
  }

  /**
   * @param variable its environment variable; Zeppelin's own settings have irregular ones
   */
  String place(String name, String variable) {
    if (environment.names().contains(variable)) {
      return Objects.equals(System.getenv(variable), installed.values.get(name))
          ? "install.sh --set"
          : "the environment variable " + variable;
    }
    if (System.getProperty(name) == null) {
      return "zeppelin-site.xml";
    }
    if (installed.hidden.contains(name)) {
      return "install.sh --set-from";
    }
    return installed.values.containsKey(name) ? "install.sh --set" : "the Java option -D" + name;
  }
}
