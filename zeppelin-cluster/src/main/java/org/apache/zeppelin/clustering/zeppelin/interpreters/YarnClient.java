// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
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
  private static final Set<String> ENDED = Set.of("FINISHED", "FAILED", "KILLED");

  /** By default, a call is repeated for 15 minutes. The callers repeat it themselves. */
  private static final Map<String, String> OPTIONS =
      Map.of(
          "yarn.resourcemanager.connect.max-wait.ms", "500",
          "yarn.resourcemanager.connect.retry-interval.ms", "500",
          "yarn.client.failover-max-attempts", "4",
          "yarn.client.application-client-protocol.poll-timeout-ms", "10000",
          "ipc.client.connect.max.retries", "0",
          "ipc.client.connect.max.retries.on.timeouts", "0",
          "ipc.client.rpc-timeout.ms", "10000",
          "yarn.timeline-service.enabled", "false");

  private Object client;

  private YarnClient() {}

  /** Empty without Hadoop's client or {@code yarn-site.xml}. Loads no class of Hadoop. */
  static Optional<ResourceManager> ofClassPath() {
    ClassLoader loader = YarnClient.class.getClassLoader();
    return loader.getResource(CLIENT.replace('.', '/') + ".class") == null
            || loader.getResource("yarn-site.xml") == null
        ? Optional.empty()
        : Optional.of(new YarnClient());
  }

  /**
   * Gives the tags of a launch to an application that Zeppelin's YARN launcher is about to submit.
   *
   * @param submission an {@code ApplicationSubmissionContext}
   */
  public static void tag(Object submission, Properties launch) {
    String tags = launch.getProperty(YarnLaunch.TAGS, "");
    try {
      if (!tags.isEmpty()) {
        submission
            .getClass()
            .getMethod("setApplicationTags", Set.class)
            .invoke(submission, Set.of(tags.split(",", -1)));
      }
    } catch (ReflectiveOperationException e) {
      LOGGER.warn("Application not tagged tags={}", tags, e);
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
        found.add(application(report));
      }
      // What this returns can be killed, so it does not rely on the filter of the server.
      found.removeIf(application -> !application.tags().contains(tag));
      return found;
    } catch (ReflectiveOperationException | LinkageError e) {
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
      Class<?> id = Class.forName(RECORDS + "ApplicationId");
      Class.forName(CLIENT)
          .getMethod("killApplication", id, String.class)
          .invoke(
              client(),
              id.getMethod("fromString", String.class).invoke(null, application.id()),
              reason);
    } catch (ReflectiveOperationException | LinkageError e) {
      throw failure(e);
    }
  }

  private synchronized Object client() throws ReflectiveOperationException {
    if (client == null) {
      Class<?> base = Class.forName("org.apache.hadoop.conf.Configuration");
      Object conf =
          Class.forName("org.apache.hadoop.yarn.conf.YarnConfiguration")
              .getConstructor()
              .newInstance();
      for (Map.Entry<String, String> option : OPTIONS.entrySet()) {
        base.getMethod("set", String.class, String.class)
            .invoke(conf, option.getKey(), option.getValue());
      }
      Class<?> type = Class.forName(CLIENT);
      Object created = type.getMethod("createYarnClient").invoke(null);
      type.getMethod("init", base).invoke(created, conf);
      type.getMethod("start").invoke(created);
      client = created;
    }
    return client;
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
