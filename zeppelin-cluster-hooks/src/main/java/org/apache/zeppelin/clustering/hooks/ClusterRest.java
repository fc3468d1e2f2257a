// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Handles REST calls for the cluster, independently of the JAX-RS version. */
public interface ClusterRest {

  /**
   * Reads the body of a call to any route.
   *
   * @param path the part after {@code /api/}, still URL-encoded
   * @param declared the length in the header; negative if there is none
   * @throws IllegalArgumentException if the body is beyond a limit, with a message for the user
   */
  byte[] body(String path, long declared, InputStream body) throws IOException;

  /**
   * Answers a call to {@code /api/cluster/...}.
   *
   * @param method the HTTP method
   * @param path the decoded part after {@code cluster/}
   * @param query the query as it was sent; empty if there is none
   * @param asker used only during this call
   */
  Answer answer(String method, String path, String query, byte[] body, Asker asker);

  /**
   * Returns a file of the page "Cluster" while this server is not ready, because nobody may be able
   * to log in then. The files contain no data.
   *
   * @param path the decoded part after {@code cluster/}
   */
  Optional<Answer> fileWithoutLogin(String path) throws IOException;

  /**
   * True if the module must answer the call, because Zeppelin would answer with the data of one
   * server only, or must check the user's right first.
   *
   * @param path the part after {@code /api/}, still URL-encoded
   */
  boolean answersFor(String method, String path);

  /**
   * False if the module cannot tell which note the calls of this route concern.
   *
   * @param route as Zeppelin declares it, such as {@code /notebook/job/{noteId}}
   */
  boolean supports(String route);

  /** Zeppelin's {@code ContainerRequestFilter} for content types, if it has one. */
  Optional<Object> contentTypeFilter();

  /** Answers a call for which {@link #answersFor} is true; null leaves it to Zeppelin. */
  Answer answerFor(Call call, Asker asker);

  /**
   * True if the call may concern a note, so that the note's owner must handle it.
   *
   * @param path the part after {@code /api/}, still URL-encoded
   */
  boolean aboutNote(String path);

  /**
   * Called before Zeppelin handles a call that names no note.
   *
   * @param path the part after {@code /api/}, still URL-encoded
   */
  void begins(String method, String path);

  /**
   * Saves what the call has changed. Called before an answer that reports success is sent.
   *
   * @return the answer to send instead; null if all changes are saved
   */
  Answer saveChanges();

  /**
   * Waits for the paragraph of a call that has failed with a status of 500 or more, because the
   * next owner of the note may continue it.
   *
   * @return the answer to send instead; null if the call waits for no paragraph, or the owner
   *     cannot give its result
   */
  Answer awaitResult();

  /** True while the calling thread handles a call that sets the title or text of a paragraph. */
  boolean updatesParagraph();

  /**
   * True if the answer of the calling thread must not have an interpreter setting. Zeppelin answers
   * a restart with all passwords of the setting, and every user may restart an interpreter.
   */
  boolean hidesSetting();

  /** Returns the HTTP status to send for an answer with this status, whoever has created it. */
  int sentStatus(int status);

  /** Called when the calling thread has handled a call of any kind. */
  void handled();

  /** Returns the answer of the note's owner; null when this server must handle the call. */
  Answer forward(Call call);

  /**
   * Checks the user's right to the note, and records what the call may change. Called on the note's
   * owner, immediately before Zeppelin handles the call.
   *
   * @return the answer that refuses the call, or replaces Zeppelin's; null when Zeppelin may handle
   *     it
   */
  Answer refusal(Call call, Asker asker);

  /** Sets the dispatcher for calls that other servers forward. */
  void serve(Dispatcher dispatcher);

  /** Executes calls in this server's Zeppelin, as the user of the calling thread. */
  interface Dispatcher {
    Answer dispatch(Call call);

    /**
     * Returns the user's roles in this server's configuration.
     *
     * @param user name of the user on another server
     */
    Set<String> roles(String user);
  }

  /** User of a REST call, as authenticated by this server's Zeppelin. */
  interface Asker {

    /** False if Zeppelin runs without logins, so that every user may do everything. */
    boolean hasToLogIn();

    /** True if the user has logged in. */
    boolean loggedIn();

    String name();

    /** Can block, because Zeppelin may query a directory server. */
    Set<String> roles();
  }

  /** A REST call. Immutable, except for the array with the body. */
  final class Call {
    private final String user;
    private final String method;
    private final String path;
    private final byte[] body;
    private final String contentType;
    private final String accept;

    /**
     * @param user name of the user on the server that received the call
     * @param path the part after {@code /api/}, with the query
     * @param contentType null when there is none
     * @param accept null when there is none
     */
    public Call(
        String user, String method, String path, byte[] body, String contentType, String accept) {
      this.user = user;
      this.method = method;
      this.path = path;
      this.body = body;
      this.contentType = contentType;
      this.accept = accept;
    }

    public String user() {
      return user;
    }

    public String method() {
      return method;
    }

    public String path() {
      return path;
    }

    public byte[] body() {
      return body;
    }

    public String contentType() {
      return contentType;
    }

    public String accept() {
      return accept;
    }
  }

  /** Answer to a REST call. Immutable, except for the array with the body. */
  final class Answer {
    private static final String JSON = "application/json";

    private final int status;
    private final String contentType;
    private final byte[] body;
    private final Map<String, String> headers;
    private final BodyParts parts;

    public Answer(int status, String json) {
      this(status, JSON, json.getBytes(StandardCharsets.UTF_8));
    }

    /**
     * @param contentType null when there is no body
     */
    public Answer(int status, String contentType, byte[] body) {
      this(status, contentType, body, Map.of());
    }

    /**
     * @param contentType null when there is no body
     * @param headers additional headers
     */
    public Answer(int status, String contentType, byte[] body, Map<String, String> headers) {
      this(status, contentType, body, headers, null);
    }

    /** An answer whose body is in {@link #parts} instead of {@link #body}. */
    public Answer(int status, String contentType, BodyParts parts) {
      this(status, contentType, new byte[0], Map.of(), parts);
    }

    private Answer(
        int status, String contentType, byte[] body, Map<String, String> headers, BodyParts parts) {
      this.parts = parts;
      this.status = status;
      this.contentType = contentType;
      this.body = body;
      this.headers = Map.copyOf(headers);
    }

    public int status() {
      return status;
    }

    public String contentType() {
      return contentType;
    }

    public byte[] body() {
      return body;
    }

    /** Null if {@link #body} has the body. */
    public BodyParts parts() {
      return parts;
    }

    public Map<String, String> headers() {
      return headers;
    }

    /** Returns the body as text. */
    public String json() {
      return new String(body, StandardCharsets.UTF_8);
    }
  }
}
