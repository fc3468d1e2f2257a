// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.Assert.assertEquals;
import static org.junit.Assume.assumeTrue;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.client.Caller;

/**
 * A real S3 server or HDFS for notes, on a machine of {@code dev/storage.sh}. Servers reach it
 * through the {@link #relay}. The methods for files go past the relay, like another program. A file
 * is named from the folder of notes: {@code /team/Plan_2A94M5J1Z.zpln}.
 *
 * <p>The relay listens on loopback, so the servers run on the host, not on machines. With HDFS, it
 * sees only the calls to the NameNode.
 */
abstract class RemoteStorage implements AutoCloseable {

  private static final long SECONDS = 30;

  /** The address of the machine. */
  final String host;

  private final Caller caller = Caller.http1();
  private final Path dir;
  private final String plugin;
  private StorageRelay relay;

  private RemoteStorage(Path dir, String type, String plugin)
      throws IOException, InterruptedException {
    if (!Files.isDirectory(Path.of(CommandLine.zeppelinHome(), "plugins/NotebookRepo", plugin))
        || !RealCluster.hasMachines()) {
      // Only here, because dev/bench.sh has no JUnit.
      assumeTrue("needs root, and -Dcluster.zeppelin=DIR with the plugin " + plugin, false);
    }
    this.dir = dir.toAbsolutePath();
    this.plugin = plugin;
    StartedClusters.add(this.dir, this::close);
    Runtime.getRuntime().addShutdownHook(new Thread(this::powerOff));
    String output = script("up", type, this.dir.toString()).strip();
    host = output.substring(output.lastIndexOf('\n') + 1);
  }

  /** Starts an empty S3 server in a new folder. Skips the test if that is impossible. */
  static RemoteStorage s3(Path dir) throws IOException, InterruptedException {
    RemoteStorage storage = new S3(dir);
    return storage.behind(new S3Relay(storage.host, S3.PORT, S3.BUCKET + S3.FOLDER));
  }

  /** Starts an empty HDFS in a new folder. Skips the test if that is impossible. */
  static RemoteStorage hdfs(Path dir) throws IOException, InterruptedException {
    RemoteStorage storage = new Hdfs(dir);
    return storage.behind(new HdfsRelay(storage.host, Hdfs.PORT, Hdfs.FOLDER));
  }

  private RemoteStorage behind(StorageRelay front) {
    relay = front;
    relay.start();
    return this;
  }

  final StorageRelay relay() {
    return relay;
  }

  /** The options of {@code dev/cluster.sh up} for servers with this storage, and further ones. */
  final String[] options(String... more) {
    List<String> all = new ArrayList<>(List.of("--storage", dir.toString()));
    all.addAll(
        List.of("--set", "zeppelin.notebook.storage=org.apache.zeppelin.notebook.repo." + plugin));
    settings().forEach(setting -> all.addAll(List.of("--set", setting)));
    all.addAll(List.of(more));
    return all.toArray(new String[0]);
  }

  /** The settings of the plugin, as NAME=VALUE. */
  abstract List<String> settings();

  /** All files in the folder of notes and below it. */
  abstract SortedSet<String> files() throws IOException, InterruptedException;

  abstract String read(String file) throws IOException, InterruptedException;

  abstract void write(String file, String text) throws IOException, InterruptedException;

  abstract void delete(String file) throws IOException, InterruptedException;

  /** The files that Zeppelin would list for this note. */
  final List<String> filesOf(String noteId) throws IOException, InterruptedException {
    return files().stream()
        .filter(file -> file.endsWith("_" + noteId + ".zpln"))
        .collect(Collectors.toList());
  }

  /** Fails unless the note has exactly one file. */
  final String fileOf(String noteId) throws IOException, InterruptedException {
    List<String> found = filesOf(noteId);
    assertEquals("the files of " + noteId + ": " + found, 1, found.size());
    return found.get(0);
  }

  final HttpResponse<String> send(String method, String portAndPath, String body)
      throws IOException, InterruptedException {
    String url = "http://" + host + ":" + portAndPath;
    return caller.send(method, url, "application/octet-stream", body, SECONDS);
  }

  private static String bodyOf(HttpResponse<String> answer) throws IOException {
    if (answer.statusCode() >= 400) {
      throw new IOException(answer + ": " + answer.body());
    }
    return answer.body();
  }

  private static String encoded(String path) {
    return URLEncoder.encode(path, UTF_8).replace("+", "%20").replace("%2F", "/");
  }

  private static String script(String... arguments) throws IOException, InterruptedException {
    List<String> command = new ArrayList<>(List.of(arguments));
    command.add(0, Path.of(RealCluster.machineScript()).resolveSibling("storage.sh").toString());
    Process process = new ProcessBuilder(command).redirectErrorStream(true).start();
    process.getOutputStream().close();
    String output = new String(process.getInputStream().readAllBytes(), UTF_8);
    if (process.waitFor() != 0) {
      throw new IOException(String.join(" ", command) + ":\n" + output);
    }
    return output;
  }

  /** Ends the machine if the JVM is stopped during a test. */
  private void powerOff() {
    try {
      script("down", dir.toString());
    } catch (IOException | InterruptedException e) {
      throw new IllegalStateException("The storage in " + dir + " was not stopped", e);
    }
  }

  @Override
  public final void close() throws IOException {
    try {
      if (relay != null) {
        relay.close();
      }
      script("down", dir.toString());
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      throw new IOException("Interrupted while the storage was being stopped", e);
    } finally {
      StartedClusters.remove(dir);
    }
  }

  private static final class S3 extends RemoteStorage {
    static final int PORT = 8333;
    static final String BUCKET = "/zeppelin";
    static final String FOLDER = "/user/notebook";

    private static final Pattern KEY = Pattern.compile("<Key>(.*?)</Key>");

    S3(Path dir) throws IOException, InterruptedException {
      super(dir, "s3", "S3NotebookRepo");
    }

    @Override
    List<String> settings() {
      return List.of(
          "zeppelin.notebook.s3.endpoint=http://" + relay().address(),
          "zeppelin.notebook.s3.pathStyleAccess=true",
          "zeppelin.notebook.s3.bucket=zeppelin",
          "zeppelin.notebook.s3.user=user");
    }

    @Override
    SortedSet<String> files() throws IOException, InterruptedException {
      SortedSet<String> files = new TreeSet<>();
      String last = "";
      String page;
      do {
        String query = "?encoding-type=url&prefix=user/notebook/&marker=" + encoded(last);
        page = bodyOf(send("GET", PORT + BUCKET + query, ""));
        for (Matcher key = KEY.matcher(page); key.find(); ) {
          last = URLDecoder.decode(key.group(1), UTF_8);
          files.add(("/" + last).substring(FOLDER.length()));
        }
      } while (page.contains("<IsTruncated>true"));
      files.removeIf(file -> file.endsWith("/"));
      return files;
    }

    @Override
    String read(String file) throws IOException, InterruptedException {
      return call("GET", file, "");
    }

    @Override
    void write(String file, String text) throws IOException, InterruptedException {
      call("PUT", file, text);
    }

    @Override
    void delete(String file) throws IOException, InterruptedException {
      call("DELETE", file, "");
    }

    private String call(String method, String file, String body)
        throws IOException, InterruptedException {
      return bodyOf(send(method, PORT + BUCKET + FOLDER + encoded(file), body));
    }
  }

  private static final class Hdfs extends RemoteStorage {
    static final int PORT = 8020;
    static final String FOLDER = "/zeppelin/notebook";

    Hdfs(Path dir) throws IOException, InterruptedException {
      super(dir, "hdfs", "FileSystemNotebookRepo");
    }

    @Override
    List<String> settings() {
      return List.of("zeppelin.notebook.dir=hdfs://" + relay().address() + FOLDER);
    }

    @Override
    SortedSet<String> files() throws IOException, InterruptedException {
      SortedSet<String> files = new TreeSet<>();
      collect("", files);
      return files;
    }

    private void collect(String folder, SortedSet<String> files)
        throws IOException, InterruptedException {
      HttpResponse<String> answer = call("GET", folder, "LISTSTATUS", "");
      if (answer.statusCode() == 404) {
        return;
      }
      JsonObject all =
          new Gson().fromJson(bodyOf(answer), JsonObject.class).getAsJsonObject("FileStatuses");
      for (JsonObject entry : ZeppelinClient.objects(all.get("FileStatus"))) {
        String path = folder + "/" + entry.get("pathSuffix").getAsString();
        if (entry.get("type").getAsString().equals("DIRECTORY")) {
          collect(path, files);
        } else {
          files.add(path);
        }
      }
    }

    @Override
    String read(String file) throws IOException, InterruptedException {
      return bodyOf(call("GET", file, "OPEN", ""));
    }

    @Override
    void write(String file, String text) throws IOException, InterruptedException {
      bodyOf(call("PUT", file, "CREATE&overwrite=true", text));
    }

    @Override
    void delete(String file) throws IOException, InterruptedException {
      bodyOf(call("DELETE", file, "DELETE", ""));
    }

    /** Uses WebHDFS, which redirects to the DataNode for the content of a file. */
    private HttpResponse<String> call(String method, String file, String operation, String body)
        throws IOException, InterruptedException {
      String path = "9870/webhdfs/v1" + FOLDER + encoded(file) + "?user.name=other&op=" + operation;
      HttpResponse<String> answer = send(method, path, "");
      if (answer.statusCode() != 307) {
        return answer;
      }
      String location = answer.headers().firstValue("Location").orElseThrow();
      return send(method, location.replaceFirst("http://[^:]*:", ""), body);
    }
  }
}
