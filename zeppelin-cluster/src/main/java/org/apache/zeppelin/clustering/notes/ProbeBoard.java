// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The leader's list of the latest probe of each server. With it, all servers compare their folders
 * with each other, and the leader's own folder has no special weight. Has no clock; thread-safe.
 */
final class ProbeBoard {

  /** Longer than two rounds of {@link WorkingDirectory}. */
  static final long VALID_NANOS = TimeUnit.SECONDS.toNanos(12);

  /** What a server says about its {@link SharedFolder}. */
  static final class Post {
    final String server;
    final String probe;
    final boolean marked;

    /**
     * @param probe empty if the server could not write one
     */
    Post(String server, String probe, boolean marked) {
      this.server = server;
      this.probe = probe;
      this.marked = marked;
    }

    static Post parse(String line) {
      String[] words = line.split(" ", 3);
      return new Post(words[0], words[1], Boolean.parseBoolean(words[2]));
    }

    String line() {
      return server + " " + probe + " " + marked;
    }
  }

  /** The probes of the other servers. */
  static final class Reply {
    /** False while a new leader may lack the post of a working server. */
    final boolean complete;

    final List<Post> others;

    Reply(boolean complete, List<Post> others) {
      this.complete = complete;
      this.others = List.copyOf(others);
    }

    static Reply parse(String text) {
      return new Reply(
          text.startsWith("true"),
          text.lines().skip(1).map(Post::parse).collect(Collectors.toList()));
    }

    String text() {
      return others.stream()
          .map(post -> "\n" + post.line())
          .collect(Collectors.joining("", String.valueOf(complete), ""));
    }
  }

  private final Map<String, Post> posts = new HashMap<>();
  private final Map<String, Long> times = new HashMap<>();
  private long firstNanos;

  synchronized Reply exchange(Post own, Collection<String> members, long nanos) {
    times.values().removeIf(time -> nanos - time > VALID_NANOS);
    if (times.isEmpty()) {
      firstNanos = nanos;
    }
    times.put(own.server, nanos);
    posts.put(own.server, own);
    posts.keySet().retainAll(times.keySet());
    return new Reply(
        posts.keySet().containsAll(members) || nanos - firstNanos > VALID_NANOS,
        posts.values().stream()
            .filter(post -> post != own && !post.probe.isEmpty() && members.contains(post.server))
            .collect(Collectors.toList()));
  }
}
