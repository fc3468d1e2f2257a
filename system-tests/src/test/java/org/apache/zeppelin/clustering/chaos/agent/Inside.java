// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.chaos.agent;

import java.lang.reflect.Field;
import org.apache.zeppelin.clustering.ForJava11;
import org.apache.zeppelin.clustering.hooks.Cluster;
import org.apache.zeppelin.clustering.hooks.ClusterHooks;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;

/** Gets the metadata from the private fields of the module, which does not expose it. */
@ForJava11
final class Inside {

  private Inside() {}

  /** Returns null until the module has started the metadata. */
  static Metadata metadata() {
    Cluster cluster = ClusterHooks.cluster();
    if (cluster == null) {
      return null;
    }
    try {
      Metadata metadata = (Metadata) field(field(cluster, "services"), "metadata");
      // Throws an exception until the metadata is started.
      metadata.local();
      return metadata;
    } catch (ReflectiveOperationException e) {
      throw new IllegalStateException("The module has no such field any more: adapt this class", e);
    } catch (MetadataException | IllegalStateException | NullPointerException e) {
      return null;
    }
  }

  private static Object field(Object owner, String name) throws ReflectiveOperationException {
    Field field = owner.getClass().getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
