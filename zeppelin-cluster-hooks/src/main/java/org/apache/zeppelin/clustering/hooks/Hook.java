// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static net.bytebuddy.matcher.ElementMatchers.any;
import static net.bytebuddy.matcher.ElementMatchers.isAbstract;
import static net.bytebuddy.matcher.ElementMatchers.isConstructor;
import static net.bytebuddy.matcher.ElementMatchers.isMethod;
import static net.bytebuddy.matcher.ElementMatchers.isPublic;
import static net.bytebuddy.matcher.ElementMatchers.named;
import static net.bytebuddy.matcher.ElementMatchers.not;
import static net.bytebuddy.matcher.ElementMatchers.returns;
import static net.bytebuddy.matcher.ElementMatchers.takesArgument;
import static net.bytebuddy.matcher.ElementMatchers.takesArguments;

import java.util.List;
import net.bytebuddy.description.method.MethodDescription;
import net.bytebuddy.description.type.TypeDescription;
import net.bytebuddy.matcher.ElementMatcher;

/**
 * A method of Zeppelin, the advice to insert into it, and the purpose. If releases of Zeppelin
 * differ, several hooks have the same purpose, and each release has one of them. Immutable.
 */
public final class Hook {

  static final String CONSTRUCTOR = "<init>";
  private static final String ZEPPELIN = "org.apache.zeppelin.";
  private static final String ADVICE = "org.apache.zeppelin.clustering.hooks.";

  private final String purpose;
  private final boolean required;
  private final String launcher;
  private final String type;
  private final String superType;
  private final String method;
  private final List<String> parameters;
  private final boolean exact;
  private final String returnType;
  private final String thrown;
  private final String advice;

  private Hook(Builder builder, String advice) {
    this.purpose = builder.purpose;
    this.required = builder.required;
    this.launcher = builder.launcher;
    this.type = builder.type;
    this.superType = builder.superType;
    this.method = builder.method;
    this.parameters = builder.parameters;
    this.exact = builder.exact;
    this.returnType = builder.returnType;
    this.thrown = builder.thrown;
    this.advice = advice;
  }

  /** Returns the purpose. Hooks for different releases have the same purpose. */
  public String purpose() {
    return purpose;
  }

  /** True if each release must have one of the hooks with this purpose. */
  public boolean required() {
    return required;
  }

  boolean isNeededBy(Class<?> candidate) {
    return launcher != null && candidate.getSimpleName().contains(launcher);
  }

  /** Returns the full name of Zeppelin's class. */
  public String type() {
    return type;
  }

  /** Returns the full name of the advice class. */
  public String adviceType() {
    return ADVICE + advice;
  }

  /** Returns a readable signature, such as {@code close(String)}. */
  public String signature() {
    if (parameters == null) {
      return method;
    }
    StringBuilder text = new StringBuilder(method).append('(');
    for (String parameter : parameters) {
      text.append(text.charAt(text.length() - 1) == '(' ? "" : ", ");
      text.append(parameter.substring(parameter.lastIndexOf('.') + 1));
    }
    return text.append(exact ? ")" : ", ...)").toString();
  }

  /** True if this hook is for the given class. Its name and superclass are compared. */
  public boolean fits(TypeDescription candidate) {
    if (!candidate.getName().equals(type)) {
      return false;
    }
    return superType == null
        || (candidate.getSuperClass() != null
            && candidate.getSuperClass().asErasure().getName().equals(superType));
  }

  /** True if this hook is for the given class, and the class has its method. */
  public boolean appliesTo(TypeDescription candidate) {
    return fits(candidate) && !candidate.getDeclaredMethods().filter(methods()).isEmpty();
  }

  /** Matches the methods into which the advice is inserted. */
  public ElementMatcher.Junction<MethodDescription> methods() {
    if (thrown != null) {
      // Public methods only: lambdas are compiled to private methods that declare the exception
      // too.
      return isMethod().and(isPublic()).and(not(isAbstract())).and(this::declaresThrown);
    }
    ElementMatcher.Junction<MethodDescription> matcher =
        method.equals(CONSTRUCTOR) ? isConstructor() : named(method);
    matcher = matcher.and(not(isAbstract()));
    if (parameters != null) {
      for (int i = 0; i < parameters.size(); i++) {
        matcher = matcher.and(takesArgument(i, named(parameters.get(i))));
      }
      matcher = matcher.and(exact ? takesArguments(parameters.size()) : any());
    }
    return returnType == null ? matcher : matcher.and(returns(named(returnType)));
  }

  private boolean declaresThrown(MethodDescription candidate) {
    return candidate.getExceptionTypes().asErasures().stream()
        .anyMatch(type -> type.getName().equals(thrown));
  }

  static Builder forPurpose(String purpose) {
    return new Builder(purpose);
  }

  /** Describes the method of a hook. */
  static final class Builder {
    private final String purpose;
    private boolean required = true;
    private String launcher;
    private String type;
    private String superType;
    private String method;
    private List<String> parameters;
    private boolean exact = true;
    private String returnType;
    private String thrown;

    private Builder(String purpose) {
      this.purpose = purpose;
    }

    /** Makes the hook optional: releases without the method do not need it. */
    Builder whereThere() {
      required = false;
      return this;
    }

    /** For a hook in a plugin: without it, launchers with this word in their name are refused. */
    Builder neededByLauncher(String word) {
      launcher = word;
      return whereThere();
    }

    Builder in(String zeppelinType) {
      type = ZEPPELIN + zeppelinType;
      return this;
    }

    /** Only if the class directly extends the given class. */
    Builder extending(String name) {
      superType = name;
      return this;
    }

    /** Selects all overloads with this name. */
    Builder method(String name) {
      method = name;
      return this;
    }

    /** Selects the overload with exactly these parameter types, given by their full names. */
    Builder method(String name, String... types) {
      method = name;
      parameters = List.of(types);
      return this;
    }

    /** Selects the overloads whose first parameters have these types. */
    Builder methodFrom(String name, String... types) {
      exact = false;
      return method(name, types);
    }

    /** Selects all methods that declare this exception, given by its full name. */
    Builder methodsThrowing(String name) {
      method = "every method that throws " + name.substring(name.lastIndexOf('.') + 1);
      thrown = name;
      return this;
    }

    Builder returning(String name) {
      returnType = name;
      return this;
    }

    Hook advice(String nestedClass) {
      return new Hook(this, nestedClass);
    }
  }
}
