// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.io.IOException;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.jar.JarFile;
import java.util.stream.Collectors;

/**
 * Lists the websocket operations and REST calls of the tested Zeppelin. Its release can be newer
 * than the one that the tests are compiled with.
 */
final class AccessApi {

  private static final String REST = "org/apache/zeppelin/rest/";
  private static final Set<String> METHODS = Set.of("GET", "POST", "PUT", "DELETE", "PATCH");

  private AccessApi() {}

  /** Returns the names of Zeppelin's {@code Message.OP} constants. */
  static List<String> operations() throws IOException, ReflectiveOperationException {
    try (URLClassLoader loader = libraries()) {
      List<String> names = new ArrayList<>();
      for (Object constant :
          loader.loadClass("org.apache.zeppelin.common.Message$OP").getEnumConstants()) {
        names.add(constant.toString());
      }
      return names;
    }
  }

  /** Returns the REST calls that can concern a note, as method and path below {@code /api}. */
  static Set<String> calls() throws IOException, ReflectiveOperationException {
    Set<String> calls = routes();
    calls.removeIf(call -> !call.matches("\\w+ /notebook(/.*)?") && !call.contains("{noteId}"));
    return calls;
  }

  /** Returns all REST calls, in the same form. */
  static Set<String> routes() throws IOException, ReflectiveOperationException {
    Set<String> calls = new TreeSet<>();
    try (URLClassLoader loader = libraries();
        JarFile server = new JarFile(jar("zeppelin-server-*.jar").toFile())) {
      for (String entry : server.stream().map(e -> e.getName()).collect(Collectors.toList())) {
        if (entry.startsWith(REST) && entry.endsWith("RestApi.class")) {
          Class<?> type = loader.loadClass(entry.replace(".class", "").replace('/', '.'));
          for (Method method : type.getDeclaredMethods()) {
            add(calls, path(type), method);
          }
        }
      }
    }
    return calls;
  }

  private static void add(Set<String> calls, String base, Method method)
      throws ReflectiveOperationException {
    String below = path(method);
    String path = base + (below.isEmpty() || below.startsWith("/") ? "" : "/") + below;
    for (Annotation annotation : method.getAnnotations()) {
      String name = annotation.annotationType().getSimpleName();
      if (METHODS.contains(name)) {
        calls.add(name + " " + path.replace("//", "/"));
      }
    }
  }

  /**
   * Returns the value of the annotation {@code Path}, or an empty string. Its package differs
   * between releases.
   */
  private static String path(AnnotatedElement element) throws ReflectiveOperationException {
    for (Annotation annotation : element.getAnnotations()) {
      if (annotation.annotationType().getName().endsWith(".ws.rs.Path")) {
        return (String) annotation.annotationType().getMethod("value").invoke(annotation);
      }
    }
    return "";
  }

  private static Path lib() {
    return Path.of(CommandLine.zeppelinHome()).resolve("lib");
  }

  private static Path jar(String name) throws IOException {
    try (DirectoryStream<Path> found = Files.newDirectoryStream(lib(), name)) {
      return found.iterator().next();
    }
  }

  private static URLClassLoader libraries() throws IOException {
    List<URL> jars = new ArrayList<>();
    try (DirectoryStream<Path> found = Files.newDirectoryStream(lib(), "*.jar")) {
      for (Path jar : found) {
        jars.add(jar.toUri().toURL());
      }
    }
    return new URLClassLoader(jars.toArray(new URL[0]), ClassLoader.getPlatformClassLoader());
  }
}
