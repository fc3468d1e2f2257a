// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.notebook.Paragraph;
import org.apache.zeppelin.search.SearchService;

/** Advice for Zeppelin's search indexes: merges the results of all servers. */
final class SearchHooks {

  private SearchHooks() {}

  static final class Made {
    @Advice.OnMethodExit
    static void exit(@Advice.This SearchService index) {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.searchMade(index);
      }
    }
  }

  static final class Update {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter(
        @Advice.This SearchService index,
        @Advice.Argument(0) String noteId,
        @Advice.Argument(1) String noteName,
        @Advice.Argument(2) Paragraph paragraph)
        throws IOException {
      Cluster cluster = ClusterHooks.cluster();
      if (cluster != null) {
        cluster.index(index, noteId, noteName, paragraph);
      }
      return cluster != null;
    }
  }

  static final class NoteEvent {
    /**
     * The module indexes a new note, and takes a removed one out of each index. Zeppelin would
     * commit the index each time, which flushes dozens of files and causes merges.
     */
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static boolean enter() {
      return ClusterHooks.cluster() != null;
    }
  }

  static final class Query {
    @Advice.OnMethodEnter(skipOn = Advice.OnNonDefaultValue.class)
    static List<Map<String, String>> enter(
        @Advice.Argument(0) String query,
        @Advice.Argument(value = 1, optional = true) Predicate<String> readable) {
      Cluster cluster = ClusterHooks.cluster();
      return cluster == null ? null : cluster.search(query, readable);
    }

    @Advice.OnMethodExit
    static void exit(
        @Advice.Enter List<Map<String, String>> all,
        @Advice.Argument(value = 1, optional = true) Predicate<String> readable,
        @Advice.Return(readOnly = false) List<Map<String, String>> found) {
      if (all != null) {
        found = new ArrayList<>();
        for (Map<String, String> hit : all) {
          // A Zeppelin that passes the check of permissions does not filter the hits afterwards.
          if (readable == null || readable.test(hit.get("id").split("/", 2)[0])) {
            found.add(hit);
          }
        }
      }
    }
  }
}
