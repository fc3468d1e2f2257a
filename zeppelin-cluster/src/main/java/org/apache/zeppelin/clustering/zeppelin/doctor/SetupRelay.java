// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.doctor;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.apache.shiro.config.Ini;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.metadata.ClusterIdentity;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.rpc.RpcClients;
import org.apache.zeppelin.clustering.rpc.RpcSockets;
import org.apache.zeppelin.clustering.security.ClusterTls;
import org.apache.zeppelin.clustering.security.SecuritySettings;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.ComparedSettings;
import org.apache.zeppelin.clustering.zeppelin.config.GivenSettings;
import org.apache.zeppelin.clustering.zeppelin.folders.FolderProposal;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerAccount;
import org.apache.zeppelin.clustering.zeppelin.folders.ServerFiles;
import org.apache.zeppelin.clustering.zeppelin.interpreters.ConfinedLaunches;
import org.apache.zeppelin.clustering.zeppelin.release.Releases;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.conf.ZeppelinConfiguration.ConfVars;

/**
 * Entry point of the JVM through which {@code init} and {@code join} read the settings of this
 * Zeppelin, and {@code join} calls the members of a cluster.
 */
@TouchesZeppelin("read the settings of a Zeppelin that becomes a member")
public final class SetupRelay {

  /** Asks for the {@code lines} about the folders of paragraphs; none if nothing is to choose. */
  public static final String PROPOSE = "propose";

  private static final long ANSWER_MILLIS = 60_000;
  private static final Gson GSON = new Gson();

  private final ZeppelinConfiguration zeppelin = Releases.present().configuration();
  private final Config settings = new GivenSettings(zeppelin).config();

  private SetupRelay() {}

  /**
   * Prints a line of JSON about this Zeppelin. With arguments, it then prints the answer to each
   * line {@code SERVER METHOD PATH BODY} of the standard input. Any line can have a {@code problem}
   * instead.
   *
   * @param arguments none; {@link #PROPOSE}; or the id of a member, the file with the secret, and
   *     the cluster's name, which can be empty
   */
  public static void main(String[] arguments) {
    PrintStream out = new PrintStream(System.out, true, StandardCharsets.UTF_8);
    // Zeppelin's settings for its log can print to the console.
    System.setOut(new PrintStream(OutputStream.nullOutputStream()));
    System.setErr(System.out);
    try {
      SetupRelay relay = new SetupRelay();
      boolean proposes = List.of(arguments).equals(List.of(PROPOSE));
      out.println(GSON.toJson(proposes ? relay.propose() : relay.describe()));
      if (arguments.length > 1) {
        relay.relay(arguments[0], Path.of(arguments[1]), arguments[2], out);
      }
    } catch (IOException | RuntimeException e) {
      out.println(GSON.toJson(Map.of("problem", "Cannot use the settings: " + e.getMessage())));
    } finally {
      // Threads of Zeppelin's libraries could prevent the end of the JVM.
      System.exit(0);
    }
  }

  private Map<String, Object> describe() throws IOException {
    Path shiro = Path.of(zeppelin.getShiroPath());
    boolean member = ClusterSettings.wanted(zeppelin);
    ServerFiles files = ServerAccount.of(zeppelin, settings).files();
    String permissions = zeppelin.getNotebookAuthorizationPath(true);
    boolean unrecorded =
        zeppelin.getString(ConfVars.ZEPPELIN_CONFIG_STORAGE_CLASS).endsWith(".LocalConfigStorage")
            && !Files.exists(Path.of(permissions));
    return Map.of(
        "permissions",
        permissions,
        "unrecorded",
        (unrecorded ? files.ownNotes() : Set.of()).toArray(),
        "id",
        member ? ClusterSettings.read(zeppelin).self() : "",
        "secret",
        settings.get(Settings.SECRET_FILE).map(Path::toString).orElse(""),
        "port",
        zeppelin.useSsl() ? zeppelin.getServerSslPort() : zeppelin.getServerPort(),
        "address",
        zeppelin.getServerAddress(),
        "variables",
        new TreeMap<>(System.getenv()),
        "origins",
        zeppelin.getAllowedOrigins().toArray(new String[0]),
        "open",
        !Files.isRegularFile(shiro) || admitsEverybody(shiro),
        "ownNotes",
        files.hasOwnNotes());
  }

  private Map<String, Object> propose() throws IOException {
    ServerAccount account = ServerAccount.of(zeppelin, settings);
    ConfinedLaunches launches = new ConfinedLaunches(zeppelin, settings, account.files());
    boolean undecided =
        settings.get(Settings.INTERPRETER_CONFINE)
            && launches.decision().isMissing(ClusterSettings.hasRemoteNotes(zeppelin));
    FolderProposal proposal = new FolderProposal(settings, account.files());
    return Map.of("lines", (undecided ? proposal.lines(account.name()) : List.of()).toArray());
  }

  private static boolean admitsEverybody(Path shiro) throws IOException {
    Ini ini = new Ini();
    ini.load(new String(Files.readAllBytes(shiro), StandardCharsets.UTF_8));
    return ini.getSectionProperty("urls", "/**", "").strip().equals("anon");
  }

  /**
   * Members accept only certificates that name a member. Each holder of the secret can make one, so
   * a new server needs no second way to be trusted.
   */
  private void relay(String member, Path secret, String name, PrintStream out) throws IOException {
    SecuritySettings security =
        SecuritySettings.secret(
            secret,
            name.isEmpty() ? settings.get(Settings.NAME) : name,
            Membership.host(member),
            settings.get(Settings.TLS_RELOAD_MS));
    RpcSockets sockets = RpcSockets.tls(ClusterTls.open(security).orElseThrow(), caller -> false);
    BufferedReader in =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
    for (String line = in.readLine(); line != null; line = in.readLine()) {
      out.println(ask(sockets, line.split(" ", 4)));
    }
  }

  /** The caller does not know the identity, but must say whether the cluster began with one. */
  private String ask(RpcSockets sockets, String[] words) {
    String server = words[0];
    int port = Membership.port(server) + ClusterSettings.SERVICE_PORT_OFFSET;
    String failure = "";
    for (ClusterIdentity identity : List.of(ClusterIdentity.NEW, ClusterIdentity.NONE)) {
      try (RpcClients clients =
          new RpcClients(settings, sockets.of(() -> identity, caller -> false), System::nanoTime)) {
        String answer =
            clients.call(
                Membership.host(server),
                port,
                ANSWER_MILLIS,
                member -> member.administer(words[1], words[2], words[3]));
        return words[2].equals("settings") ? withDifferences(server, answer) : answer;
      } catch (TException | IOException e) {
        failure = failure.isEmpty() ? String.valueOf(e.getMessage()) : failure;
      }
    }
    return GSON.toJson(Map.of("problem", failure));
  }

  private String withDifferences(String server, String text) throws IOException {
    JsonObject answer = GSON.fromJson(text, JsonObject.class);
    if (answer.get("status").getAsString().equals("OK")) {
      JsonObject other = answer.getAsJsonObject("body");
      Findings findings = new Findings();
      FactComparison.releases(
          Releases.presentVersion(), server, other.get("zeppelin").getAsString(), findings);
      Set<String> here = new ComparedSettings(zeppelin).interpreterNames();
      Set<String> there = Set.of(GSON.fromJson(other.get("interpreters"), String[].class));
      FactComparison.interpreters(here, there, server, findings);
      FactComparison.interpreters(there, here, "this machine", findings);
      other.add("differences", GSON.toJsonTree(findings.problems()));
    }
    return answer.toString();
  }
}
