// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import com.google.gson.Gson;
import java.io.IOException;
import java.util.Optional;
import java.util.Set;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Answer;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.servers.ServerChangeException;
import org.apache.zeppelin.clustering.words.Words;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Serves {@code /api/cluster} in the JSON format of Zeppelin's REST API, after a check of the
 * user's rights.
 */
public final class RestAnswers {

  private static final Logger LOGGER = LoggerFactory.getLogger(RestAnswers.class);

  private final ClusterApi api;
  private final ClusterActions actions;
  private final LogRequests logs;
  private final StatusApi status;
  private final RunRequests runs;
  private final TokenRequests tokens;
  private final HomeRequests homes;
  private final Rights rights;
  private final String warning;
  private final ConsoleFiles console = new ConsoleFiles();
  private final Gson gson = new Gson();

  /**
   * @param warning security warning that is added to the list of servers; empty if there is none
   */
  public RestAnswers(
      ClusterApi api,
      ClusterActions actions,
      LogRequests logs,
      StatusApi status,
      RunRequests runs,
      TokenRequests tokens,
      HomeRequests homes,
      Rights rights,
      String warning) {
    this.api = api;
    this.actions = actions;
    this.logs = logs;
    this.status = status;
    this.runs = runs;
    this.tokens = tokens;
    this.homes = homes;
    this.rights = rights;
    this.warning = warning;
  }

  /** The size of the largest valid request. */
  public int maxBodyBytes() {
    return actions.maxBodyBytes();
  }

  /**
   * @param method the HTTP method
   * @param path the decoded path after {@code cluster/}
   * @param query the query as it was sent; empty if there is none
   */
  public Answer answer(String method, String path, String query, byte[] content, Asker asker) {
    Optional<Answer> file = method.equals("GET") ? file(path) : Optional.empty();
    if (file.isPresent()) {
      return file.get();
    }
    Optional<Outcome> refusal = rights.refusal(method, path, asker);
    if (refusal.isPresent()) {
      LOGGER.warn(
          "Request refused method={} path=/cluster/{} user={} reason={}",
          method,
          path,
          asker.name(),
          refusal.get().message);
      return answer(refusal.get());
    }
    if (RunRequests.concerns(path)) {
      return runs(method, path, query, content, asker);
    }
    if (TokenRequests.concerns(path)) {
      return tokens(method, path, content, asker);
    }
    if (HomeRequests.concerns(path)) {
      return act(method, path, content, asker);
    }
    switch (method) {
      case "GET":
        if (LogRequests.concerns(path)) {
          return log(path, NoteRequests.parameter("?" + query, "from"));
        }
        return StatusApi.concerns(path) ? status(path, query, asker) : get(path, asker);
      case "POST":
      case "DELETE":
        return act(method, path, content, asker);
      default:
        return answer(405, "METHOD_NOT_ALLOWED", "Method not allowed: " + method, null);
    }
  }

  private Optional<Answer> file(String path) {
    try {
      return console.find(path);
    } catch (IOException e) {
      LOGGER.warn("File not readable path=/cluster/{}", path, e);
      return Optional.of(answer(500, "INTERNAL_SERVER_ERROR", e.getMessage(), null));
    }
  }

  private Answer act(String method, String path, byte[] content, Asker asker) {
    String who = Rights.administrator(asker);
    try {
      if (HomeRequests.concerns(path)) {
        return answer(homes.answer(method, path, content, who));
      }
      if (ProcessActions.isKeep(method, path)) {
        return answer(
            actions.keep(path, new Viewer(asker.name(), rights.administers(asker), Set.of())));
      }
      if (method.equals("POST") && path.equals("restore")) {
        return answer(actions.restore(content, asker.name()));
      }
      if (method.equals("POST") && path.equals("import")) {
        return answer(actions.importNote(content, asker.name()));
      }
      return answer(
          actions
              .act(method, path, content, who)
              .orElseGet(() -> Outcome.missing("Not found: " + method + " /cluster/" + path)));
    } catch (IllegalArgumentException e) {
      return answer(400, "BAD_REQUEST", e.getMessage(), null);
    } catch (ServerChangeException e) {
      return answer(409, "CONFLICT", e.getMessage(), null);
    } catch (IOException | MetadataException | IllegalStateException e) {
      // IllegalStateException: this server has not joined yet.
      LOGGER.warn("Request failed method={} path=/cluster/{}", method, path, e);
      return answer(503, "SERVICE_UNAVAILABLE", e.getMessage(), null);
    }
  }

  private Answer runs(String method, String path, String query, byte[] content, Asker asker) {
    try {
      return answer(runs.answer(method, path, query, content, asker, rights.administers(asker)));
    } catch (IllegalArgumentException e) {
      return answer(400, "BAD_REQUEST", e.getMessage(), null);
    } catch (IOException | MetadataException | IllegalStateException e) {
      // Pages and commands ask again and again, so the line has no stack trace.
      LOGGER.info(
          "Request not answered method={} path=/cluster/{} reason={}",
          method,
          Words.printable(path),
          Words.printable(e.toString()));
      return answer(503, "SERVICE_UNAVAILABLE", e.getMessage(), null);
    }
  }

  private Answer tokens(String method, String path, byte[] content, Asker asker) {
    try {
      return answer(tokens.answer(method, path, content, asker, rights.administers(asker)));
    } catch (IllegalArgumentException e) {
      return answer(400, "BAD_REQUEST", e.getMessage(), null);
    } catch (MetadataException e) {
      return answer(Outcome.failed(e.getMessage()));
    }
  }

  /** Only administrators get here: {@link Rights} refuses the path to other users. */
  private Answer log(String path, Optional<String> from) {
    try {
      return answer(logs.answer(path, from));
    } catch (IllegalArgumentException e) {
      return answer(400, "BAD_REQUEST", e.getMessage(), null);
    } catch (MetadataException e) {
      return answer(503, "SERVICE_UNAVAILABLE", e.getMessage(), null);
    }
  }

  private Answer status(String path, String query, Asker asker) {
    try {
      return status
          .answer(path, query, asker, rights.administers(asker))
          .map(body -> answer(200, "OK", "", body))
          .orElseGet(() -> answer(Outcome.NOT_LOGGED_IN));
    } catch (IllegalArgumentException e) {
      return answer(400, "BAD_REQUEST", e.getMessage(), null);
    } catch (IllegalStateException e) {
      return joining(path, e);
    }
  }

  private Answer get(String path, Asker asker) {
    try {
      Optional<Object> body =
          rights.administers(asker) ? api.answer(path) : api.answerUser(path, asker);
      return body.isPresent()
          ? answer(200, "OK", path.equals("servers") ? warning : "", body.get())
          : answer(404, "NOT_FOUND", "Not found: /cluster/" + path, null);
    } catch (IOException | MetadataException e) {
      LOGGER.warn("Request failed method=GET path=/cluster/{}", path, e);
      return answer(503, "SERVICE_UNAVAILABLE", e.getMessage(), null);
    } catch (IllegalStateException e) {
      return joining(path, e);
    }
  }

  /** This server knows the permissions of notes only after it has joined the cluster. */
  private Answer joining(String path, IllegalStateException e) {
    LOGGER.info("Request not answered method=GET path=/cluster/{}", path, e);
    return answer(503, "SERVICE_UNAVAILABLE", e.getMessage(), null);
  }

  private Answer answer(Outcome outcome) {
    return answer(outcome.status, outcome.name, outcome.message, outcome.body);
  }

  private Answer answer(int status, String name, String message, Object body) {
    return new Answer(status, gson.toJson(new Frame(name, message, body)));
  }

  private static final class Frame {
    final String status;
    final String message;
    final Object body;

    Frame(String status, String message, Object body) {
      this.status = status;
      this.message = message;
      this.body = body;
    }
  }
}
