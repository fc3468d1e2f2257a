// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import org.apache.zeppelin.common.Message;
import org.apache.zeppelin.interpreter.InterpreterException;
import org.apache.zeppelin.notebook.AuthorizationService;
import org.apache.zeppelin.notebook.NoteManager;
import org.apache.zeppelin.notebook.Notebook;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.notebook.repo.NotebookRepo;
import org.apache.zeppelin.search.SearchService;
import org.apache.zeppelin.service.JobManagerService.NoteJobInfo;
import org.apache.zeppelin.service.ServiceCallback;
import org.apache.zeppelin.service.ServiceContext;
import org.apache.zeppelin.socket.ConnectionManager;
import org.apache.zeppelin.socket.NotebookServer;
import org.apache.zeppelin.socket.NotebookSocket;
import org.eclipse.jetty.server.handler.HandlerWrapper;
import org.quartz.Scheduler;

/**
 * Calls from the hooks in Zeppelin to the module. Any thread may call. Calls that need the cluster
 * wait while this server joins it.
 */
@TouchesZeppelin("name what woven code passes on")
public interface Cluster {

  /** Makes this server a member. Called when Zeppelin has created all its objects. */
  void complete(Notebook notebook, NoteManager notes, NotebookRepo storage);

  /**
   * Called when a message from a browser arrives.
   *
   * @return the message that Zeppelin must handle here, with a ticket that this server accepts;
   *     null if the owner of the note handled the message or if it was refused
   */
  String message(NotebookServer server, NotebookSocket socket, String text);

  /** Called when Zeppelin is about to send a message to a single browser. */
  void answers(Message message);

  /** Called before each message to a {@link NotebookSocket}. True if Zeppelin must not send it. */
  boolean holds(Object socket, String text);

  /** Called when Zeppelin has handled the message on this server. */
  void messageHandled(NotebookSocket socket, String text);

  /**
   * Called when a browser's connection breaks while the calling thread sends to it. This thread
   * holds the lock of the connection, so another thread closes it.
   */
  void brokenWhileSending(NotebookSocket socket, int code, String reason);

  /** Called when a browser's connection has ended. */
  void left(NotebookSocket socket);

  /**
   * Returns the user of the forwarded REST call that the calling thread handles; null when it
   * handles none.
   */
  Caller caller();

  /**
   * Called after a GET request without a query.
   *
   * @param path the part after {@code /api/}
   * @param failure null if the request has ended without an exception
   */
  void answered(String path, int status, Throwable failure);

  /** Called while a web application of Zeppelin starts, on its thread. */
  void applicationStarts();

  /** Calls about interpreter processes and their events. */
  ClusterProcesses processes();

  /** Calls about runs of paragraphs. */
  ClusterRuns runs();

  /** Returns the JAX-RS filter to register in Zeppelin's REST application. */
  Class<?> restFilter();

  /** Returns a new handler to insert into a web application of Zeppelin. */
  HandlerWrapper webHandler();

  /** Calls of the JAX-RS filter. */
  ClusterRest rest();

  /** Calls of the JAX-RS filter for the audit log. */
  ClusterAudit audit();

  /** Calls about logins, roles and tickets. */
  ClusterLogins logins();

  /** Calls about permissions and credentials. */
  ClusterAccess access();

  /** Calls about notes and the tree of notes. */
  ClusterNotes notes();

  /** Calls about the storages of notes. */
  ClusterStorages storages();

  /** Called when Zeppelin has created its scheduler of notes. */
  void schedulerStarted(Scheduler scheduler);

  /**
   * Called when Zeppelin has set the schedule of a note on this server.
   *
   * @throws IOException if this server changed the schedule and could not save it
   */
  void scheduleRefreshed(String noteId) throws IOException;

  /** True if the module sets the schedule of the note, so that Zeppelin need not read it. */
  boolean readsSchedule(String noteId);

  /**
   * Lists the jobs for the job manager page. The callback gets the list too.
   *
   * @return null when Zeppelin must create the list itself
   */
  List<NoteJobInfo> noteJobs(
      AuthorizationService permissions,
      long sinceMillis,
      ServiceContext context,
      ServiceCallback<List<NoteJobInfo>> callback)
      throws IOException;

  /**
   * Called when Zeppelin sends a message to the browsers that show a note or page.
   *
   * @param noteId id of a note, or of the job manager page
   * @param except the browser that must not get it; null for none
   * @return true when the module sends the message itself
   */
  boolean broadcast(ConnectionManager connections, String noteId, Message message, Object except);

  /** Called when Zeppelin has created its search index. */
  void searchMade(SearchService index);

  /**
   * Writes to the Lucene index, instead of Zeppelin.
   *
   * @param paragraph null for the name of the note
   */
  void index(SearchService index, String noteId, String noteName, Paragraph paragraph)
      throws IOException;

  /**
   * Searches the indexes of all servers, instead of Zeppelin.
   *
   * @param readable tests the id of a note; null if Zeppelin filters the hits afterwards
   * @return null if Zeppelin must search the index of this server, as a part of such a search
   */
  List<Map<String, String>> search(String query, Predicate<String> readable);

  /**
   * Changes interpreter settings or repositories on all servers.
   *
   * @param method name of the method of {@code InterpreterSettingManager} that makes the change on
   *     one server
   * @return an array with the result of the method; null when Zeppelin must execute the method here
   * @throws InterpreterException if the setting does not exist
   * @throws IOException if the change failed; the message is for the user
   */
  Object[] changeSettings(String method, Object[] arguments)
      throws IOException, InterpreterException;

  /** Called when interpreters may have been installed on this server. */
  void interpretersInstalled();

  /**
   * Called when Zeppelin has read its Helium packages.
   *
   * @param helium Zeppelin's object, whose class not all releases have
   * @param configuration the text of helium.json
   */
  void heliumMade(Object helium, String configuration);

  /**
   * Called when Zeppelin has saved its Helium packages, after a change by a user or by the module.
   *
   * @param configuration the text of helium.json
   * @throws IOException if the change could not be committed; the message is for the user
   */
  void heliumSaved(String configuration) throws IOException;
}
