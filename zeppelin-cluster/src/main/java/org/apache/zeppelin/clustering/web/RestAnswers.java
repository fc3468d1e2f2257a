// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import static org.apache.zeppelin.clustering.web.Route.Access.ADMINS;
import static org.apache.zeppelin.clustering.web.Route.Access.EVERYBODY;
import static org.apache.zeppelin.clustering.web.Route.Access.USERS;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Table;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /api/cluster} in the JSON format of Zeppelin's REST API: the table of routes, their
 * common limits, and the one mapping from errors to statuses.
 */
public final class RestAnswers {

  private static final Logger LOGGER = LoggerFactory.getLogger(RestAnswers.class);

  /** A name in the path can become a key of the metadata. */
  private static final int MAX_PATH_BYTES = Table.MAX_KEY_BYTES;

  private static final String INSPECTED = "status|events|(servers|processes)/.+/log";
  private static final String ADMINISTERED =
      "(GET|POST) servers|(POST|DELETE) servers/[^/]+/drain|POST backup|DELETE homes";

  /** The service port has admitted this caller. */
  private static final Asker KEY_OWNER =
      new Asker() {
        @Override
        public boolean hasToLogIn() {
          return false;
        }

        @Override
        public boolean loggedIn() {
          return false;
        }

        @Override
        public String name() {
          return "anonymous";
        }

        @Override
        public Set<String> roles() {
          return Set.of();
        }
      };

  private final List<Route> routes = new ArrayList<>();
  private final ClusterActions actions;
  private final Rights rights;
  private final ConsoleFiles console = new ConsoleFiles();

  /**
   * @param warning security warning that is added to the list of servers; empty if there is none
   */
  public RestAnswers(
      ClusterApi api,
      ClusterActions actions,
      ProcessActions processes,
      Notices notices,
      LogRequests logs,
      StatusApi status,
      RunRequests runs,
      TokenRequests tokens,
      HomeRequests homes,
      OutsideRequests outside,
      HistoryRequests history,
      Rights rights,
      String warning) {
    this.actions = actions;
    this.rights = rights;

    add("GET", "status", USERS, r -> status.status(r));
    add("GET", "events", ADMINS, r -> status.events(r));
    add("GET", "address", EVERYBODY, r -> address(api, r));
    add("GET", "notes", USERS, r -> Outcome.done("", api.notes(r)));
    add("GET", "nodes", ADMINS, r -> Outcome.done("", api.nodes()));
    add(
        "GET",
        "node/{server}/{group}",
        ADMINS,
        r -> Outcome.done("", api.node(r.part(0), r.name(1))));

    add("GET", "servers", ADMINS, r -> Outcome.done(warning, api.servers()));
    add("POST", "servers", ADMINS, r -> actions.add(api.member(r.body().server("address"))));
    add("DELETE", "servers/{id}", ADMINS, r -> actions.remove(api.member(r.part(0))));
    add("POST", "servers/{id}/drain", ADMINS, r -> actions.drain(api.member(r.part(0)), r.body()));
    add("DELETE", "servers/{id}/drain", ADMINS, r -> actions.undrain(api.member(r.part(0))));
    add(
        "GET",
        "servers/{id}/log",
        ADMINS,
        r -> logs.ofServer(api.member(r.part(0)), r.parameter("from")));
    add("POST", "leader", ADMINS, r -> actions.lead(api.member(r.body().server("server"))));

    add("GET", "processes", USERS, r -> Outcome.done("", api.processes(r)));
    add(
        "GET",
        "processes/{group...}/log",
        ADMINS,
        r -> logs.ofProcess(r.name(0), r.parameter("from")));
    add("POST", "processes/{group...}/stop", ADMINS, r -> processes.stop(r.name(0), r.who()));
    add("POST", "processes/{group...}/restart", ADMINS, r -> processes.restart(r.name(0), r.who()));
    add(
        "POST",
        "processes/{group...}/move",
        ADMINS,
        r -> processes.move(r.name(0), api.member(r.body().server("server"))));
    add(
        "POST",
        "processes/{group...}/keep",
        USERS,
        r -> processes.keep(r.name(0), new Viewer(r.asker.name(), r.admin, Set.of())));

    add("GET", "homes", ADMINS, r -> homes.list());
    add("POST", "homes", ADMINS, r -> homes.set(r.body(), r.who()));
    add("POST", "homes/release", ADMINS, r -> homes.release(r.body(), r.who()));
    add("DELETE", "homes", ADMINS, r -> homes.releaseAll(r.who()));

    add("GET", "runs", USERS, r -> runs.list(r));
    add("GET", "runs/{note}", USERS, r -> runs.history(r));
    add("POST", "runs/{note}", USERS, r -> runs.start(r));
    add("GET", "runs/{note}/{run}", USERS, r -> runs.run(r));
    add("DELETE", "runs/{note}/{run}", USERS, r -> runs.cancel(r));

    add("GET", "history/{note}", USERS, r -> history.versions(r));
    add("DELETE", "history/{note}/{version}", USERS, r -> history.purge(r));
    add("GET", "removed", USERS, r -> history.removed(r));
    add("POST", "removed/restore", USERS, r -> history.restoreFolder(r));
    add("POST", "removed/{note}/restore", USERS, r -> history.restore(r));
    add("DELETE", "removed/{note}", USERS, r -> history.purgeRemoved(r));

    add("GET", "tokens", USERS, r -> tokens.list(r));
    add("POST", "tokens", USERS, r -> tokens.create(r.body(), r.asker));
    add("DELETE", "tokens/{id...}", USERS, r -> tokens.revoke(r));
    add("DELETE", "logins/{user...}", ADMINS, r -> actions.endLogins(r.name(0), r.asker.name()));
    add("GET", "lockouts", ADMINS, r -> actions.lockOuts(r.parameter("only")));
    add("POST", "lockouts", ADMINS, r -> actions.lockOut(r.body(), r.asker.name()));
    add(
        "DELETE",
        "lockouts/{user...}",
        ADMINS,
        r ->
            actions.liftLockOut(
                r.name(0), r.parameter("cookiesExpired").equals(Optional.of("true"))));
    add("POST", "users/rename", ADMINS, r -> actions.renameUser(r.body(), r.asker.name()));
    add("DELETE", "schedules/{note}", ADMINS, r -> actions.endSchedule(r.part(0)));
    add("DELETE", "credentials/unreadable", ADMINS, r -> actions.discardCredentials());

    add("POST", "notice", ADMINS, r -> notices.show(r.body().text("text", ""), r.who()));
    add("DELETE", "notice", ADMINS, r -> notices.remove(r.who()));
    add("GET", "backup", ADMINS, r -> actions.backupProgress());
    add("POST", "backup", ADMINS, r -> actions.backUp(r.body()));
    add("POST", "restore", ADMINS, r -> actions.restore(r.content, r.asker.name()));
    add("POST", "import", ADMINS, r -> actions.importNote(r.content, r.asker.name()));
    add("POST", "give-up", ADMINS, r -> outside.giveUp(r.body().text("note", ""), r.who()));
    add("POST", "take-over", ADMINS, r -> outside.takeOver(r.body().text("place", ""), r.who()));
    add("DELETE", "rehearsal", ADMINS, r -> outside.endRehearsal(r.who()));
  }

  /** The classic interface asks at each load of a page, also before the login. */
  private static Outcome address(ClusterApi api, Request request) {
    return request.admin
        ? Outcome.done("", Map.of("clusterAddr", api.address()))
        : Outcome.done("Only administrators see the addresses", Map.of("clusterAddr", ""));
  }

  private void add(String method, String path, Route.Access access, Route.Handler handler) {
    routes.add(new Route(method, path, access, handler));
  }

  /** See {@link Rights#administers}. */
  public boolean administers(Asker asker) {
    return rights.administers(asker);
  }

  List<Route> routes() {
    return List.copyOf(routes);
  }

  /** A file of the page "Cluster"; empty for other paths. */
  public Optional<Answer> file(String path) throws IOException {
    return console.find(path);
  }

  /** Returns the JSON of the status, the events or a log, for a caller of the service port. */
  public String inspect(String path, String query) {
    Answer answer =
        path.matches(INSPECTED)
            ? answer("GET", path, query, new byte[0], KEY_OWNER)
            : Outcome.forbidden("Only the status, the events and logs need no login").answer();
    return new String(answer.body(), StandardCharsets.UTF_8);
  }

  /** Answers a call of a drain, a backup, init or join, for a caller of the service port. */
  public Answer administer(String method, String path, byte[] content) {
    return (method + " " + path).matches(ADMINISTERED)
        ? answer(method, path, "", content, KEY_OWNER)
        : Outcome.forbidden("Only drains, backups and the steps of init and join need no login")
            .answer();
  }

  /**
   * @param method the HTTP method
   * @param path the decoded path after {@code cluster/}
   * @param query the query as it was sent; empty if there is none
   */
  public Answer answer(String method, String path, String query, byte[] content, Asker asker) {
    try {
      Optional<Answer> file = method.equals("GET") ? console.find(path) : Optional.empty();
      return file.isPresent() ? file.get() : route(method, path, query, content, asker).answer();
    } catch (IllegalArgumentException e) {
      return Outcome.invalid(e.getMessage()).answer();
    } catch (ServerChangeException e) {
      return Outcome.conflict(e.getMessage()).answer();
    } catch (IOException | MetadataException | IllegalStateException e) {
      // IllegalStateException: this server has not joined yet.
      if (method.equals("GET")) {
        // Pages and commands ask again and again, so the line has no stack trace.
        LOGGER.info(
            "Request not answered method=GET path=/cluster/{} reason={}",
            Words.printable(path),
            Words.printable(e.toString()));
      } else {
        LOGGER.warn("Request failed method={} path=/cluster/{}", method, Words.printable(path), e);
      }
      return Outcome.failed(e.getMessage()).answer();
    }
  }

  private Outcome route(String method, String path, String query, byte[] content, Asker asker)
      throws IOException {

    Optional<Route> route =
        routes.stream()
            .filter(each -> each.method.equals(method) && each.match(path).isPresent())
            .findFirst();
    // Below these, a user has routes, and needs no role to learn that another one does not exist.
    boolean ofUsers = path.matches("(runs|tokens|history|removed)(/.*)?");
    Optional<Outcome> refusal =
        rights.refusal(route.map(each -> each.access).orElse(ofUsers ? USERS : ADMINS), asker);
    if (refusal.isPresent()) {
      LOGGER.warn(
          "Request refused method={} path=/cluster/{} user={} reason={}",
          method,
          Words.printable(path),
          asker.name(),
          refusal.get().message);
      return refusal.get();
    }
    if (path.getBytes(StandardCharsets.UTF_8).length > MAX_PATH_BYTES) {
      return Outcome.invalid("The path is longer than " + MAX_PATH_BYTES + " bytes");
    }
    if (route.isEmpty()) {
      return ofUsers || method.matches("GET|POST|DELETE")
          ? Outcome.missing("Not found: " + method + " /cluster/" + path)
          : Outcome.notAllowed(method);
    }
    List<String> parts = route.get().match(path).orElseThrow();
    return route
        .get()
        .handler
        .answer(new Request(parts, query, content, asker, rights.administers(asker)));
  }
}
