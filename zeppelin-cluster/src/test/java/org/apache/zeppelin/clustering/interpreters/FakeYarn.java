// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.interpreters.applications.ResourceManager;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.records.Application.State;

/** A resource manager with a full queue. The id of an application is its position, from 0. */
final class FakeYarn implements ResourceManager {

  private final List<Application> applications = new ArrayList<>();
  private boolean reachable = true;
  private boolean timedOut;

  /** Runs at the beginning of each kill. */
  volatile Runnable beforeKill = () -> {};

  /** Like Spark's launcher, this does not notice that its application has ended. */
  synchronized void launch(List<String> tags) throws IOException {
    int id = submit(tags);
    try {
      while (applications.get(id).state() != State.RUNNING) {
        if (timedOut) {
          throw new IOException("no process within 60 s\nthe log of spark-submit");
        }
        wait();
      }
    } catch (InterruptedException e) {
      throw new IOException("interrupted", e);
    }
  }

  synchronized int submit(Collection<String> tags) {
    String id = String.valueOf(applications.size());
    applications.add(
        new Application(id, Set.copyOf(tags), State.QUEUED, "etl", "full", "http://rm"));
    return applications.size() - 1;
  }

  synchronized void set(int id, State state, String diagnosis) {
    Application old = applications.get(id);
    applications.set(
        id, new Application(old.id(), old.tags(), state, old.queue(), diagnosis, old.link()));
    notifyAll();
  }

  /** Ends the waits of all launchers. */
  synchronized void timeOut() {
    timedOut = true;
    notifyAll();
  }

  synchronized void setReachable(boolean now) {
    reachable = now;
  }

  synchronized Set<String> tags(int id) {
    return applications.get(id).tags();
  }

  synchronized List<State> states() {
    return applications.stream().map(Application::state).collect(Collectors.toList());
  }

  @Override
  public List<Application> live(String tag) throws IOException {
    return all(tag).stream().filter(it -> it.state() != State.ENDED).collect(Collectors.toList());
  }

  @Override
  public synchronized List<Application> all(String tag) throws IOException {
    if (!reachable) {
      throw new IOException("Connection refused");
    }
    return applications.stream().filter(it -> it.tags().contains(tag)).collect(Collectors.toList());
  }

  @Override
  public synchronized Optional<Application> ended(Application seen) {
    return Optional.of(applications.get(Integer.parseInt(seen.id())))
        .filter(it -> reachable && it.state() == State.ENDED);
  }

  @Override
  public void kill(Application application, String reason) {
    beforeKill.run();
    set(Integer.parseInt(application.id()), State.ENDED, reason);
  }
}
