// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import com.google.common.base.Throwables;
import java.io.File;
import java.io.FileNotFoundException;
import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.nio.file.Files;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.hooks.StartRefusedException;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.install.LocalPlace;
import org.apache.zeppelin.clustering.install.OutsideEdits;
import org.apache.zeppelin.clustering.install.OutsideEdits.Watched;
import org.apache.zeppelin.clustering.threads.Action;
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

  private final Map<String, Watched> watched = new HashMap<>();

  private interface Directory {
    /**
     * @param permissions empty for the default
     */
    void replace(String file, String content, Set<PosixFilePermission> permissions, Move move)
        throws IOException;
  }

  /** Runs the rename of a complete file. */
  private interface Move {
    void run(String complete, Action<IOException> rename) throws IOException;
  }

  private SharedConfigStorage(
      ZeppelinConfiguration configuration,
      ConfigStorage storage,
      boolean local,
      OutsideEdits edits) {
    super(configuration);
    this.storage = storage;
    this.settingsFile = configuration.getInterpreterSettingPath(local);
    this.permissionsFile = configuration.getNotebookAuthorizationPath(local);
    this.credentialsFile = configuration.getCredentialsPath(local);
    Hadoop hadoop = local ? null : new Hadoop(storage);
    this.directory = local ? SharedConfigStorage::replaceLocal : hadoop;
    BiConsumer<String, String> watch =
        (file, remedy) ->
            watched.put(
                file,
                local
                    ? edits.watch(new LocalPlace(), LocalPlace.real(file), remedy)
                    : edits.watch(hadoop, file, remedy));
    watch.accept(settingsFile, "Change settings on Zeppelin's page Interpreter, or by REST.");
    watch.accept(
        permissionsFile,
        "Change permissions in the note, or by REST. To rename a user, run: zeppelin-cluster rename-user OLD NEW");
    watch.accept(
        credentialsFile,
        "Users change them on Zeppelin's page Credential. To rename a user, run: zeppelin-cluster rename-user OLD NEW");
  }

  private void replace(String file, String content, Set<PosixFilePermission> permissions)
      throws IOException {
    directory.replace(file, content, permissions, watched.get(file)::replace);
  }

  /** Returns the storage itself if it is not one of Zeppelin's two. */
  static ConfigStorage of(
      ZeppelinConfiguration configuration, ConfigStorage storage, OutsideEdits edits) {
    switch (storage.getClass().getName()) {
      case "org.apache.zeppelin.storage.LocalConfigStorage":
        return new SharedConfigStorage(configuration, storage, true, edits);
      case "org.apache.zeppelin.storage.FileSystemConfigStorage":
        return new SharedConfigStorage(configuration, storage, false, edits);
      default:
        return storage;
    }
  }

  @Override
  public synchronized void save(InterpreterInfoSaving settings) throws IOException {
    replace(settingsFile, settings.toJson(), Set.of());
  }

  @Override
  public synchronized void save(NotebookAuthorizationInfoSaving permissions) throws IOException {
    replace(permissionsFile, permissions.toJson(), Set.of());
  }

  @Override
  public synchronized void saveCredentials(String credentials) throws IOException {
    replace(credentialsFile, credentials, PosixFilePermissions.fromString("rw-------"));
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
      String file, String content, Set<PosixFilePermission> permissions, Move move)
      throws IOException {
    // The file can be a link.
    File target = new File(file).getCanonicalFile();
    File own = new File(unique(target.getPath()));
    try {
      FileUtils.atomicWriteToFile(content, own, permissions);
      move.run(
          own.getPath(),
          () -> Files.move(own.toPath(), target.toPath(), StandardCopyOption.ATOMIC_MOVE));
    } finally {
      Files.deleteIfExists(own.toPath());
    }
  }

  /** Uses reflection, because most installations of Zeppelin have no Hadoop. */
  private static final class Hadoop implements Directory, OutsideEdits.Place {
    private final Object files;
    private final Object fs;
    private final Class<?> path;
    private final Method qualify;
    private final Method write;
    private final Method rename;
    private final Method delete;
    private final Method open;
    private final Method list;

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
        open = api.getMethod("open", path);
        list = files.getClass().getMethod("list", path);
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
    public Optional<byte[]> read(String file) throws IOException {
      try (InputStream in = (InputStream) open.invoke(fs, path(file))) {
        return Optional.of(in.readAllBytes());
      } catch (ReflectiveOperationException e) {
        if (e.getCause() instanceof FileNotFoundException) {
          return Optional.empty();
        }
        throw new IOException(file + " cannot be read: " + Throwables.getRootCause(e), e);
      }
    }

    @Override
    public List<String> beside(String file, String infix) throws IOException {
      try {
        return ((List<?>) list.invoke(files, path(file + infix + "*")))
            .stream().map(Object::toString).collect(Collectors.toList());
      } catch (ReflectiveOperationException e) {
        throw new IOException(
            "The directory of " + file + " cannot be read: " + Throwables.getRootCause(e), e);
      }
    }

    @Override
    public void write(String file, String content) throws IOException {
      replace(
          file,
          content,
          PosixFilePermissions.fromString("rw-------"),
          (complete, step) -> step.run());
    }

    /** A remote file is checked at the start, and before each write. */
    @Override
    public Object stamp(String file) {
      return file;
    }

    @Override
    public void replace(
        String file, String content, Set<PosixFilePermission> permissions, Move move)
        throws IOException {
      try {
        Object target = path(file);
        Object own = path(unique(file));
        boolean moved = false;
        try {
          write.invoke(files, content, own, false, permissions);
          move.run(own.toString(), () -> moveOrFail(own, target));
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

    private void moveOrFail(Object own, Object target) throws IOException {
      try {
        move(own, target);
      } catch (ReflectiveOperationException e) {
        Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
        throw new IOException(target + " cannot be written: " + cause, cause);
      }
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
