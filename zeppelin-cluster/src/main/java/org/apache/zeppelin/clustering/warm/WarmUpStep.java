// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.warm;

/** Code that an interpreter runs during its warm-up. Immutable. */
public final class WarmUpStep {

  private final String className;
  private final String code;
  private final boolean opens;
  private final boolean needed;

  WarmUpStep(String className, String code, boolean opens, boolean needed) {
    this.className = className;
    this.code = code;
    this.opens = opens;
    this.needed = needed;
  }

  public String className() {
    return className;
  }

  public String code() {
    return code;
  }

  /** True if Zeppelin opens the interpreter and runs its precode first. Never cancel this. */
  public boolean opens() {
    return opens;
  }

  /** True for the opening of the default interpreter. If that fails, the process must end. */
  public boolean needed() {
    return needed;
  }
}
