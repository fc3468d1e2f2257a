// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.interpreter.InterpreterInfoSaving;
import org.apache.zeppelin.notebook.NotebookAuthorizationInfoSaving;
import org.apache.zeppelin.storage.ConfigStorage;
import org.apache.zeppelin.util.FileUtils;

/**
 * Lets several servers save Zeppelin's configuration in one directory at the same time. Each save
 * writes a file with a unique name, and renames it over the former one. Zeppelin's own storages
 * delete the former file first, and with Hadoop all servers would write one temporary file.
 * Thread-safe.
 */
@TouchesZeppelin("save the configuration while other servers use the same directory")
final class SharedConfigStorage extends ConfigStorage {

  private final ConfigStorage storage;
  private final Directory directory;
  private final String settingsFile;
  private final String permissionsFile;
  private final String credentialsFile;

  private interface Directory {
    /**
     * @param permissions empty for the default
     */
    void replace(String file, String content, Set<PosixFilePermission> permissions)
        throws IOException;
  }

  private SharedConfigStorage(
      ZeppelinConfiguration configuration, ConfigStorage storage, boolean local) {
    super(configuration);
    this.storage = storage;
    this.settingsFile = configuration.getInterpreterSettingPath(local);
    this.permissionsFile = configuration.getNotebookAuthorizationPath(local);
    this.credentialsFile = configuration.getCredentialsPath(local);
    this.directory = local ? SharedConfigStorage::replaceLocal : new Hadoop(storage);
  }

  /** Returns the storage itself if it is not one of Zeppelin's two. */
  static ConfigStorage of(ZeppelinConfiguration configuration, ConfigStorage storage) {
    switch (storage.getClass().getName()) {
      case "org.apache.zeppelin.storage.LocalConfigStorage":
        return new SharedConfigStorage(configuration, storage, true);
      case "org.apache.zeppelin.storage.FileSystemConfigStorage":
        return new SharedConfigStorage(configuration, storage, false);
      default:
        return storage;
    }
  }

  @Override
  public synchronized void save(InterpreterInfoSaving settings) throws IOException {
    directory.replace(settingsFile, settings.toJson(), Set.of());
  }

  @Override
  public synchronized void save(NotebookAuthorizationInfoSaving permissions) throws IOException {
    directory.replace(permissionsFile, permissions.toJson(), Set.of());
  }

  @Override
  public synchronized void saveCredentials(String credentials) throws IOException {
    directory.replace(credentialsFile, credentials, PosixFilePermissions.fromString("rw-------"));
  }

  @Override
  public InterpreterInfoSaving loadInterpreterSettings() throws IOException {
    return storage.loadInterpreterSettings();
  }

  @Override
  public NotebookAuthorizationInfoSaving loadNotebookAuthorization() throws IOException {
    return storage.loadNotebookAuthorization();
  }

  @Override
  public String loadCredentials() throws IOException {
    return storage.loadCredentials();
  }

  private static String unique(String file) {
    return file + "." + UUID.randomUUID();
  }

  private static void replaceLocal(
      String file, String content, Set<PosixFilePermission> permissions) throws IOException {
    // The file can be a link.
    File target = new File(file).getCanonicalFile();
    File own = new File(unique(target.getPath()));
    try {
      FileUtils.atomicWriteToFile(content, own, permissions);
      Files.move(own.toPath(), target.toPath(), StandardCopyOption.ATOMIC_MOVE);
    } finally {
      Files.deleteIfExists(own.toPath());
    }
  }

  /** Uses reflection, because most installations of Zeppelin have no Hadoop. */
  private static final class Hadoop implements Directory {
    private final Object files;
    private final Object fs;
    private final Class<?> path;
    private final Method qualify;
    private final Method write;
    private final Method rename;
    private final Method delete;

    /** The atomic rename of HDFS, which most other file systems lack. */
    private final Optional<Method> overwrite;

    private Hadoop(ConfigStorage storage) {
      try {
        Field field = storage.getClass().getDeclaredField("fs");
        field.setAccessible(true);
        files = field.get(storage);
        Method getFs = files.getClass().getMethod("getFs");
        fs = getFs.invoke(files);
        Class<?> api = getFs.getReturnType();
        path = api.getMethod("getWorkingDirectory").getReturnType();
        qualify = files.getClass().getMethod("makeQualified", path);
        write =
            files.getClass().getMethod("writeFile", String.class, path, boolean.class, Set.class);
        rename = api.getMethod("rename", path, path);
        delete = api.getMethod("delete", path, boolean.class);
        overwrite =
            Arrays.stream(fs.getClass().getMethods())
                .filter(method -> method.getName().equals("rename") && method.isVarArgs())
                .findFirst();
      } catch (ReflectiveOperationException e) {
        throw new StartRefusedException(
            "zeppelin-cluster does not support this FileSystemConfigStorage ("
                + e
                + "). Remove zeppelin.config.storage.class");
      }
    }

    @Override
    public void replace(String file, String content, Set<PosixFilePermission> permissions)
        throws IOException {
      try {
        Object target = path(file);
        Object own = path(unique(file));
        boolean moved = false;
        try {
          write.invoke(files, content, own, false, permissions);
          move(own, target);
          moved = true;
        } finally {
          if (!moved) {
            delete.invoke(fs, own, false);
            delete.invoke(fs, path(own + ".tmp"), false);
          }
        }
      } catch (ReflectiveOperationException e) {
        Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
        throw new IOException(file + " cannot be written: " + cause, cause);
      }
    }

    private Object path(String file) throws ReflectiveOperationException {
      return qualify.invoke(files, path.getConstructor(String.class).newInstance(file));
    }

    private void move(Object own, Object target) throws ReflectiveOperationException, IOException {
      if (overwrite.isPresent()) {
        Class<?> option = overwrite.get().getParameterTypes()[2].getComponentType();
        Object options = Array.newInstance(option, 1);
        Array.set(options, 0, option.getField("OVERWRITE").get(null));
        overwrite.get().invoke(fs, own, target, options);
        return;
      }
      // A rename replaces a local file. Object stores refuse it while the target exists.
      if (!target.toString().startsWith("file:")) {
        delete.invoke(fs, target, false);
      }
      if (!Boolean.TRUE.equals(rename.invoke(fs, own, target))) {
        throw new IOException(own + " cannot be renamed to " + target);
      }
    }
  }
}
