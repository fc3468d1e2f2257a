// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** A user who types in a paragraph in Chromium, key by key. */
final class Typist implements AutoCloseable {
  // The keys of WebDriver.
  static final String ENTER = "\uE006";
  static final String SHIFT = "\uE008";
  static final String CONTROL = "\uE009";
  static final String ALT = "\uE00A";
  static final String ESCAPE = "\uE00C";
  static final String END = "\uE010";
  static final String HOME = "\uE011";
  static final String LEFT = "\uE012";
  static final String DOWN = "\uE015";

  /** Typists write between the brackets, so a cursor that jumps to any end is noticed. */
  static final String FORM = "%%sample echo\n<%s>\n<%s>";

  final Chromium browser;
  private final RealCluster cluster;
  private final String name;
  private final StringBuilder typed = new StringBuilder();
  private int words;

  String note;

  /** One to type in, one to run, and others. */
  List<String> paragraphs;

  Typist(RealCluster cluster, String name) throws Exception {
    this.cluster = cluster;
    this.name = name;
    this.browser = Chromium.start(LocalProgram.find("chromedriver").orElseThrow(), cluster);
  }

  /** Opens a web interface of the release. Without one, it opens the page of the tests. */
  void logIn(String url, boolean classic, String user, String password) throws Exception {
    browser.devTools("Page.addScriptToEvaluateOnNewDocument", Map.of("source", script("probe")));
    browser.logIn(url, user, password);
    boolean none =
        browser.run("return fetch('/').then(page => page.text())").contains("has no web interface");
    String start = "return fetch('/classic/').then(page => page.text())";
    boolean old = classic && !none && browser.run(start).contains("<div ng-view");
    if (classic && !none && !old) {
      Skipped.part("Typist.classic", "a release with the classic interface");
    }
    browser.open(url + (old ? "/classic/" : "/"));
    if (none) {
      Skipped.part("Typist.interface", "a release with a web interface");
      browser.run(script("notebook") + " return ''");
    }
    server();
  }

  static String script(String name) throws IOException {
    try (InputStream file = Typist.class.getResourceAsStream("/page/" + name + ".js")) {
      return new String(file.readAllBytes(), StandardCharsets.UTF_8);
    }
  }

  /** Evaluates an expression of JavaScript. */
  String ask(String expression) throws IOException, InterruptedException {
    return browser.run("return String(" + expression + ")");
  }

  int count(String expression) throws IOException, InterruptedException {
    return Integer.parseInt(ask(expression));
  }

  /** Like {@link ZeppelinClient#await}. A failure has the last messages of the page. */
  <T> T await(String what, ZeppelinClient.Question<T> question, Predicate<T> fits)
      throws Exception {
    try {
      return cluster.await(what + " of " + name, question, fits);
    } catch (AssertionError e) {
      throw new AssertionError(notices() + "\n" + ask("probe.log.join('\\n')"), e);
    }
  }

  /** The number of the server that the page is connected to. */
  int server() throws Exception {
    return await("the server", this::port, port -> port > 0) - cluster.port + 1;
  }

  /** The HTTP port of the server that has the connection; 0 while it is unknown. */
  int port() throws IOException, InterruptedException {
    String answer = ask("probe.port()");
    if (!answer.startsWith("probe-")) {
      return Integer.parseInt(answer);
    }
    for (int server = 1; server <= Office.SERVERS; server++) {
      if (cluster.log(server).contains(answer)) {
        return cluster.port + server - 1;
      }
    }
    return 0;
  }

  /** Breaks the connection until the load balancer has chosen this server. */
  void connectTo(int server) throws Exception {
    await(
        "server " + server,
        () -> {
          int port = port();
          boolean there = port == cluster.port + server - 1;
          if (port > 0 && !there) {
            ask("probe.port() && probe.wire.close()");
          }
          return there;
        },
        there -> there);
  }

  void show(String noteId, List<String> paragraphIds) throws Exception {
    show(noteId, paragraphIds, String.format(FORM, "", ""));
  }

  /** Opens a note, and waits until the first of these paragraphs has the text. */
  void show(String noteId, List<String> paragraphIds, String text) throws Exception {
    note = noteId;
    paragraphs = paragraphIds;
    typed.setLength(0);
    // The new interface loads no other note while it shows one.
    ask("location.hash = '#/'");
    await(
        "the start page", () -> ask("document.querySelector('zeppelin-notebook')"), "null"::equals);
    ask("location.hash = '#/notebook/" + noteId + "'");
    awaitText(text);
  }

  /** Puts the cursor between the first or the second brackets. */
  void moveToLine(int line) throws Exception {
    ask("dispatchEvent(new Event('pointerdown'))");
    String input = "probe.input('" + paragraphs.get(0) + "')";
    // The new interface takes the focus back when another editor loses it.
    await(
        "the focus",
        () -> ask("document.activeElement === " + input + " || " + input + ".focus()"),
        "true"::equals);
    browser.press(CONTROL + HOME);
    browser.type(DOWN.repeat(line) + END + LEFT);
  }

  void type(int count) throws IOException, InterruptedException {
    for (int i = 0; i < count; i++) {
      String word = name.charAt(0) + "" + words++ + " ";
      browser.type(word);
      typed.append(word);
    }
  }

  /** All words since the note was opened. */
  String typed() {
    return typed.toString();
  }

  /** Presses the button of the second paragraph. The cursor stays in the first. */
  void run() throws IOException, InterruptedException {
    run(1);
  }

  void run(int paragraph) throws IOException, InterruptedException {
    browser.run(
        "probe.box(arguments[0]).querySelector('.icon-control-play, .anticon-play-circle')"
            + ".dispatchEvent(new MouseEvent('click')); return ''",
        paragraphs.get(paragraph));
  }

  void insertParagraph() throws IOException, InterruptedException {
    browser.press(CONTROL + ALT + "b");
  }

  /** Zeppelin's page then sends the text. */
  void leaveEditor() throws Exception {
    ask("dispatchEvent(new Event('pointerdown'))");
    await(
        "the blur",
        () -> ask("(document.activeElement.blur(), document.activeElement.tagName)"),
        tag -> !tag.equals("TEXTAREA"));
  }

  String text() throws IOException, InterruptedException {
    return browser.run("return probe.text(arguments[0])", paragraphs.get(0));
  }

  int editors() throws IOException, InterruptedException {
    return count("document.querySelectorAll('.monaco-editor[data-uri], .ace_editor[id]').length");
  }

  void awaitText(String text) throws Exception {
    await("the text " + text, this::text, text::equals);
  }

  /** The sentences and texts of the script, and the errors of Zeppelin. */
  String notices() throws IOException, InterruptedException {
    return ask(
        "[...document.querySelectorAll('#cluster-banner, #cluster-banner textarea,"
            + " .bootstrap-dialog, .ant-notification-notice, .ant-modal')]"
            + ".map(each => each.value ?? each.textContent).join('')");
  }

  void awaitNotice(String part) throws Exception {
    await("the notice " + part, this::notices, text -> text.contains(part));
  }

  /** Waits for so many further heartbeats of a ready server. */
  void awaitHeartbeats(int count) throws Exception {
    int end = count("probe.beats.ready") + count;
    await("heartbeats", () -> count("probe.beats.ready"), beats -> beats >= end);
  }

  @Override
  public String toString() {
    return name;
  }

  @Override
  public void close() throws IOException {
    browser.close();
  }
}
