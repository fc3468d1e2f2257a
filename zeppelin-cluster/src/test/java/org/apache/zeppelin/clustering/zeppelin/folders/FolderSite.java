// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.folders;

import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Setting;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/** A Zeppelin in TOP/zeppelin, whose account has the home TOP/account. */
final class FolderSite {

  final ZeppelinConfiguration zeppelin = mock(ZeppelinConfiguration.class);
  final List<String> classPath = new ArrayList<>();
  final Path top;
  Config settings;

  FolderSite(Path top) throws IOException {
    this.top = top.toRealPath();
    folder("account");
    file("zeppelin/conf/shiro.ini", "");
    settings = Config.DEFAULTS.with(Settings.DIR, folder("zeppelin/cluster"));
    when(zeppelin.getZeppelinHome()).thenReturn(this.top + "/zeppelin");
    when(zeppelin.getString(ConfVars.ZEPPELIN_NOTEBOOK_DIR)).thenReturn("notebook");
  }

  Path folder(String name) throws IOException {
    return Files.createDirectories(top.resolve(name));
  }

  /** TOP in the text stands for the top folder, here and in {@link #set}. */
  Path file(String name, String text) throws IOException {
    Files.createDirectories(top.resolve(name).getParent());
    return Files.writeString(top.resolve(name), text.replace("TOP", top.toString()));
  }

  <T> void set(Setting<T> setting, String text) {
    settings = settings.with(setting, setting.parse(text.replace("TOP", top.toString()), top));
  }

  ServerFiles files() {
    Path conf = top.resolve("zeppelin/conf");
    return new ServerFiles(zeppelin, settings, conf, List.of(top.resolve("account")), classPath);
  }

  ParagraphFolders folders() {
    return new ParagraphFolders(settings, files());
  }
}
