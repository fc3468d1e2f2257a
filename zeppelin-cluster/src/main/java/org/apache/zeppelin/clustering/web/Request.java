// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.web;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.hooks.ClusterRest.Asker;
import org.apache.zeppelin.clustering.metadata.Table;

/** One call to {@code /api/cluster} that its {@link Route} has matched. Immutable. */
final class Request {

  /** A name can become a key of the metadata. */
  private static final int MAX_NAME_BYTES = Table.MAX_KEY_BYTES;

  final Asker asker;

  /** True if the user may see and change everything. */
  final boolean admin;

  /** JSON, or empty. */
  final byte[] content;

  private final List<String> parts;
  private final String query;

  Request(List<String> parts, String query, byte[] content, Asker asker, boolean admin) {
    this.parts = parts;
    this.query = query;
    this.content = content;
    this.asker = asker;
    this.admin = admin;
  }

  /** What a placeholder of the route's path has matched. The first one is 0. */
  String part(int index) {
    return parts.get(index);
  }

  /**
   * Like {@link #part}, for the name of a user or a process. Shiro refuses many names in a path, so
   * a dash there stands for the parameter {@code name}.
   */
  String name(int index) {
    String name = part(index).equals("-") ? parameter("name").orElse("-") : part(index);
    if (name.isEmpty() || name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES) {
      throw new IllegalArgumentException("The name must have 1 to " + MAX_NAME_BYTES + " bytes");
    }
    return name;
  }

  /** A decoded parameter of the query. */
  Optional<String> parameter(String name) {
    return NoteRequests.parameter("?" + query, name);
  }

  /**
   * @throws IllegalArgumentException if the body is invalid, with a message for the user
   */
  JsonBody body() {
    return new JsonBody(content);
  }

  /** The administrator as the subject of a sentence. */
  String who() {
    return Rights.administrator(asker);
  }
}
