// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import com.google.gson.Gson;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitOption;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;

/**
 * Answers the calls that only the command {@code join} makes to the service port. The answers have
 * passwords, so the caller must have shown the cluster's secret. Thread-safe.
 */
@TouchesZeppelin("give a new server the settings of this one")
final class JoiningServers {

  private static final String SETTINGS = "GET settings";
  private static final String ADDRESSES = "PUT addresses";
  private static final String ADDITION = "POST servers";

  /** What the cluster replicates, a release brings, or an installation keeps for itself. */
  private static final Pattern OF_THIS_SERVER =
      Pattern.compile(
          "(interpreter|credentials|helium|notebook-authorization|cluster-restored)\\.json.*"
              + "|.*\\.template|.*\\.before-zeppelin-cluster|before-join/.*|(.*/)?\\..*");

  private static final String SCRIPT = "zeppelin-cluster-env.sh";

  /** The line that install.sh writes. */
  private static final Pattern ADDRESS_LINE =
      Pattern.compile("(?m)^(  export ZEPPELIN_CLUSTER_ADDR=')[^']*(?=' # zeppelin)");

  private final ClusterSettings settings;
  private final Path conf;

  JoiningServers(ClusterSettings settings) {
    this.settings = settings;
    this.conf = Path.of(settings.zeppelin().getConfDir());
  }

  /**
   * @param call the method and the path
   * @return empty if the REST API answers
   */
  Optional<Answer> answer(String call, String body) {
    // Without a secret, everybody can call the service port.
    if (List.of(SETTINGS, ADDRESSES, ADDITION).contains(call)
        && settings.security().kind() != SecuritySettings.Kind.SECRET) {
      return Optional.of(
          answer(403, "FORBIDDEN", "Only a cluster with a secret can be joined", ""));
    }
    if (!call.equals(SETTINGS) && !call.equals(ADDRESSES)) {
      return Optional.empty();
    }
    try {
      Object result = call.equals(SETTINGS) ? describe() : storeAddresses(body);
      return Optional.of(answer(200, "OK", "", result));
    } catch (IOException | RuntimeException e) {
      return Optional.of(answer(500, "INTERNAL_SERVER_ERROR", "It has failed with " + e, ""));
    }
  }

  private static Answer answer(int code, String status, String message, Object body) {
    return new Answer(
        code, new Gson().toJson(Map.of("status", status, "message", message, "body", body)));
  }

  private Map<String, Object> describe() throws IOException {
    Map<String, Map<String, String>> files = new TreeMap<>();
    try (Stream<Path> all = Files.walk(conf, FileVisitOption.FOLLOW_LINKS)) {
      for (Path file : all.filter(Files::isRegularFile).collect(Collectors.toList())) {
        String name = conf.relativize(file).toString();
        if (!OF_THIS_SERVER.matcher(name).matches()) {
          String content = Base64.getEncoder().encodeToString(contentFor(file));
          files.put(name, Map.of("content", content, "mode", modeOf(file)));
        }
      }
    }
    return Map.of(
        "zeppelin", Releases.presentVersion(),
        "interpreters", new ComparedSettings(settings.zeppelin()).interpreterNames(),
        "files", files);
  }

  /** Without the identity of this server, so that an interrupted join leaves a plain Zeppelin. */
  private byte[] contentFor(Path file) throws IOException {
    return file.equals(conf.resolve(SCRIPT))
        ? Files.readString(file)
            .replaceAll("(?m)^  export ZEPPELIN_CLUSTER_(ADDR|SERVER|SECRET_FILE)=.*\n", "")
            .getBytes(StandardCharsets.UTF_8)
        : Files.readAllBytes(file);
  }

  /** Who cannot enter a folder above the file here must not read it on the new server. */
  private static String modeOf(Path file) throws IOException {
    String mode = PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    for (Path above = file.toRealPath().getParent(); above != null; above = above.getParent()) {
      Set<PosixFilePermission> rights = Files.getPosixFilePermissions(above);
      if (!rights.contains(PosixFilePermission.OTHERS_EXECUTE)) {
        boolean group = rights.contains(PosixFilePermission.GROUP_EXECUTE);
        mode = group ? mode.substring(0, 6) + "---" : mode.substring(0, 3) + "------";
      }
    }
    return mode;
  }

  /**
   * With an empty disk, a server that lists only itself would found a second cluster.
   *
   * @param addresses the new value of {@code zeppelin.cluster.addr}
   * @return false if install.sh has not set it
   */
  private synchronized boolean storeAddresses(String addresses) throws IOException {
    if (!addresses.matches("[\\w.:,\\[\\]-]+")) {
      throw new IllegalArgumentException("these are no addresses");
    }
    Path file = conf.resolve(SCRIPT);
    Matcher line = ADDRESS_LINE.matcher(Files.exists(file) ? Files.readString(file) : "");
    if (!line.find()) {
      return false;
    }
    Path real = file.toRealPath();
    Path unfinished = real.resolveSibling(DurableFiles.UNFINISHED + real.getFileName());
    DurableFiles disk = new DurableFiles();
    disk.write(unfinished, line.replaceFirst("$1" + addresses).getBytes(StandardCharsets.UTF_8));
    Files.setPosixFilePermissions(unfinished, Files.getPosixFilePermissions(real));
    disk.move(unfinished, real);
    return true;
  }
}
