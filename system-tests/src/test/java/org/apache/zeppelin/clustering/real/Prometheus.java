// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.net.URLEncoder;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.TreeSet;
import org.apache.zeppelin.clustering.client.Caller;
import org.apache.zeppelin.clustering.ports.FreePorts;

/**
 * Runs Prometheus with the files from conf/monitoring/. Only the addresses are replaced, and it
 * reads the metrics each second and gives alerts after 2 s.
 */
final class Prometheus implements AutoCloseable {

  private final LocalProgram program;
  private final Caller http = new Caller();

  private Prometheus(LocalProgram program) {
    this.program = program;
  }

  static Prometheus start(String program, RealCluster cluster, int servers, Path dir)
      throws IOException, InterruptedException {
    String settings = Balancer.addressed("monitoring/prometheus.yml", cluster, servers);
    Files.writeString(
        dir.resolve("prometheus.yml"), settings.replace("_interval: 15s", "_interval: 1s"));
    String alerts = Files.readString(Balancer.conf("monitoring/alerts.yml"));
    Files.writeString(dir.resolve("alerts.yml"), alerts.replaceAll("for: \\d+m", "for: 2s"));
    int port = FreePorts.one();
    return new Prometheus(
        LocalProgram.start(
            dir,
            port,
            program,
            "--config.file=prometheus.yml",
            "--storage.tsdb.path=data",
            "--web.listen-address=127.0.0.1:" + port));
  }

  private JsonObject get(String path) throws IOException, InterruptedException {
    HttpResponse<String> response = http.get(program.url() + path, 60);
    if (response.statusCode() != 200) {
      throw new IOException(path + ": " + response.statusCode() + " " + response.body());
    }
    return new Gson().fromJson(response.body(), JsonObject.class).getAsJsonObject("data");
  }

  /** The samples that the query finds. */
  JsonArray query(String query) throws IOException, InterruptedException {
    String encoded = URLEncoder.encode(query, StandardCharsets.UTF_8);
    return get("/api/v1/query?query=" + encoded).getAsJsonArray("result");
  }

  /** The names of the alerts that fire. If an alert is about one server, its address follows. */
  Set<String> alerts() throws IOException, InterruptedException {
    Set<String> firing = new TreeSet<>();
    for (JsonElement each : get("/api/v1/alerts").getAsJsonArray("alerts")) {
      JsonObject alert = each.getAsJsonObject();
      if (alert.get("state").getAsString().equals("firing")) {
        JsonObject labels = alert.getAsJsonObject("labels");
        String server = labels.has("instance") ? " " + labels.get("instance").getAsString() : "";
        firing.add(labels.get("alertname").getAsString() + server);
      }
    }
    return firing;
  }

  @Override
  public void close() {
    program.close();
  }
}
