// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.junit.Assume.assumeTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.After;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Tests what a newcomer runs first. Downloads come from a local server. */
public class DemoScriptsTest {

  private static final Path ROOT = Path.of(System.getProperty("basedir", ".")).resolve("..");
  private static final String NAME = "zeppelin-0.12.1-bin-all";

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final List<String> ranges = new CopyOnWriteArrayList<>();
  private HttpServer server;
  private Path top;
  private Path release;
  private volatile byte[] archive;
  private volatile String checksum;
  private volatile boolean breaks;

  @Before
  public void serve() throws Exception {
    assumeTrue("curl is missing", LocalProgram.find("curl").isPresent());
    top = folder.getRoot().toPath();
    release = top.resolve("cache/zeppelin-cluster/" + NAME);
    server = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    server.createContext("/all/zeppelin-0.12.1/" + NAME + ".tgz", this::answer);
    server.start();
    Files.writeString(folder.newFolder(NAME).toPath().resolve("NOTICE"), "text");
    run(0, "tar", "-czf", NAME + ".tgz", NAME);
    archive = Files.readAllBytes(top.resolve(NAME + ".tgz"));
    checksum = run(0, "sha512sum", NAME + ".tgz");
    program("mvn", "echo the build begins; exit 1");
  }

  @After
  public void stop() {
    if (server != null) {
      server.stop(0);
    }
  }

  private void answer(HttpExchange exchange) throws IOException {
    boolean sum = exchange.getRequestURI().getPath().endsWith(".sha512");
    byte[] body = sum ? checksum.getBytes(StandardCharsets.UTF_8) : archive;
    String range = exchange.getRequestHeaders().getFirst("Range");
    int from = range == null ? 0 : Integer.parseInt(range.replaceAll("\\D", ""));
    if (range != null) {
      ranges.add(range);
      exchange
          .getResponseHeaders()
          .add("Content-Range", "bytes " + from + "-" + (body.length - 1) + "/" + body.length);
    }
    exchange.sendResponseHeaders(range == null ? 200 : 206, body.length - from);
    exchange.getResponseBody().write(body, from, breaks && !sum ? 50 : body.length - from);
    exchange.getResponseBody().flush();
    exchange.close();
  }

  @Test
  public void theDemoDownloadsOnceAndBeforeTheBuild() throws Exception {
    String said = run(1, ROOT + "/dev/demo.sh", "--zeppelin", "0.12.1");
    assertTrue(said, said.matches("(?s).*100.0%.*SHA-512 is correct.*the build begins.*"));
    assertEquals("text", Files.readString(release.resolve("NOTICE")));
    checksum = "not needed any more";
    assertEquals(release + "\n", download(0, "0.12.1"));
  }

  @Test
  public void aDamagedDownloadIsNotKept() throws Exception {
    archive[20]++;
    assertTrue(download(1, "0.12.1").contains("does not have its published SHA-512"));
    assertFalse(Files.exists(release));
    archive[20]--;
    download(0, "0.12.1");
  }

  @Test
  public void anInterruptedDownloadContinues() throws Exception {
    breaks = true;
    assertTrue(download(1, "0.12.1").contains("run the command again"));
    breaks = false;
    download(0, "0.12.1");
    assertEquals(List.of("bytes=50-"), ranges);
  }

  @Test
  public void aWrongVersionIsNamed() throws Exception {
    assertTrue(download(1, "0.12.9").contains("cannot get Zeppelin 0.12.9"));
    assertTrue(download(1, "0.12").contains("is no version"));
  }

  @Test
  public void anotherSystemIsNamedBeforeTheBuild() throws Exception {
    program("uname", "echo Darwin");
    String said = run(1, ROOT + "/dev/demo.sh");
    assertTrue(said, said.startsWith("demo.sh: the servers need Linux, but this is Darwin"));
  }

  @Test
  public void theServicesOfComposeBuildNoCommonTag() throws IOException {
    List<String> lines = Files.readAllLines(ROOT.resolve("conf/docker/compose.yaml"));
    assertTrue(lines.contains("  build:"));
    assertTrue(lines.stream().noneMatch(line -> line.matches(" *(image|tags):.*")));
  }

  private void program(String name, String text) throws IOException {
    assertTrue(
        Files.writeString(top.resolve(name), "#!/bin/sh\n" + text).toFile().setExecutable(true));
  }

  private String download(int status, String version) throws Exception {
    return run(status, ROOT + "/dev/download-zeppelin.sh", version);
  }

  private String run(int status, String... command) throws Exception {
    String url = "http://127.0.0.1:" + server.getAddress().getPort();
    ProcessBuilder builder = new ProcessBuilder(command).directory(top.toFile());
    builder.environment().clear();
    builder.environment().put("PATH", top + ":" + System.getenv("PATH"));
    builder.environment().put("XDG_CACHE_HOME", top + "/cache");
    builder.environment().put("ZEPPELIN_MIRRORS", url + "/latest " + url + "/all");
    Process process = builder.redirectErrorStream(true).start();
    String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertEquals(said, status, process.waitFor());
    return said;
  }
}
