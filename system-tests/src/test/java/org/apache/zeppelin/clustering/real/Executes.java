// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.lang.annotation.ElementType;
import java.lang.annotation.Repeatable;
import java.lang.annotation.Retention;
import java.lang.annotation.RetentionPolicy;
import java.lang.annotation.Target;

/**
 * A case of {@link DrillIT} types all blocks of commands in this section of the manual. The case
 * fails if it does not, and {@link ProceduresTest} fails for a block that no case names.
 */
@Retention(RetentionPolicy.RUNTIME)
@Target(ElementType.METHOD)
@Repeatable(Executes.All.class)
@interface Executes {

  /** As in a link, such as {@code disasters.md#lost-disks}. */
  String section();

  int blocks() default 1;

  @Retention(RetentionPolicy.RUNTIME)
  @Target(ElementType.METHOD)
  @interface All {
    Executes[] value();
  }
}
