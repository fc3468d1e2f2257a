// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.After;
import org.junit.Before;
import org.junit.ClassRule;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Tests what a page shows of running paragraphs while a server is killed or drained. The paragraphs
 * end only after the page has shown what they printed during the fault.
 */
public class LiveOutputIT {

  private static final int SERVERS = 3;
  private static final int LIMIT_BYTES = 50_000;
  private static final String LONG_LINE = "x".repeat(LIMIT_BYTES);

  /** The paragraphs, by their position in the note. */
  private static final int TICKING = 0;

  private static final int SEVERAL = 1;
  private static final int CLEARED = 2;
  private static final int TOO_LONG = 3;

  @ClassRule
  public static final SharedServers SHARED =
      new SharedServers("zeppelin.interpreter.output.limit=" + LIMIT_BYTES);

  /** The server that the last test has killed; 0 if none. */
  private static int killed;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final RealCluster cluster = SHARED.cluster();
  private Path fault;
  private Path end;
  private int manager;
  private String note;
  private List<String> paragraphs;

  @Before
  public void startServerAndProcess() throws Exception {
    fault = folder.getRoot().toPath().resolve("fault");
    end = folder.getRoot().toPath().resolve("end");
    if (killed != 0) {
      cluster.script("start", String.valueOf(killed));
      killed = 0;
      cluster.awaitOnline(SERVERS);
    }
    cluster.run(1, "%sample pid").success();
    manager = cluster.numberOf(1, cluster.process(1, "sample").get("server").getAsString());
  }

  @After
  public void endRuns() throws Exception {
    Files.writeString(fault, "");
    Files.writeString(end, "");
  }

  @Test
  public void ownerIsKilled() throws Exception {
    int owner = next(manager);
    check(owner, next(owner), killing(owner));
  }

  @Test
  public void managerIsKilled() throws Exception {
    int owner = next(manager);
    check(owner, next(owner), killing(manager));
  }

  @Test
  public void ownerThatAlsoManagesTheProcessIsKilled() throws Exception {
    check(manager, next(manager), killing(manager));
  }

  @Test
  public void managerIsDrained() throws Exception {
    int owner = next(manager);
    try {
      check(owner, next(owner), () -> cluster.script("drain", String.valueOf(manager)));
    } finally {
      cluster.script("undrain", String.valueOf(manager));
    }
  }

  private interface Fault {
    void cause() throws Exception;
  }

  /** Not by the script, which returns when other servers may already have taken over. */
  private Fault killing(int server) throws Exception {
    ProcessHandle process = ProcessHandle.of(cluster.pid(server)).orElseThrow();
    return () -> {
      killed = server;
      process.destroyForcibly();
    };
  }

  private static int next(int server) {
    return server % SERVERS + 1;
  }

  private void check(int owner, int third, Fault failure) throws Exception {
    createNote(owner);
    try (Browser page = Browser.open(cluster, third, note)) {
      for (String paragraph : paragraphs) {
        cluster.start(owner, note, paragraph);
      }
      awaitFirstOutput(page);
      failure.cause();
      Files.writeString(fault, "");
      awaitOutputOfFault(page);
      int lines = lines(shown(page, TICKING).output());
      await(page, TICKING, output -> lines(output) > lines + 20);
      try (Browser reconnected = Browser.open(cluster, third, note)) {
        awaitOutputOfFault(reconnected);
        await(reconnected, TICKING, output -> lines(output) > lines + 40);
        Files.writeString(end, "");
        checkEnd(third, page);
        checkEnd(third, reconnected);
      }
    }
  }

  private void createNote(int owner) throws Exception {
    String pause = "\nwait " + fault + "\n";
    String last = "\nwait " + end;
    note =
        cluster.note(
            owner,
            "output-" + System.nanoTime(),
            "%sample tick 10 " + end,
            "%sample echo before"
                + pause
                + "echo during\necho %table a\tb\necho 1\t2\necho %html <b>bold</b>"
                + last,
            "%sample echo old\necho %html <i>old</i>" + pause + "clear\necho new" + last,
            "%sample echo before" + pause + "echo " + LONG_LINE + "\necho dropped" + last);
    paragraphs = cluster.paragraphIds(owner, note);
  }

  private void awaitFirstOutput(Browser page) throws Exception {
    for (String paragraph : paragraphs) {
      // Zeppelin saves this status before it sends it. Only a saved run is continued.
      page.awaitStatus(paragraph, "RUNNING");
    }
    await(page, TICKING, output -> lines(output) > 10);
    await(page, SEVERAL, List.of("TEXT before\n")::equals);
    await(page, CLEARED, List.of("TEXT old\n", "HTML <i>old</i>\n")::equals);
    await(page, TOO_LONG, List.of("TEXT before\n")::equals);
  }

  /** These paragraphs print nothing afterwards, so no later event reveals what is missing. */
  private void awaitOutputOfFault(Browser page) throws Exception {
    await(
        page,
        SEVERAL,
        List.of("TEXT before\nduring\n", "TABLE a\tb\n1\t2\n", "HTML <b>bold</b>\n")::equals);
    await(page, CLEARED, List.of("TEXT new\n")::equals);
    await(
        page,
        TOO_LONG,
        output ->
            output.size() == 2
                && output.get(0).equals("TEXT before\n" + LONG_LINE)
                && output.get(1).contains("Output is truncated"));
  }

  private void checkEnd(int server, Browser page) throws Exception {
    for (int i = 0; i < paragraphs.size(); i++) {
      int paragraph = i;
      cluster.await("the end", () -> shown(page, paragraph).status(), "FINISHED"::equals);
      assertEquals(
          ShownParagraph.outputOf(cluster.paragraphOf(server, note, paragraphs.get(i))),
          shown(page, i).output());
    }
    awaitOutputOfFault(page);
    ShownParagraph ticking = shown(page, TICKING);
    int total = lines(ticking.output());
    for (List<String> output : ticking.history()) {
      assertTrue("the result lacks lines", lines(output) <= total);
      assertEquals(numbered(lines(output)), output);
    }
  }

  private static List<String> numbered(int lines) {
    String text =
        IntStream.rangeClosed(1, lines)
            .mapToObj(i -> "line " + i + "\n")
            .collect(Collectors.joining());
    return lines == 0 ? List.of() : List.of("TEXT " + text);
  }

  private static int lines(List<String> output) {
    return (int) String.join("", output).lines().count();
  }

  private ShownParagraph shown(Browser page, int paragraph) {
    return new ShownParagraph(page, paragraphs.get(paragraph));
  }

  private void await(Browser page, int paragraph, Predicate<List<String>> fits) throws Exception {
    cluster.await(
        "the output of paragraph " + paragraph, () -> shown(page, paragraph).output(), fits);
  }
}
