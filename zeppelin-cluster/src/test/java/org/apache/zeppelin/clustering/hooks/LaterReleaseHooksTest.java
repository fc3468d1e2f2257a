// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import net.bytebuddy.ByteBuddy;
import net.bytebuddy.dynamic.ClassFileLocator;
import net.bytebuddy.dynamic.loading.ByteArrayClassLoader;
import net.bytebuddy.implementation.FieldAccessor;
import net.bytebuddy.implementation.MethodCall;
import net.bytebuddy.implementation.StubMethod;
import org.junit.Rule;
import org.junit.Test;

/** Hooks for methods that Zeppelin has since 0.13. The tests create classes with such methods. */
public class LaterReleaseHooksTest {

  private static final String RECLAIMER =
      "org.apache.zeppelin.interpreter.lifecycle.IdleInterpreterReclaimer";
  private static final String INDEX = "org.apache.zeppelin.search.LuceneSearch";
  private static final String NOTES = "org.apache.zeppelin.notebook.NoteManager";

  @Rule public final TestHooks hooks = new TestHooks();

  private static Object woven(String type, byte[] file) throws ReflectiveOperationException {
    Weaving weaving =
        new Weaving(
            ClassFileLocator.ForClassLoader.of(LaterReleaseHooksTest.class.getClassLoader()));
    byte[] woven = weaving.weave(type, file).orElseThrow();
    return new ByteArrayClassLoader.ChildFirst(
            LaterReleaseHooksTest.class.getClassLoader(), Map.of(type, woven))
        .loadClass(type)
        .getConstructor()
        .newInstance();
  }

  /** One server does not know whether others use a process. */
  @Test
  public void serversLeaveIdleProcessesAlone() throws Exception {
    byte[] file =
        new ByteBuddy()
            .subclass(Object.class)
            .name(RECLAIMER)
            .defineField("started", boolean.class, Modifier.PUBLIC)
            .defineMethod("start", void.class, Modifier.PUBLIC)
            .intercept(FieldAccessor.ofField("started").setsValue(true))
            .make()
            .getBytes();
    Object reclaimer = woven(RECLAIMER, file);
    hooks.call(mock(Cluster.class));
    reclaimer.getClass().getMethod("start").invoke(reclaimer);
    hooks.after();
    assertEquals(false, reclaimer.getClass().getField("started").get(reclaimer));
    reclaimer.getClass().getMethod("start").invoke(reclaimer);
    assertEquals("no cluster", true, reclaimer.getClass().getField("started").get(reclaimer));
  }

  /** If the folder cannot be removed, its notes must keep their permissions. */
  @Test
  public void notesAreNotCleanedUpBeforeTheirFolderIsRemoved() throws Exception {
    byte[] file =
        new ByteBuddy()
            .subclass(Object.class)
            .name(NOTES)
            .defineMethod("getNoteInfoRecursively", List.class, Modifier.PUBLIC)
            .withParameters(String.class)
            .intercept(MethodCall.invoke(List.class.getMethod("of", Object.class)).with("note"))
            .make()
            .getBytes();
    Object notes = woven(NOTES, file);
    hooks.call(mock(Cluster.class));
    assertEquals(List.of(), listed(notes));
    hooks.after();
    assertEquals("no cluster", List.of("note"), listed(notes));
  }

  /** Zeppelin passes the check to its own search, and does not check the result afterwards. */
  @Test
  public void hitsOfOtherServersPassTheCheckOfPermissions() throws Exception {
    byte[] file =
        new ByteBuddy()
            .subclass(Object.class)
            .name(INDEX)
            .defineMethod("query", List.class, Modifier.PUBLIC)
            .withParameters(String.class, Predicate.class)
            .intercept(MethodCall.invoke(List.class.getMethod("of")))
            .make()
            .getBytes();
    Object index = woven(INDEX, file);
    List<Map<String, String>> hits =
        Stream.of("open", "open/paragraph/p", "private", "private/paragraph/p")
            .map(id -> Map.of("id", id))
            .collect(Collectors.toList());
    Cluster cluster = mock(Cluster.class);
    Predicate<String> readable = "open"::equals;
    when(cluster.search("walrus", readable)).thenReturn(hits);
    hooks.call(cluster);
    Method query = index.getClass().getMethod("query", String.class, Predicate.class);
    assertEquals(hits.subList(0, 2), query.invoke(index, "walrus", readable));
  }

  @Test
  public void cancelAllReachesTheRunOfTheNote() throws Exception {
    String type = "org.apache.zeppelin.service.NotebookService";
    byte[] file =
        new ByteBuddy()
            .subclass(Object.class)
            .name(type)
            .defineMethod("cancelAllParagraphs", void.class, Modifier.PUBLIC)
            .withParameters(String.class)
            .intercept(StubMethod.INSTANCE)
            .make()
            .getBytes();
    Object service = woven(type, file);
    Cluster cluster = mock(Cluster.class);
    ClusterRuns runs = mock(ClusterRuns.class);
    when(cluster.runs()).thenReturn(runs);
    hooks.call(cluster);
    service.getClass().getMethod("cancelAllParagraphs", String.class).invoke(service, "note");
    verify(runs).cancelsAll("note");
  }

  private static Object listed(Object notes) throws ReflectiveOperationException {
    return notes
        .getClass()
        .getMethod("getNoteInfoRecursively", String.class)
        .invoke(notes, "/folder");
  }
}
