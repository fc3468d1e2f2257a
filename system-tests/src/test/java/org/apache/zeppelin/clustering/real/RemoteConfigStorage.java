// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterInfoSaving;
import org.apache.zeppelin.notebook.NotebookAuthorizationInfoSaving;
import org.apache.zeppelin.storage.ConfigStorage;

/** Stands in for a configuration on HDFS: its files are where only this class finds them. */
@ForJava11
public final class RemoteConfigStorage extends ConfigStorage {

  static final String SETTING =
      "zeppelin.config.storage.class=" + RemoteConfigStorage.class.getName();

  private static final String FOLDER = "remote";

  private final Path folder;

  public RemoteConfigStorage(ZeppelinConfiguration configuration) {
    super(configuration);
    this.folder = Path.of(configuration.getConfDir(), FOLDER);
  }

  /**
   * Puts this class on the class path of a server that has not started yet.
   *
   * @param files the first contents of the storage, by name
   */
  static void install(Path conf, Map<String, String> files) throws IOException {
    String name = RemoteConfigStorage.class.getName().replace('.', '/') + ".class";
    Files.createDirectories(conf.resolve(name).getParent());
    try (InputStream code = RemoteConfigStorage.class.getResourceAsStream("/" + name)) {
      Files.copy(code, conf.resolve(name));
    }
    Path folder = Files.createDirectory(conf.resolve(FOLDER));
    for (Map.Entry<String, String> file : files.entrySet()) {
      Files.writeString(folder.resolve(file.getKey()), file.getValue());
    }
  }

  @Override
  public void save(InterpreterInfoSaving settings) throws IOException {
    Files.writeString(folder.resolve("interpreter.json"), settings.toJson());
  }

  @Override
  public void save(NotebookAuthorizationInfoSaving permissions) throws IOException {
    Files.writeString(folder.resolve("notebook-authorization.json"), permissions.toJson());
  }

  @Override
  public void saveCredentials(String credentials) throws IOException {
    Files.writeString(folder.resolve("credentials.json"), credentials);
  }

  @Override
  public InterpreterInfoSaving loadInterpreterSettings() throws IOException {
    return buildInterpreterInfoSaving(Files.readString(folder.resolve("interpreter.json")));
  }

  @Override
  public NotebookAuthorizationInfoSaving loadNotebookAuthorization() throws IOException {
    return NotebookAuthorizationInfoSaving.fromJson(
        Files.readString(folder.resolve("notebook-authorization.json")));
  }

  @Override
  public String loadCredentials() throws IOException {
    return Files.readString(folder.resolve("credentials.json"));
  }
}
