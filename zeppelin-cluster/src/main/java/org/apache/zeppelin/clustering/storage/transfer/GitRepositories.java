// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.transfer;

import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import org.eclipse.jgit.dircache.DirCache;
import org.eclipse.jgit.errors.ConfigInvalidException;
import org.eclipse.jgit.lib.Config;
import org.eclipse.jgit.storage.file.FileBasedConfig;
import org.eclipse.jgit.storage.file.FileRepositoryBuilder;
import org.eclipse.jgit.util.FS;
import org.eclipse.jgit.util.SystemReader;

/**
 * Opens Git repositories, and keeps the module's JGit from writing what nobody has asked for. It
 * would measure the clock of each file system with files in the site's repositories, save the
 * result in the account's home, collect garbage after a fetch or a push, and run the account's
 * hooks.
 */
public final class GitRepositories {

  /** The coarsest timestamps, those of FAT. JGit assumes them if it cannot measure. */
  private static final String RESOLUTION = "2 seconds";

  static {
    SystemReader.setInstance(
        new SystemReader.Delegate(SystemReader.getInstance()) {
          @Override
          public FileBasedConfig openUserConfig(Config parent, FS fs) {
            return new UserConfig(parent, fs);
          }
        });
  }

  private GitRepositories() {}

  /**
   * @param directory the folder {@code .git}, or a bare repository
   */
  public static FileRepositoryBuilder at(Path directory) {
    return new FileRepositoryBuilder().setGitDir(directory.toFile());
  }

  /** Returns an index that replaces the one in this folder {@code .git} when it is written. */
  static DirCache emptyIndex(Path directory) {
    return new DirCache(directory.resolve("index").toFile(), FS.DETECTED);
  }

  private static final class UserConfig extends FileBasedConfig {
    UserConfig(Config parent, FS fs) {
      super(parent, new File(fs.userHome(), ".gitconfig"), fs);
    }

    @Override
    public void load() throws IOException, ConfigInvalidException {
      super.load();
      setInt("gc", null, "auto", 0);
      setInt("gc", null, "autoPackLimit", 0);
      setBoolean("gc", null, "autoDetach", false);
      setString("core", null, "hooksPath", "/dev/null");
    }

    @Override
    public String getString(String section, String subsection, String name) {
      return section.equals("filesystem") ? RESOLUTION : super.getString(section, subsection, name);
    }
  }
}
