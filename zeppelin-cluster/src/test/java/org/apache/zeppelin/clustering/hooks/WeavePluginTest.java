// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import net.bytebuddy.ByteBuddy;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.pool.TypePool;
import org.junit.Test;

/** Tests the plugin of a build with {@code -Pcluster}. */
public class WeavePluginTest {

  private static final String TYPE = "org.apache.zeppelin.ticket.TicketContainer";

  private static byte[] build(ClassFileLocator files) {
    TypeDescription type = TypePool.Default.WithLazyResolution.of(files).describe(TYPE).resolve();
    return new WeavePlugin()
        .apply(new ByteBuddy().decorate(type, files), type, files)
        .make()
        .getBytes();
  }

  @Test
  public void aSecondBuildDoesNotInsertTheHooksAgain() {
    ClassFileLocator plain = ClassFileLocator.ForClassLoader.of(getClass().getClassLoader());
    ClassFileLocator built =
        new ClassFileLocator.Compound(ClassFileLocator.Simple.of(TYPE, build(plain)), plain);
    String said = assertThrows(IllegalStateException.class, () -> build(built)).getMessage();
    assertTrue(said, said.contains("mvn clean"));
  }
}
