// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * Takes the screenshots for {@code dev/record.sh}: a user types and runs Python in Chromium, while
 * the server of the note and of the browser is killed.
 */
public final class FailoverRecording {
  private static final int SERVERS = 3;

  /** The first two lines are equal, because Zeppelin's classic interface can swap them. */
  private static final String LOOP =
      String.join(
          "\n",
          "%python",
          "import time",
          "a, b = 0, 1",
          "for _ in range(9):",
          "    time.sleep(2); a, b = b, a + b; print('next number:', a)");

  private static final String CAPTION =
      "const bar = document.getElementById('caption')"
          + " ?? document.body.appendChild(document.createElement('div'));"
          + " bar.id = 'caption'; bar.textContent = arguments[0];"
          + " bar.style = 'position: fixed; top: 0; left: 0; right: 0; z-index: 99999; color: white;"
          + " font: bold 18px/50px sans-serif; text-align: center; background: ' + arguments[1];"
          + " return ''";

  private final RealCluster cluster;
  private final Typist ann;
  private final Path dir;

  /** When each screenshot was taken, by {@link System#nanoTime}. */
  private final List<Long> times = new ArrayList<>();

  private FailoverRecording(RealCluster cluster, Typist ann, Path dir) {
    this.cluster = cluster;
    this.ann = ann;
    this.dir = dir;
  }

  /** The argument is an empty folder. It receives the screenshots, and their list for ffmpeg. */
  public static void main(String[] arguments) throws Exception {
    Path dir = Path.of(arguments[0]);
    Path shiro = dir.resolve("shiro.ini");
    Logins.write(shiro);
    String password = Office.PASSWORDS.get("ann");
    String nginx = LocalProgram.find("nginx").orElseThrow();
    try (RealCluster servers =
        Launcher.USUAL.up(dir.resolve("cluster"), SERVERS, "--shiro", shiro.toString())) {
      RealCluster cluster = servers.as(SERVERS, "ann", password);
      try (Balancer balancer =
              Balancer.nginx(nginx, cluster, SERVERS, Files.createDirectory(dir.resolve("nginx")));
          Typist ann = new Typist(cluster, "ann")) {
        ann.browser.devTools(
            "Emulation.setDeviceMetricsOverride",
            Map.of("width", 900, "height", 640, "deviceScaleFactor", 1, "mobile", false));
        // Only the classic interface shows the output of a running paragraph.
        ann.logIn(balancer.url(), true, "ann", password);
        FailoverRecording recording = new FailoverRecording(cluster, ann, dir);
        recording.play(recording.openNote());
        recording.writeList();
      }
    }
  }

  /** Returns the server that owns the note, and to which the browser is connected. */
  private int openNote() throws Exception {
    int server = ann.server();
    String note = cluster.note(server, "Fibonacci");
    String loop = cluster.paragraph(server, note, LOOP);
    String text = "%python\nprint()";
    String typed = cluster.paragraph(server, note, text);
    // The start of Python is not worth recording.
    cluster.run(server, "%python print()");
    ann.show(note, List.of(typed, loop), text);
    ann.moveToLine(1);
    ann.await("the owner", () -> cluster.owner(server, note), cluster.id(server)::equals);
    return server;
  }

  private void play(int server) throws Exception {
    ProcessHandle victim = ProcessHandle.of(cluster.pid(server)).orElseThrow();
    caption("Server " + server + " of 3 runs this note, and serves this browser", "#3071a9");
    ann.run(1);
    filmUntil(1, "next number: 1");
    type("'The variable ");

    victim.destroyForcibly();
    caption("Server " + server + " is killed (SIGKILL) while the user types", "#c0392b");
    type("has survived:', a");
    String gone = String.valueOf(cluster.port + server - 1);
    ann.await("the reconnection", () -> ann.ask("probe.port()"), port -> !port.equals(gone));
    int next = ann.server();
    caption("The browser has changed to server " + next + ", and the output goes on", "#3071a9");
    filmUntil(1, "next number: 34");
    filmUntil(1, "FINISHED");

    ann.run(0);
    filmUntil(0, "The variable has survived: 34");
    caption("No output, variable or typed character is lost", "#1e7e45");
    filmUntil(0, "FINISHED");
  }

  private void caption(String text, String colour) throws Exception {
    ann.browser.run(CAPTION, text, colour);
    shoot();
  }

  private void type(String keys) throws Exception {
    for (char key : keys.toCharArray()) {
      ann.browser.type(String.valueOf(key));
      shoot();
    }
  }

  private void filmUntil(int paragraph, String part) throws Exception {
    String box = "probe.box('" + ann.paragraphs.get(paragraph) + "').textContent";
    ann.await(
        part,
        () -> {
          String text = ann.ask(box);
          shoot();
          return text;
        },
        text -> text.contains(part));
  }

  private void shoot() throws IOException, InterruptedException {
    Files.write(dir.resolve(times.size() + ".png"), ann.browser.screenshot());
    times.add(System.nanoTime());
  }

  /** Each screenshot stays until the next was taken, so the recording has the real speed. */
  private void writeList() throws IOException {
    StringBuilder list = new StringBuilder();
    for (int frame = 0; frame < times.size(); frame++) {
      list.append("file ").append(frame).append(".png\n");
      if (frame + 1 < times.size()) {
        double seconds = (times.get(frame + 1) - times.get(frame)) / 1e9;
        list.append(String.format(Locale.ROOT, "duration %.2f\n", seconds));
      }
    }
    Files.writeString(dir.resolve("frames.txt"), list);
  }
}
