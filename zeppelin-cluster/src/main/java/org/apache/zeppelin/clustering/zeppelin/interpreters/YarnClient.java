// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import com.google.common.base.Throwables;
import java.io.Closeable;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.security.PrivilegedExceptionAction;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.Application;
import org.apache.zeppelin.clustering.interpreters.applications.Application.State;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Calls YARN with the Hadoop client and configuration on this server's class path. It uses
 * reflection, because most servers have no Hadoop, and the check at the start requires every class
 * that the module names. Thread-safe.
 */
public final class YarnClient implements ResourceManager {

  private static final Logger LOGGER = LoggerFactory.getLogger(YarnClient.class);

  private static final String CLIENT = "org.apache.hadoop.yarn.client.api.YarnClient";
  private static final String RECORDS = "org.apache.hadoop.yarn.api.records.";
  private static final String ID = RECORDS + "ApplicationId";
  private static final String USER = "org.apache.hadoop.security.UserGroupInformation";
  private static final String CONF = "org.apache.hadoop.conf.Configuration";
  private static final List<String> STAGING =
      List.of(".sparkStaging", ".zeppelinStaging", ".flink");
  private static final String HIDDEN = "N/A";
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "KILLED");

  /**
   * By default, a call is repeated for 15 minutes. The callers repeat it themselves. Hadoop keeps
   * the connect timeout of its first client in the JVM, so a silent host can still take 90 s.
   */
  private static final Map<String, String> OPTIONS =
      Map.of(
          "yarn.resourcemanager.connect.max-wait.ms", "500",
          "yarn.resourcemanager.connect.retry-interval.ms", "500",
          "yarn.client.failover-max-attempts", "4",
          "dfs.client.failover.max.attempts", "2",
          "yarn.client.application-client-protocol.poll-timeout-ms", "10000",
          "ipc.client.connect.timeout", "3000",
          "ipc.client.connect.max.retries", "0",
          "ipc.client.connect.max.retries.on.timeouts", "0",
          "ipc.client.rpc-timeout.ms", "10000",
          "yarn.timeline-service.enabled", "false");

  private final String principal;
  private final String keytab;
  private Object user;
  private Object client;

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
    return loader.getResource(CLIENT.replace('.', '/') + ".class") == null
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
      for (Object queue : (List<?>) get(client(), "getQueueAclsInfo")) {
        if (!text(queue, "getUserAcls").contains("ADMINISTER_QUEUE")) {
          queues.add(text(queue, "getQueueName"));
        }
      }
      return queues;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw failure(e);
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
      Object reports =
          Class.forName(CLIENT)
              .getMethod("getApplications", Set.class, EnumSet.class, Set.class)
              .invoke(client(), null, statesExcept(exceptStates), Set.of(tag));
      List<Application> found = new ArrayList<>();
      for (Object report : (List<?>) reports) {
        found.add(application(revealed(report)));
      }
      // What this returns can be killed, so it does not rely on the filter of the server.
      found.removeIf(application -> !application.tags().contains(tag));
      return found;
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
      throw failure(e);
    }
  }

  @SuppressWarnings({"unchecked", "rawtypes"})
  private static EnumSet<?> statesExcept(Set<String> names) throws ClassNotFoundException {
    EnumSet<?> states = EnumSet.allOf((Class) Class.forName(RECORDS + "YarnApplicationState"));
    states.removeIf(state -> names.contains(state.name()));
    return states;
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
      Class<?> type = Class.forName(ID);
      Object id = type.getMethod("fromString", String.class).invoke(null, application.id());
      Method kill = Class.forName(CLIENT).getMethod("killApplication", type, String.class);
      Object report = reportOf().invoke(client(), id);
      try {
        kill.invoke(client(), id, reason);
      } catch (InvocationTargetException refused) {
        LOGGER.debug("Kill as the server's user failed id={}", id, refused);
        asOwner(report, kill, id, reason);
      }
      deleteStaging(report);
    } catch (ReflectiveOperationException | RuntimeException | LinkageError e) {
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
      boolean own = text(report, "getUser").equals(text(user(), "getShortUserName"));
      doAs(own ? user() : owner(report), delete);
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
    try {
      return asOwner(report, reportOf(), get(report, "getApplicationId"));
    } catch (InvocationTargetException e) {
      LOGGER.debug("Application not read as its owner", e);
      return report;
    }
  }

  private static Method reportOf() throws ReflectiveOperationException {
    return Class.forName(CLIENT).getMethod("getApplicationReport", Class.forName(ID));
  }

  /** Needs the same right of the server's user as Spark's {@code --proxy-user}. */
  private Object owner(Object report) throws ReflectiveOperationException {
    Class<?> type = Class.forName(USER);
    return type.getMethod("createProxyUser", String.class, type)
        .invoke(null, text(report, "getUser"), user());
  }

  private Object asOwner(Object report, Method call, Object... arguments)
      throws ReflectiveOperationException {
    Object proxy = connect(owner(report));
    try {
      return call.invoke(proxy, arguments);
    } finally {
      get(proxy, "stop");
    }
  }

  private synchronized Object client() throws ReflectiveOperationException {
    get(user(), "checkTGTAndReloginFromKeytab");
    if (client == null) {
      client = connect(user());
    }
    return client;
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

  /** A client keeps the user that has started it. */
  private static Object connect(Object as) throws ReflectiveOperationException {
    Class<?> type = Class.forName(CLIENT);
    Object created = type.getMethod("createYarnClient").invoke(null);
    type.getMethod("init", Class.forName(CONF)).invoke(created, configuration());
    doAs(as, () -> get(created, "start"));
    return created;
  }

  private static Object configuration() throws ReflectiveOperationException {
    Object conf =
        Class.forName("org.apache.hadoop.yarn.conf.YarnConfiguration")
            .getConstructor()
            .newInstance();
    for (Map.Entry<String, String> option : OPTIONS.entrySet()) {
      Class.forName(CONF)
          .getMethod("set", String.class, String.class)
          .invoke(conf, option.getKey(), option.getValue());
    }
    return conf;
  }

  private static void doAs(Object as, PrivilegedExceptionAction<Object> action)
      throws ReflectiveOperationException {
    Class.forName(USER).getMethod("doAs", PrivilegedExceptionAction.class).invoke(as, action);
  }

  private static Object get(Object record, String getter) throws ReflectiveOperationException {
    return record.getClass().getMethod(getter).invoke(record);
  }

  private static String text(Object record, String getter) throws ReflectiveOperationException {
    return Objects.toString(get(record, getter), "");
  }

  private static IOException failure(Throwable e) {
    Throwable cause = e instanceof InvocationTargetException ? e.getCause() : e;
    return new IOException(cause.toString(), cause);
  }
}
