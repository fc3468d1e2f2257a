// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

/** Whether this server's Shiro configuration has an account for a user who is logged in. */
public enum Account {
  /** The account exists, or the realm cannot check it without the password. */
  PRESENT,
  /**
   * The account did not exist when this server read its configuration. Another server may have a
   * newer configuration.
   */
  ABSENT_AT_START,
  /** The account does not exist. */
  ABSENT,
  /** The user is locked out, whether or not the account exists. */
  LOCKED_OUT
}
