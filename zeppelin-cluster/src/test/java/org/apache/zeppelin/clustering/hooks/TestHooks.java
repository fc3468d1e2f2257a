// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.io.IOException;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.agent.ByteBuddyAgent;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ClassReloadingStrategy;
import org.junit.rules.ExternalResource;

/** Hooks for one case. A JVM normally gets them only once, but tests share a JVM. */
public final class TestHooks extends ExternalResource {

  private final List<Class<?>> woven = new ArrayList<>();

  public void weave(Class<?> type) {
    ByteBuddyAgent.install();
    ClassFileLocator files = ClassFileLocator.ForClassLoader.of(type.getClassLoader());
    new Weaving(files)
        .apply(new ByteBuddy().redefine(type, files), TypeDescription.ForLoadedType.of(type))
        .make()
        .load(type.getClassLoader(), ClassReloadingStrategy.fromInstalledAgent());
    woven.add(type);
  }

  /** Sets the cluster that the hooks call. */
  public void call(Cluster cluster) {
    ClusterHooks.set(cluster);
  }

  /** Removes the cluster, and the hooks of all woven classes. */
  @Override
  protected void after() {
    try {
      Field present = ClusterHooks.class.getDeclaredField("CLUSTER");
      present.setAccessible(true);
      ((AtomicReference<?>) present.get(null)).set(null);
      while (!woven.isEmpty()) {
        ClassReloadingStrategy.fromInstalledAgent().reset(woven.remove(0));
      }
    } catch (IOException | ReflectiveOperationException e) {
      throw new AssertionError(e);
    }
  }
}
