// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;

import java.io.File;
import java.io.IOException;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Modifier;
import java.util.Map;
import java.util.Properties;
import java.util.zip.ZipOutputStream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.DynamicType;
import net.bytebuddy.dynamic.loading.ByteArrayClassLoader;
import net.bytebuddy.dynamic.loading.ClassLoadingStrategy;
import net.bytebuddy.implementation.FieldAccessor;
import net.bytebuddy.implementation.StubMethod;
import org.junit.Rule;
import org.junit.Test;

/** Launchers from plugins in which a later Zeppelin has renamed something. */
public class LauncherCheckTest {

  private static final String SETTING = "org.apache.zeppelin.interpreter.InterpreterSetting";
  private static final String PLUGIN = "org.apache.zeppelin.interpreter.launcher.";
  private static final String PROCESS = "YarnRemoteInterpreterProcess";
  private static final String UPLOAD = "addFileToZipStream";

  @Rule public final TestHooks hooks = new TestHooks();

  private static DynamicType.Builder<Object> type(String name) {
    return new ByteBuddy().subclass(Object.class).name(name);
  }

  private static Object yarnLauncher(String process, String upload) throws Exception {
    return yarnLauncher(process, upload, "properties");
  }

  private static Object yarnLauncher(String process, String upload, String field) throws Exception {
    DynamicType submission =
        type("org.apache.hadoop.yarn.api.records.ApplicationSubmissionContext").make();
    return type(PLUGIN + "YarnInterpreterLauncher")
        .make()
        .include(
            type(PLUGIN + process)
                .defineField(field, Properties.class, Modifier.PRIVATE)
                .defineMethod(upload, void.class, Modifier.PRIVATE)
                .withParameters(ZipOutputStream.class, File.class, String.class)
                .intercept(StubMethod.INSTANCE)
                .defineMethod("createApplicationSubmissionContext", void.class, Modifier.PRIVATE)
                .withParameters(submission.getTypeDescription())
                .intercept(StubMethod.INSTANCE)
                .make())
        .load(ClassLoader.getPlatformClassLoader(), ClassLoadingStrategy.Default.WRAPPER_PERSISTENT)
        .getLoaded()
        .getConstructor()
        .newInstance();
  }

  /** Lets an interpreter setting with hooks choose this launcher. */
  private static Object choose(Object launcher) throws Exception {
    ClassLoader loader = LauncherCheckTest.class.getClassLoader();
    byte[] plain =
        type(SETTING)
            .defineField("launcher", Object.class, Modifier.PUBLIC)
            .defineMethod("createLauncher", Object.class, Modifier.PUBLIC)
            .withParameters(Properties.class)
            .intercept(FieldAccessor.ofField("launcher"))
            .make()
            .getBytes();
    byte[] woven =
        new Weaving(ClassFileLocator.ForClassLoader.of(loader)).weave(SETTING, plain).orElseThrow();
    Class<?> type =
        new ByteArrayClassLoader.ChildFirst(loader, Map.of(SETTING, woven)).loadClass(SETTING);
    Object setting = type.getConstructor().newInstance();
    type.getField("launcher").set(setting, launcher);
    return type.getMethod("createLauncher", Properties.class).invoke(setting, new Properties());
  }

  private static void assertRefused(Object launcher) {
    Throwable refusal =
        assertThrows(InvocationTargetException.class, () -> choose(launcher)).getCause();
    assertSame(IOException.class, refusal.getClass());
    assertTrue(refusal.getMessage(), refusal.getMessage().contains("to upload no secrets"));
  }

  @Test
  public void aLauncherThatWouldUploadSecretsIsRefused() throws Exception {
    hooks.call(mock(Cluster.class));
    assertRefused(yarnLauncher(PROCESS, "addToArchive"));
    assertRefused(yarnLauncher("YarnProcess", UPLOAD));
  }

  /** The agent would end the server when it loads this class. */
  @Test
  public void aLauncherThatLacksAFieldOfTheAdviceIsRefused() throws Exception {
    hooks.call(mock(Cluster.class));
    assertRefused(yarnLauncher(PROCESS, UPLOAD, "configuration"));
  }

  @Test
  public void aKnownPluginAndOtherLaunchersAreUsed() throws Exception {
    hooks.call(mock(Cluster.class));
    for (Object launcher : new Object[] {yarnLauncher(PROCESS, UPLOAD), new Object()}) {
      assertSame(launcher, choose(launcher));
    }
  }

  @Test
  public void withoutAClusterNothingIsRefused() throws Exception {
    Object launcher = yarnLauncher(PROCESS, "addToArchive");
    assertSame(launcher, choose(launcher));
  }
}
