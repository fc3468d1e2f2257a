// SPDX-License-Identifier: Apache-2.0

import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonParser;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.WebSocket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletionStage;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Runs one note on every server of a cluster and compares the results. Then kills the server of a
 * running paragraph. Each server must have all notes on its own disk.
 *
 * <p>Arguments: the output of {@code cluster.sh status --json}, the path of cluster.sh, the folder
 * of the cluster, and the kind of demo: {@code usual}; {@code spark} to also kill the server that
 * manages a Spark driver; or {@code yarn} to only switch off the machine that manages a driver on
 * YARN. If a result is wrong, the demo prints it and ends with status 1.
 */
public final class Demo {
  private static final Duration TIMEOUT = Duration.ofSeconds(60);
  private static final int ROWS = 40;
  private static final int LINES = 20;
  private static final int LINES_BEFORE_KILL = 3;
  private static final Pattern LINE = Pattern.compile("line (\\d+)");

  /** Fields of a process that all servers must list with the same value. */
  private static final List<String> IDENTITY =
      List.of("interpreterGroupId", "setting", "server", "host", "port", "pid", "epoch", "state");

  private final HttpClient http =
      HttpClient.newBuilder().connectTimeout(Duration.ofSeconds(10)).build();
  private final List<String> servers = new ArrayList<>();
  private final List<String> differences = new ArrayList<>();

  private Demo(String status) {
    for (JsonElement server : JsonParser.parseString(status).getAsJsonArray()) {
      servers.add(text(server.getAsJsonObject(), "url"));
    }
  }

  public static void main(String[] args) throws Exception {
    Demo demo = new Demo(args[0]);
    try {
      if (args[3].equals("yarn")) {
        demo.loseMachineOfYarn(args[1], args[2]);
      } else {
        demo.run();
        demo.loseServerOfParagraph(args[1], args[2]);
      }
      if (args[3].equals("spark")) {
        demo.loseServerOfSpark(args[1], args[2]);
      }
    } catch (IOException e) {
      demo.differences.add(e.getMessage());
    }
    if (demo.differences.isEmpty()) {
      System.out.println("\nAll results are correct.");
      return;
    }
    System.out.println("\nThese results are wrong:");
    demo.differences.forEach(difference -> System.out.println("  " + difference));
    System.exit(1);
  }

  private void run() throws Exception {
    System.out.println("\nWaiting until all servers are members of the cluster ...");
    awaitServers();

    String first = servers.get(0);
    String note = addNote(first, "demo");
    Map<String, String> paragraphs = new LinkedHashMap<>();
    String value = "set through server 1";
    paragraphs.put("md", addParagraph(first, note, "%md\nHello from **one** process"));
    paragraphs.put("pid", addParagraph(first, note, "%sample\npid"));
    paragraphs.put("set", addParagraph(first, note, "%sample\nset demo " + value));
    paragraphs.put("get", addParagraph(first, note, "%sample\nget demo"));
    System.out.println("Created note " + note + " on " + first + "\n");

    List<Row> rows = new ArrayList<>();
    print("run on", "paragraph", "time", "process on", "pid", "output");
    for (String server : servers) {
      for (Map.Entry<String, String> paragraph : paragraphs.entrySet()) {
        if (paragraph.getKey().equals("set") && !server.equals(first)) {
          continue;
        }
        Row row = runParagraph(server, paragraph.getKey(), note, paragraph.getValue());
        rows.add(row);
        row.print();
      }
    }
    compareRows(rows, value);
    compareProcesses();
    showLoad();
  }

  /** The result of a paragraph that was run on one server, and the process that ran it. */
  private final class Row {
    private final String server;
    private final String paragraph;
    private final long millis;
    private final String code;
    private final String said;
    private final JsonObject process;

    private Row(
        String server,
        String paragraph,
        long millis,
        String code,
        String said,
        JsonObject process) {
      this.server = server;
      this.paragraph = paragraph;
      this.millis = millis;
      this.code = code;
      this.said = said;
      this.process = process;
    }

    private void print() {
      Demo.print(
          server,
          paragraph,
          millis + " ms",
          text(process, "server"),
          text(process, "pid"),
          (code.equals("SUCCESS") ? "" : code + " ") + said.replaceAll("<[^>]*>|\\s+", " ").trim());
    }

    private String where() {
      return "paragraph " + paragraph + " on " + server;
    }
  }

  private Row runParagraph(String server, String name, String note, String paragraph)
      throws IOException, InterruptedException {
    long began = System.nanoTime();
    JsonObject result =
        post(server + "/api/notebook/run/" + note + "/" + paragraph, new JsonObject())
            .getAsJsonObject();
    long millis = (System.nanoTime() - began) / 1_000_000;
    StringBuilder said = new StringBuilder();
    if (result.has("msg")) {
      for (JsonElement message : result.getAsJsonArray("msg")) {
        said.append(text(message.getAsJsonObject(), "data"));
      }
    }
    String setting = name.equals("md") ? "md" : "sample";
    JsonObject process = new JsonObject();
    for (JsonElement candidate : get(server + "/api/cluster/processes").getAsJsonArray()) {
      if (text(candidate.getAsJsonObject(), "setting").equals(setting)) {
        process = candidate.getAsJsonObject();
      }
    }
    return new Row(server, name, millis, text(result, "code"), said.toString().trim(), process);
  }

  private void compareRows(List<Row> rows, String value) {
    Map<String, Row> firstOfGroup = new TreeMap<>();
    for (Row row : rows) {
      if (!row.code.equals("SUCCESS")) {
        differences.add(row.where() + " has status " + row.code + ": " + row.said);
        continue;
      }
      if (row.paragraph.equals("get")) {
        expect("the output of " + row.where(), value, row.said);
      }
      if (row.paragraph.equals("pid")) {
        expect("the output of " + row.where(), text(row.process, "pid"), row.said);
      }
      Row first = firstOfGroup.putIfAbsent(text(row.process, "interpreterGroupId"), row);
      if (first != null) {
        for (String key : List.of("pid", "epoch", "server", "port")) {
          String what = "the " + key + " of the process for " + row.where();
          expect(what, text(first.process, key), text(row.process, key));
        }
      }
    }
    expect("the number of interpreter groups", 2, firstOfGroup.size());
  }

  private void compareProcesses() throws Exception {
    await("all servers list the same processes", this::differencesOfProcesses);
  }

  private List<String> differencesOfProcesses() throws IOException, InterruptedException {
    List<String> found = new ArrayList<>();
    Map<String, Map<String, String>> expected = null;
    for (String server : servers) {
      Map<String, Map<String, String>> groups = new TreeMap<>();
      for (JsonElement element : get(server + "/api/cluster/processes").getAsJsonArray()) {
        Map<String, String> identity = new LinkedHashMap<>();
        IDENTITY.forEach(key -> identity.put(key, text(element.getAsJsonObject(), key)));
        String group = identity.get("interpreterGroupId");
        if (groups.put(group, identity) != null) {
          found.add(server + " lists more than one process of group " + group);
        }
        if (!identity.get("state").equals("RUNNING")) {
          found.add(server + " lists group " + group + " as " + identity.get("state"));
        }
      }
      if (expected == null) {
        expected = groups;
      } else if (!expected.equals(groups)) {
        found.add(server + " lists the processes " + groups + ", the first server " + expected);
      }
    }
    return found;
  }

  private List<String> checkServers(String asked) throws IOException, InterruptedException {
    List<String> found = new ArrayList<>();
    int leaders = 0;
    Set<String> ids = new HashSet<>();
    for (JsonElement element : get(asked + "/api/cluster/servers").getAsJsonArray()) {
      JsonObject server = element.getAsJsonObject();
      if (!text(server, "state").equals("ONLINE")) {
        found.add(asked + " lists " + text(server, "id") + " as " + text(server, "state"));
      }
      if (!hasAllNotes(server)) {
        String notes = text(server, "notes");
        found.add(asked + " lists " + text(server, "id") + " with incomplete notes: " + notes);
      }
      leaders += server.has("leader") && server.get("leader").getAsBoolean() ? 1 : 0;
      ids.add(text(server, "id"));
    }
    if (ids.size() != servers.size()) {
      found.add(asked + " lists " + ids + ", expected " + servers.size() + " servers");
    }
    if (leaders != 1) {
      found.add(asked + " lists " + leaders + " leaders, expected 1");
    }
    return found;
  }

  private static boolean hasAllNotes(JsonObject server) {
    JsonElement notes = server.get("notes");
    return notes != null
        && notes.isJsonObject()
        && notes.getAsJsonObject().get("complete").getAsBoolean();
  }

  private void awaitServers() throws Exception {
    for (String server : servers) {
      await(server + " lists all servers as ONLINE, with all notes", () -> checkServers(server));
    }
  }

  private void showLoad() throws Exception {
    System.out.println();
    print("server", "state", "role", "CPU", "memory", "processes");
    for (JsonElement element : get(servers.get(0) + "/api/cluster/servers").getAsJsonArray()) {
      JsonObject server = element.getAsJsonObject();
      print(
          text(server, "id"),
          text(server, "state").toLowerCase(Locale.ROOT),
          text(server, "leader").equals("true") ? "leader" : "follower",
          load(server, "cpu", 1_000, "cores"),
          load(server, "memory", 1 << 30, "GB"),
          text(server, "processes"));
    }
    awaitServers();
    System.out.println("\nThe servers share no directory. Each has all notes on its own disk.");
  }

  /** Returns for example "1.5 of 8.0 GB". */
  private static String load(JsonObject server, String resource, double perUnit, String unit) {
    double used = server.get(resource + "Used").getAsLong() / perUnit;
    double capacity = server.get(resource + "Capacity").getAsLong() / perUnit;
    return String.format(Locale.ROOT, "%.1f of %.1f %s", used, capacity, unit);
  }

  /** Kills the server that runs a paragraph and manages its process, while a user watches. */
  private void loseServerOfParagraph(String script, String dir) throws Exception {
    JsonObject before = process(servers.get(0), "sample");
    int lost = manager(servers.get(0), before);
    String victim = servers.get(lost);
    String other = servers.get((lost + 1) % servers.size());
    String note = addNote(victim, "crash");
    String count = addParagraph(victim, note, "%sample\nset answer 42\nstream " + LINES + " 1000");
    String read = addParagraph(victim, note, "%sample\nget answer");
    System.out.println(
        "\nA paragraph on " + victim + " sets answer = 42, and prints " + LINES + " lines.");
    int saved = watch(victim, other, note, count, () -> {
      System.out.println("Killing " + victim + " with kill -9");
      script(script, "kill", lost + 1, dir);
      return null;
    });
    Row after = runParagraph(other, "get", note, read);
    expect("the variable after the crash", "42", after.said);
    expect("the pid after the crash", text(before, "pid"), text(after.process, "pid"));
    System.out.println("The paragraph has finished with " + saved + " lines.");
    System.out.println("The next paragraph reads the variable: answer = " + after.said + "\n");
    restart(script, "start", lost, dir);
  }

  /** Switches off the machine that manages a driver on YARN, while a user watches a paragraph. */
  private void loseMachineOfYarn(String script, String dir) throws Exception {
    awaitServers();
    String first = servers.get(0);
    useYarn(first);
    System.out.println("\nStarting a Spark driver on YARN, and setting answer = 42 ...");
    String show = "println(sc.applicationId + \": answer = \" + answer)";
    String setup = addNote(first, "driver");
    runParagraph(first, "spark", setup, addParagraph(first, setup, "%spark\nval answer = 42"));
    Row before = runParagraph(first, "spark", setup, addParagraph(first, setup, "%spark\n" + show));
    expect("the status of the first run (" + before.said + ")", "SUCCESS", before.code);
    System.out.println("The driver prints: " + before.said);

    int lost = manager(first, process(first, "spark"));
    String victim = servers.get(lost);
    String other = servers.get((lost + 1) % servers.size());
    String note = addNote(victim, "power");
    String loop = "for (i <- 1 to " + LINES + ") { println(s\"line $i\"); Thread.sleep(1000) }";
    String count = addParagraph(victim, note, "%spark\n" + loop);
    String read = addParagraph(victim, note, "%spark\n" + show);
    System.out.println("\nA paragraph on " + victim + " prints " + LINES + " lines.");
    int saved = watch(victim, other, note, count, () -> {
      System.out.println("Switching off the machine of " + victim + ", which manages the driver");
      script(script, "power-off", lost + 1, dir);
      return null;
    });
    String after = runParagraph(other, "spark", note, read).said;
    expect("the application and the variable after the power-off", before.said, after);
    System.out.println("The paragraph has finished with " + saved + " lines.");
    System.out.println("The driver prints: " + after + "\n");
    restart(script, "boot", lost, dir);
  }

  private void useYarn(String server) throws IOException, InterruptedException {
    String url = server + "/api/interpreter/setting/spark";
    JsonObject setting = get(url).getAsJsonObject();
    Map.of(
            "spark.master", "yarn",
            "spark.submit.deployMode", "cluster",
            "spark.executor.instances", "0",
            "zeppelin.spark.useHiveContext", "false")
        .forEach(
            (name, value) ->
                setting
                    .getAsJsonObject("properties")
                    .add(name, object("name", name, "value", value, "type", "string")));
    send(
        url,
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .PUT(HttpRequest.BodyPublishers.ofString(setting.toString())));
  }

  /**
   * Starts a paragraph that prints numbered lines, and shows them as a user of another server sees
   * them. Causes the fault after the first lines. Returns the number of saved lines.
   */
  private int watch(String victim, String other, String note, String count, Callable<Void> fault)
      throws Exception {
    System.out.println("A user on " + other + " sees:");
    Page page = new Page();
    WebSocket socket = page.open(other, note);
    await("the page has the note", () -> page.opened ? List.of() : List.of("the page is empty"));
    start(victim, note, count);
    await("the output begins", () -> page.lacks(LINES_BEFORE_KILL));
    String paragraph = other + "/api/notebook/" + note + "/paragraph/" + count;
    differences.addAll(differencesOfStatus(paragraph, "RUNNING"));
    fault.call();
    await("the output continues", () -> page.lacks(LINES));
    await("the paragraph is FINISHED", () -> differencesOfStatus(paragraph, "FINISHED"));
    socket.abort();
    List<String> saved = output(paragraph);
    expect(
        "the saved output",
        IntStream.rangeClosed(1, LINES).mapToObj(i -> "line " + i).collect(Collectors.toList()),
        saved);
    return saved.size();
  }

  /** Has a note open as a browser has, and prints each new line of the output. */
  private final class Page implements WebSocket.Listener {
    private final StringBuilder message = new StringBuilder();
    private volatile int shown;
    private volatile boolean opened;

    private WebSocket open(String server, String note) throws IOException, InterruptedException {
      JsonObject ticket = get(server + "/api/security/ticket").getAsJsonObject();
      JsonObject request = object("op", "GET_NOTE", "roles", "[]");
      request.add("principal", ticket.get("principal"));
      request.add("ticket", ticket.get("ticket"));
      request.add("data", object("id", note));
      return http.newWebSocketBuilder()
          .header("Origin", server)
          .connectTimeout(TIMEOUT)
          .buildAsync(URI.create(server.replace("http", "ws") + "/ws"), this)
          .thenCompose(socket -> socket.sendText(request.toString(), true))
          .join();
    }

    @Override
    public CompletionStage<?> onText(WebSocket socket, CharSequence part, boolean last) {
      message.append(part);
      if (last) {
        if (message.indexOf("\"NOTE\"") >= 0) {
          opened = true;
        }
        // Some messages append to the output, and others repeat all of it.
        for (Matcher line = LINE.matcher(message); line.find(); ) {
          int number = Integer.parseInt(line.group(1));
          if (number > shown) {
            System.out.println("  | " + line.group());
            shown = number;
          }
        }
        message.setLength(0);
      }
      socket.request(1);
      return null;
    }

    private List<String> lacks(int lines) {
      return shown >= lines ? List.of() : List.of("the page has " + shown + " lines of " + LINES);
    }
  }

  /** Kills the server that manages a Spark driver, and checks that a running query continues. */
  private void loseServerOfSpark(String script, String dir) throws Exception {
    String first = servers.get(0);
    String note = addNote(first, "spark");
    String view =
        addParagraph(first, note, "%spark\ncreate temporary view ten as select id from range(10)");
    String query =
        addParagraph(
            first,
            note,
            "%spark\nselect id, pause(500 + id) from range(0, " + ROWS + ", 1, " + ROWS + ")");
    String sum = addParagraph(first, note, "%spark\nselect sum(id) from ten");
    System.out.println("\nStarting a Spark driver and a query of " + ROWS + " rows ...");
    post(first + "/api/notebook/run/" + note + "/" + view, new JsonObject());
    JsonObject before = process(first, "spark");
    int lost = manager(first, before);
    String other = servers.get((lost + 1) % servers.size());
    String third = servers.get((lost + 2) % servers.size());
    start(other, note, query);
    String paragraph = third + "/api/notebook/" + note + "/paragraph/" + query;
    await("the query is RUNNING", () -> differencesOfStatus(paragraph, "RUNNING"));
    // After this time, the query has returned some of its rows, but not all.
    Thread.sleep(5_000);
    differences.addAll(differencesOfStatus(paragraph, "RUNNING"));
    System.out.println(
        "Killing " + servers.get(lost) + ", which manages the driver, during the query");
    script(script, "kill", lost + 1, dir);
    await("the query is FINISHED", () -> differencesOfStatus(paragraph, "FINISHED"));
    JsonObject after = process(third, "spark");
    expect("the number of rows of the query", ROWS, output(paragraph).size());
    expect("the pid of the driver", text(before, "pid"), text(after, "pid"));
    String said = runParagraph(third, "spark", note, sum).said;
    expect("the sum of the view that was created before the crash", "45", said);
    System.out.println(
        "The query returned "
            + output(paragraph).size()
            + " of "
            + ROWS
            + " rows. The view still exists (sum "
            + said
            + ")."
            + "\nThe driver had pid "
            + text(before, "pid")
            + " before the crash, and has pid "
            + text(after, "pid")
            + " after it. Its manager is "
            + text(after, "server"));
    restart(script, "start", lost, dir);
  }

  private void restart(String script, String command, int lost, String dir) throws Exception {
    script(script, command, lost + 1, dir);
    awaitServers();
    System.out.println("After its restart, " + servers.get(lost) + " has all notes again.");
  }

  private List<String> differencesOfStatus(String paragraph, String wanted)
      throws IOException, InterruptedException {
    String status = text(get(paragraph).getAsJsonObject(), "status");
    return status.equals(wanted)
        ? List.of()
        : List.of("the paragraph is " + status + ", expected " + wanted);
  }

  private JsonObject process(String asked, String setting) throws IOException, InterruptedException {
    for (JsonElement process : get(asked + "/api/cluster/processes").getAsJsonArray()) {
      if (text(process.getAsJsonObject(), "setting").equals(setting)) {
        return process.getAsJsonObject();
      }
    }
    throw new IOException(asked + " lists no process of " + setting);
  }

  /** Returns the index in {@code servers} of the server that manages the process. */
  private int manager(String asked, JsonObject process) throws IOException, InterruptedException {
    for (JsonElement each : get(asked + "/api/cluster/servers").getAsJsonArray()) {
      JsonObject server = each.getAsJsonObject();
      if (text(server, "id").equals(text(process, "server"))) {
        // The servers have consecutive ports.
        return server.get("port").getAsInt() - URI.create(servers.get(0)).getPort();
      }
    }
    throw new IOException(asked + " does not list server " + text(process, "server"));
  }

  /** Returns the lines that the paragraph has printed. */
  private List<String> output(String paragraph) throws IOException, InterruptedException {
    JsonElement results = get(paragraph).getAsJsonObject().get("results");
    if (results == null || !results.isJsonObject()) {
      return List.of();
    }
    List<String> lines = new ArrayList<>();
    for (JsonElement message : results.getAsJsonObject().getAsJsonArray("msg")) {
      text(message.getAsJsonObject(), "data").lines().forEach(lines::add);
    }
    return lines;
  }

  private static void script(String script, String command, int server, String dir)
      throws IOException, InterruptedException {
    Process process =
        new ProcessBuilder(script, command, String.valueOf(server), "--dir", dir)
            .inheritIO()
            .start();
    if (process.waitFor() != 0) {
      throw new IOException(script + " " + command + " " + server + " failed");
    }
  }

  /** Repeats the check until it finds no difference. Fails after {@link #TIMEOUT}. */
  private void await(String what, Callable<List<String>> check) throws Exception {
    long deadline = System.nanoTime() + TIMEOUT.toNanos();
    long printed = System.nanoTime();
    List<String> former = List.of();
    while (true) {
      List<String> found;
      try {
        found = check.call();
      } catch (IOException e) {
        found = List.of(e.getMessage());
      }
      if (found.isEmpty()) {
        return;
      }
      if (System.nanoTime() > deadline) {
        differences.addAll(found);
        throw new IOException("Not reached within " + TIMEOUT.toSeconds() + " s: " + what);
      }
      if (!found.equals(former)) {
        former = found;
        printed = System.nanoTime();
      } else if (System.nanoTime() - printed > 5_000_000_000L) {
        printed = System.nanoTime();
        System.out.println("  waiting: " + found.get(0));
      }
      Thread.sleep(500);
    }
  }

  private void expect(String what, Object wanted, Object found) {
    if (!wanted.equals(found)) {
      differences.add(what + " is '" + found + "', expected '" + wanted + "'");
    }
  }

  private void start(String server, String note, String paragraph)
      throws IOException, InterruptedException {
    // The answer has no body, which post() would report as an error.
    http.send(
        HttpRequest.newBuilder(URI.create(server + "/api/notebook/job/" + note + "/" + paragraph))
            .POST(HttpRequest.BodyPublishers.noBody())
            .build(),
        HttpResponse.BodyHandlers.discarding());
  }

  private String addNote(String server, String name) throws IOException, InterruptedException {
    String title = name + " " + System.currentTimeMillis();
    return post(server + "/api/notebook", object("name", title, "notePath", "/" + title))
        .getAsString();
  }

  private String addParagraph(String server, String note, String text)
      throws IOException, InterruptedException {
    String url = server + "/api/notebook/" + note + "/paragraph";
    return post(url, object("title", "demo", "text", text)).getAsString();
  }

  private JsonElement get(String url) throws IOException, InterruptedException {
    return send(url, HttpRequest.newBuilder(URI.create(url)).GET());
  }

  private JsonElement post(String url, JsonObject body) throws IOException, InterruptedException {
    return send(
        url,
        HttpRequest.newBuilder(URI.create(url))
            .header("Content-Type", "application/json")
            .POST(HttpRequest.BodyPublishers.ofString(body.toString())));
  }

  /** Returns the field {@code body} of the answer, in which Zeppelin puts the result of a call. */
  private JsonElement send(String url, HttpRequest.Builder request)
      throws IOException, InterruptedException {
    HttpResponse<String> response;
    try {
      response =
          http.send(
              request.timeout(Duration.ofMinutes(3)).build(), HttpResponse.BodyHandlers.ofString());
    } catch (IOException e) {
      throw new IOException("No answer from " + url + ": " + e, e);
    }
    // If a paragraph fails, some releases answer with status 500. The body has the result in any
    // case.
    JsonElement body = null;
    try {
      body = JsonParser.parseString(response.body()).getAsJsonObject().get("body");
    } catch (RuntimeException e) {
      // The answer is not JSON. The error below contains it.
    }
    if (body == null || body.isJsonNull()) {
      String answer = response.body().strip().replaceAll("\\s+", " ");
      throw new IOException(
          url
              + " answered with status "
              + response.statusCode()
              + ": "
              + answer.substring(0, Math.min(300, answer.length())));
    }
    return body;
  }

  private static JsonObject object(String... keysAndValues) {
    JsonObject object = new JsonObject();
    for (int i = 0; i < keysAndValues.length; i += 2) {
      object.addProperty(keysAndValues[i], keysAndValues[i + 1]);
    }
    return object;
  }

  private static String text(JsonObject object, String key) {
    JsonElement value = object.get(key);
    if (value == null || value.isJsonNull()) {
      return "-";
    }
    return value.isJsonPrimitive() ? value.getAsString() : value.toString();
  }

  private static void print(Object... cells) {
    System.out.printf("%-23s %-10s %-9s %-17s %-17s %s%n", cells);
  }
}
