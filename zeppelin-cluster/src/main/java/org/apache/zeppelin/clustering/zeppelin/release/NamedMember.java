// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.lang.reflect.Constructor;
import java.lang.reflect.Executable;
import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;

/**
 * Accesses a method or field of Zeppelin by reflection, because only some releases have it or it is
 * private. {@link Releases} lists them, so that the check at the start includes them. Thread-safe.
 */
public final class NamedMember {

  private final String type;
  private final String name;
  private final List<String> parameters;
  private final String purpose;
  private final boolean field;

  /** Looked up at the first call. Some are called for each message of a browser. */
  private volatile Executable executable;

  private volatile boolean absent;

  /**
   * @param type full name of Zeppelin's class, as text, because the check reads this list where
   *     Zeppelin's classes cannot be loaded
   * @param parameters full names of the parameter types
   */
  NamedMember(String purpose, String type, String name, String... parameters) {
    this(purpose, type, name, false, parameters);
  }

  private NamedMember(
      String purpose, String type, String name, boolean field, String... parameters) {
    this.field = field;
    this.purpose = purpose;
    this.type = type;
    this.name = name;
    this.parameters = Collections.unmodifiableList(Arrays.asList(parameters));
  }

  /** A field of any type. */
  static NamedMember field(String purpose, String type, String name) {
    return new NamedMember(purpose, type, name, true);
  }

  /** A class of the module that a form uses. The check reads its references. */
  static NamedMember own(String type) {
    return new NamedMember("", type, "");
  }

  /** True if the running Zeppelin has this method or constructor. */
  boolean exists() {
    if (!absent) {
      try {
        executable();
      } catch (ClassNotFoundException | NoSuchMethodException e) {
        absent = true;
      }
    }
    return !absent;
  }

  /** Returns this method if the running Zeppelin has it, or else the other one. */
  NamedMember or(NamedMember older) {
    return exists() ? this : older;
  }

  /** True if the running Zeppelin has this field, and it is static. */
  boolean isStatic() {
    try {
      return Modifier.isStatic(accessible().getModifiers());
    } catch (ReflectiveOperationException e) {
      return false;
    }
  }

  public String purpose() {
    return purpose;
  }

  /** Full name of Zeppelin's class. */
  public String type() {
    return type;
  }

  public String name() {
    return name;
  }

  public boolean isField() {
    return field;
  }

  /** Full names of the parameter types; empty for a field. */
  public List<String> parameters() {
    return parameters;
  }

  /** Returns the value of the field in an object. */
  Object read(Object target) {
    try {
      return accessible().get(target);
    } catch (ReflectiveOperationException e) {
      throw absent();
    }
  }

  /** Sets the field in an object. */
  void write(Object target, Object value) {
    try {
      accessible().set(target, value);
    } catch (ReflectiveOperationException e) {
      throw absent();
    }
  }

  private Field accessible() throws ReflectiveOperationException {
    Field found = Class.forName(type).getDeclaredField(name);
    found.setAccessible(true);
    return found;
  }

  /**
   * Calls the method.
   *
   * @param target null for a static method
   * @throws InvocationTargetException with the exception that the method threw
   */
  Object call(Object target, Object... arguments) throws InvocationTargetException {
    try {
      return ((Method) executable()).invoke(target, arguments);
    } catch (ClassNotFoundException | NoSuchMethodException | IllegalAccessException e) {
      throw absent();
    }
  }

  /**
   * Calls the constructor.
   *
   * @throws InvocationTargetException with the exception that the constructor threw
   */
  Object create(Object... arguments) throws InvocationTargetException {
    try {
      return ((Constructor<?>) executable()).newInstance(arguments);
    } catch (ClassNotFoundException
        | NoSuchMethodException
        | IllegalAccessException
        | InstantiationException e) {
      throw absent();
    }
  }

  private Executable executable() throws ClassNotFoundException, NoSuchMethodException {
    Executable found = executable;
    if (found == null) {
      Class<?> owner = Class.forName(type);
      found =
          name.equals("<init>")
              ? owner.getDeclaredConstructor(types())
              : owner.getDeclaredMethod(name, types());
      found.setAccessible(true);
      executable = found;
    }
    return found;
  }

  private Class<?>[] types() throws ClassNotFoundException {
    Class<?>[] types = new Class<?>[parameters.size()];
    for (int i = 0; i < types.length; i++) {
      String parameter = parameters.get(i);
      types[i] =
          parameter.equals("boolean")
              ? boolean.class
              : parameter.equals("int") ? int.class : Class.forName(parameter);
    }
    return types;
  }

  private IllegalStateException absent() {
    return new IllegalStateException(
        "This Zeppelin has no "
            + type
            + "."
            + name
            + parameters
            + ": zeppelin-cluster does not support this release");
  }
}
