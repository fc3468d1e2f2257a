// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering;

import java.lang.annotation.ElementType;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * The build compiles this file for Java 11, and all other tests for Java 25. Give it to each class
 * that a server, an interpreter process or a JVM with Hadoop loads, and to the helpers that it
 * calls there.
 */
@Retention(RetentionPolicy.SOURCE)
@Target(ElementType.TYPE)
public @interface ForJava11 {}
