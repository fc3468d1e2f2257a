// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.apache.zeppelin.clustering.zeppelin.interpreters.YarnConnection.CONF;
import static org.apache.zeppelin.clustering.zeppelin.interpreters.YarnConnection.USER;
import static org.apache.zeppelin.clustering.zeppelin.interpreters.YarnConnection.configuration;
import static org.apache.zeppelin.clustering.zeppelin.interpreters.YarnConnection.doAs;
import static org.apache.zeppelin.clustering.zeppelin.interpreters.YarnConnection.get;

import com.google.common.base.Throwables;
import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.UndeclaredThrowableException;
import java.security.PrivilegedExceptionAction;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.TimeoutException;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls YARN with the Hadoop client and configuration on this server's class path. It uses
 * reflection, because most servers have no Hadoop, and the check at the start requires every class
 * that the module names. Thread-safe.
 */
public final class YarnClient implements ResourceManager {

  /** With this setting, YARN lists only the applications whose details the caller may see. */
  public static final String FILTER = "yarn.webapp.filter-entity-list-by-user";

  private static final Logger LOGGER = LoggerFactory.getLogger(YarnClient.class);

  private static final List<String> STAGING =
      List.of(".sparkStaging", ".zeppelinStaging", ".flink");
  private static final String HIDDEN = "N/A";
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "KILLED");
  private static final long OWNER_MINUTES = 15;

  private final String principal;
  private final String keytab;
  private Object user;
  private YarnConnection connection;

  /**
   * With the {@link #FILTER}, the users who are expected, or who have had an application lately.
   */
  private final Cache<String, YarnConnection> owners =
      CacheBuilder.newBuilder()
          .expireAfterAccess(Duration.ofMinutes(OWNER_MINUTES))
          .<String, YarnConnection>removalListener(removed -> close(removed.getValue()))
          .build();

  private YarnClient(String principal, String keytab) {
    this.principal = principal;
    this.keytab = keytab;
  }

  /**
   * Empty without Hadoop's client or {@code yarn-site.xml}. Loads no class of Hadoop.
   *
   * @param keytab empty to use Hadoop's login of this JVM
   */
  public static Optional<YarnClient> ofClassPath(String principal, String keytab) {
    ClassLoader loader = YarnClient.class.getClassLoader();
    return loader.getResource(YarnConnection.FACTORY.replace('.', '/') + ".class") == null
            || loader.getResource("yarn-site.xml") == null
        ? Optional.empty()
        : Optional.of(new YarnClient(principal, keytab));
  }

  /**
   * Marks an application that Zeppelin's YARN launcher is about to submit, and names its process.
   *
   * @param submission an {@code ApplicationSubmissionContext}
   */
  public static void mark(Object submission, Properties launch) {
    String tags = launch.getProperty(YarnLaunch.ZEPPELIN.tagsProperty, "");
    if (tags.isEmpty()) {
      return;
    }
    try {
      submission
          .getClass()
          .getMethod("setApplicationTags", Set.class)
          .invoke(submission, Set.of(tags.split(",", -1)));
      Object container = get(submission, "getAMContainerSpec");
      List<Object> command = new ArrayList<>((List<?>) get(container, "getCommands"));
      command.set(command.indexOf("-i") + 1, launch.getProperty(YarnLaunch.PROCESS_NAME));
      container.getClass().getMethod("setCommands", List.class).invoke(container, command);
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("Cannot mark the application for YARN: " + e, e);
    }
  }

  /**
   * The queues in which this server's user may not see and kill the applications of others. Fails
   * like {@link #live}.
   */
  public List<String> foreignQueues() throws IOException {
    try {
      List<String> queues = new ArrayList<>();
      for (Object queue : connection().queues()) {
        if (!text(queue, "getUserAcls").contains("ADMINISTER_QUEUE")) {
          queues.add(text(queue, "getQueueName"));
        }
      }
      return queues;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw failure(e);
    }
  }

  /** True if this server's {@code yarn-site.xml} has the {@link #FILTER}. */
  public boolean isFiltered() throws IOException {
    try {
      return Boolean.parseBoolean(YarnConnection.setting(configuration(), FILTER));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw failure(e);
    }
  }

  @Override
  public void expect(String owner) {
    try {
      if (owners.getIfPresent(owner) == null && isFiltered() && !isOwn(owner)) {
        owners.put(owner, new YarnConnection(proxy(owner)));
      }
    } catch (IOException | ReflectiveOperationException | RuntimeException | LinkageError e) {
      warnOfOwner(owner, e);
    }
  }

  @Override
  public List<Application> live(String tag) throws IOException {
    return find(tag, ENDED);
  }

  @Override
  public List<Application> all(String tag) throws IOException {
    return find(tag, Set.of());
  }

  private List<Application> find(String tag, Set<String> exceptStates) throws IOException {
    try {
      List<Object> reports = new ArrayList<>(connection().applications(tag, exceptStates));
      for (Map.Entry<String, YarnConnection> owner : owners.asMap().entrySet()) {
        reports.addAll(listFor(owner.getKey(), owner.getValue(), tag, exceptStates));
      }
      Map<String, Application> byId = new LinkedHashMap<>();
      for (Object report : reports) {
        Application application = application(revealed(report));
        byId.put(application.id(), application);
      }
      List<Application> found = new ArrayList<>(byId.values());
      // What this returns can be killed, so it does not rely on the filter of the server.
      found.removeIf(application -> !application.tags().contains(tag));
      return found;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw failure(e);
    }
  }

  private List<?> listFor(String owner, YarnConnection as, String tag, Set<String> exceptStates)
      throws ReflectiveOperationException {
    try {
      List<?> reports = as.applications(tag, exceptStates);
      if (!reports.isEmpty()) {
        // Postpones the expiry.
        owners.getIfPresent(owner);
      }
      return reports;
    } catch (InvocationTargetException e) {
      if (!isCausedBy(e, "org.apache.hadoop.security.authorize.AuthorizationException")) {
        throw e;
      }
      owners.invalidate(owner);
      warnOfOwner(owner, e);
      return List.of();
    }
  }

  private static void warnOfOwner(String owner, Throwable cause) {
    LOGGER.warn(
        "Applications of a user not listed user={}: {}", owner, failure(cause).getMessage());
  }

  /** A ResourceManager that restarts without an application lets the nodes end its containers. */
  @Override
  public Optional<Application> ended(Application seen) throws IOException {
    if (seen.isPod()) {
      return Optional.empty();
    }
    try {
      Object report = connection().report(seen.id());
      if (!ENDED.contains(text(report, "getYarnApplicationState"))) {
        return Optional.empty();
      }
      Application ended = application(revealed(report));
      // The further lines are the last output, which can have the code of any user of the process.
      return Optional.of(
          endedWith(ended, ended.diagnosis().lines().limit(2).collect(Collectors.joining("\n"))));
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      if (!isCausedBy(e, "org.apache.hadoop.yarn.exceptions.ApplicationNotFoundException")) {
        throw failure(e);
      }
      return Optional.of(
          endedWith(seen, "The ResourceManager does not know it any more, as after a restart."));
    }
  }

  private static Application endedWith(Application last, String diagnosis) {
    return new Application(
        last.id(), last.tags(), State.ENDED, last.queue(), diagnosis, last.link());
  }

  private static Application application(Object report) throws ReflectiveOperationException {
    Object usage = get(report, "getApplicationResourceUsageReport");
    return new Application(
        text(report, "getApplicationId"),
        ((Collection<?>) get(report, "getApplicationTags"))
            .stream().map(String::valueOf).collect(Collectors.toSet()),
        state(
            text(report, "getYarnApplicationState"),
            usage == null ? -1 : (Integer) get(usage, "getNumUsedContainers")),
        text(report, "getQueue"),
        text(report, "getDiagnostics"),
        text(report, "getTrackingUrl"));
  }

  /**
   * An application is ACCEPTED until its process has registered at YARN, which it does after the
   * registration at its server.
   *
   * @param containers negative if YARN does not tell
   */
  static State state(String ofYarn, int containers) {
    if (ENDED.contains(ofYarn)) {
      return State.ENDED;
    }
    if (ofYarn.equals("RUNNING")) {
      return State.RUNNING;
    }
    return ofYarn.equals("ACCEPTED") && containers != 0 ? State.STARTING : State.QUEUED;
  }

  @Override
  public void kill(Application application, String reason) throws IOException {
    try {
      String id = application.id();
      Object report = connection().report(id);
      try {
        connection().kill(id, reason);
      } catch (InvocationTargetException refused) {
        LOGGER.debug("Kill as the server's user failed id={}", id, refused);
        YarnConnection asOwner = new YarnConnection(proxy(text(report, "getUser")));
        try {
          asOwner.kill(id, reason);
        } finally {
          close(asOwner);
        }
      }
      deleteStaging(report);
    } catch (ReflectiveOperationException | TimeoutException | RuntimeException | LinkageError e) {
      throw failure(e);
    }
  }

  /** The application would have deleted what its launcher has uploaded to its owner's home. */
  private void deleteStaging(Object report) throws ReflectiveOperationException {
    String id = text(report, "getApplicationId");
    Class<?> system = Class.forName("org.apache.hadoop.fs.FileSystem");
    Class<?> path = Class.forName("org.apache.hadoop.fs.Path");
    PrivilegedExceptionAction<Object> delete =
        () -> {
          try (Closeable files =
              (Closeable)
                  system
                      .getMethod("newInstance", Class.forName(CONF))
                      .invoke(null, configuration())) {
            for (String folder : STAGING) {
              String name = get(files, "getHomeDirectory") + "/" + folder + "/" + id;
              system
                  .getMethod("delete", path, boolean.class)
                  .invoke(files, path.getConstructor(String.class).newInstance(name), true);
            }
            return null;
          }
        };
    try {
      String owner = text(report, "getUser");
      doAs(isOwn(owner) ? user() : proxy(owner), delete);
    } catch (InvocationTargetException e) {
      LOGGER.warn(
          "Staging folder not deleted application={}: {}",
          id,
          Throwables.getRootCause(e).toString());
    }
  }

  /** YARN's ACLs hide why the application of another user waits or has failed. */
  private Object revealed(Object report) throws ReflectiveOperationException {
    if (!text(report, "getDiagnostics").equals(HIDDEN)
        || text(report, "getYarnApplicationState").equals("RUNNING")) {
      return report;
    }
    YarnConnection asOwner = new YarnConnection(proxy(text(report, "getUser")));
    try {
      return asOwner.report(text(report, "getApplicationId"));
    } catch (InvocationTargetException e) {
      LOGGER.debug("Application not read as its owner", e);
      return report;
    } finally {
      close(asOwner);
    }
  }

  private boolean isOwn(String owner) throws ReflectiveOperationException {
    return owner.equals(text(user(), "getShortUserName"));
  }

  /** Needs the same right of the server's user as Spark's {@code --proxy-user}. */
  private Object proxy(String owner) throws ReflectiveOperationException {
    Class<?> type = Class.forName(USER);
    return type.getMethod("createProxyUser", String.class, type).invoke(null, owner, user());
  }

  private static void close(YarnConnection asOwner) {
    try {
      asOwner.close();
    } catch (ReflectiveOperationException e) {
      LOGGER.debug("Connection to YARN not closed", e);
    }
  }

  private synchronized YarnConnection connection() throws ReflectiveOperationException {
    get(user(), "checkTGTAndReloginFromKeytab");
    if (connection == null) {
      connection = new YarnConnection(user());
    }
    return connection;
  }

  /** Zeppelin runs kinit only in a launch, so a server may have no ticket. */
  private synchronized Object user() throws ReflectiveOperationException {
    if (user == null) {
      Class<?> type = Class.forName(USER);
      user =
          keytab.isBlank() || principal.isBlank()
              ? type.getMethod("getLoginUser").invoke(null)
              : type.getMethod("loginUserFromKeytabAndReturnUGI", String.class, String.class)
                  .invoke(null, principal, keytab);
    }
    return user;
  }

  private static String text(Object record, String getter) throws ReflectiveOperationException {
    return Objects.toString(get(record, getter), "");
  }

  /** Hadoop turns only some exceptions of the server into their classes, and names the others. */
  private static boolean isCausedBy(Throwable e, String exception) {
    return Throwables.getCausalChain(e).stream()
        .map(Throwable::toString)
        .anyMatch(
            it ->
                it.startsWith(exception)
                    || it.startsWith("org.apache.hadoop.ipc.RemoteException(" + exception));
  }

  private static IOException failure(Throwable e) {
    Throwable cause = e;
    while (cause instanceof InvocationTargetException
        || cause instanceof UndeclaredThrowableException) {
      cause = cause.getCause();
    }
    return new IOException(cause.toString(), cause);
  }
}
