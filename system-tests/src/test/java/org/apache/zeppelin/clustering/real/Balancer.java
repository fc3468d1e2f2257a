// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.function.UnaryOperator;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * Runs nginx or HAProxy with its configuration file from conf/. Only the addresses are replaced,
 * and a header is added that names the server that answered.
 */
final class Balancer implements AutoCloseable {

  static final String ANSWERED_BY = "X-Answered-By";

  static final boolean IS_ROOT = System.getProperty("user.name").equals("root");

  private final LocalProgram program;

  private Balancer(LocalProgram program) {
    this.program = program;
  }

  static Balancer nginx(String program, RealCluster cluster, int servers, Path dir)
      throws IOException, InterruptedException {
    return nginx(program, cluster, servers, dir, UnaryOperator.identity());
  }

  static Balancer nginx(
      String program, RealCluster cluster, int servers, Path dir, UnaryOperator<String> change)
      throws IOException, InterruptedException {
    int port = FreePorts.one();
    String text =
        addressed("nginx.conf", cluster, servers)
            .replace("listen 80;", "listen 127.0.0.1:" + port + ";")
            .replace(
                "\nhttp {",
                "\nhttp {\n  add_header "
                    + ANSWERED_BY
                    + " $upstream_addr always;\n  access_log off;\n"
                    + "  client_body_temp_path b; proxy_temp_path p; fastcgi_temp_path f;\n"
                    + "  uwsgi_temp_path u; scgi_temp_path s;\n");
    Files.writeString(dir.resolve("nginx.conf"), change.apply(text));
    String rest = "daemon off; master_process off; pid nginx.pid; error_log stderr;";
    return new Balancer(
        LocalProgram.start(
            dir, port, program, "-p", dir.toString(), "-c", "nginx.conf", "-g", rest));
  }

  static Balancer haproxy(String program, RealCluster cluster, int servers, Path dir)
      throws IOException, InterruptedException {
    return haproxy(program, cluster, servers, dir, UnaryOperator.identity());
  }

  static Balancer haproxy(
      String program, RealCluster cluster, int servers, Path dir, UnaryOperator<String> change)
      throws IOException, InterruptedException {
    int port = FreePorts.one();
    String text =
        addressed("haproxy.cfg", cluster, servers)
            .replace("bind :80\n", "bind 127.0.0.1:" + port + "\n")
            .replace(
                "  balance roundrobin\n",
                "  balance roundrobin\n  http-response set-header " + ANSWERED_BY + " %s\n");
    if (!IS_ROOT) {
      // Only root can change its user.
      text = text.replaceAll("(?m)^  (user|group) .*\n", "");
    }
    Files.writeString(dir.resolve("haproxy.cfg"), change.apply(text));
    return new Balancer(LocalProgram.start(dir, port, program, "-db", "-f", "haproxy.cfg"));
  }

  /** Returns the path of a file in the conf/ directory of the project. */
  static Path conf(String file) {
    Path script = Path.of(System.getProperty("cluster.script"));
    return script.resolveSibling("../conf").resolve(file);
  }

  /** Returns the text of a file in conf/ with the addresses of the servers. */
  static String addressed(String file, RealCluster cluster, int servers) throws IOException {
    String text = Files.readString(conf(file));
    for (int server = 1; server <= servers; server++) {
      String before = text;
      text =
          text.replace(
              "host" + server + ":8080",
              cluster.url(server).replace("http://", "").replace("localhost", "127.0.0.1"));
      if (text.equals(before)) {
        throw new IOException(file + " has no host" + server);
      }
    }
    return text;
  }

  long pid() {
    return program.pid();
  }

  String url() {
    return program.url();
  }

  @Override
  public void close() {
    program.close();
  }
}
