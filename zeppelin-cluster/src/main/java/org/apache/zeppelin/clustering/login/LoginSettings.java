// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

/** Timeouts and limits of logins. Immutable. */
public final class LoginSettings {

  final long staleMaxMillis;
  final long touchIntervalMillis;
  final long clockDifferenceMillis;
  final long waitMillis;
  private final long rolesMaxAgeMillis;
  final int maxPerUser;
  final int maxBytes;
  final int begunWritesPerMinute;
  final int maxBegun;
  final int maxTokens;
  final int maxTokenDays;

  /**
   * @param staleMaxMillis how long a server may accept a login that ended on another server
   * @param touchIntervalMillis how often a server writes that a session is in use
   * @param clockDifferenceMillis maximum difference between the wall clocks of two servers
   * @param waitMillis how long a request waits for a majority
   * @param rolesMaxAgeMillis how long the roles of a user are cached
   * @param maxPerUser maximum number of logins per user
   * @param maxBytes maximum size of the sealed attributes of a session
   * @param begunWritesPerMinute how often this server may write a login that is not complete
   * @param maxBegun maximum number of such logins in the cluster
   * @param maxTokens maximum number of API tokens per user
   * @param maxTokenDays maximum lifetime of a new API token
   */
  public LoginSettings(
      long staleMaxMillis,
      long touchIntervalMillis,
      long clockDifferenceMillis,
      long waitMillis,
      long rolesMaxAgeMillis,
      int maxPerUser,
      int maxBytes,
      int begunWritesPerMinute,
      int maxBegun,
      int maxTokens,
      int maxTokenDays) {
    this.staleMaxMillis = staleMaxMillis;
    this.touchIntervalMillis = touchIntervalMillis;
    this.clockDifferenceMillis = clockDifferenceMillis;
    this.waitMillis = waitMillis;
    this.rolesMaxAgeMillis = rolesMaxAgeMillis;
    this.maxPerUser = maxPerUser;
    this.maxBytes = maxBytes;
    this.begunWritesPerMinute = begunWritesPerMinute;
    this.maxBegun = maxBegun;
    this.maxTokens = maxTokens;
    this.maxTokenDays = maxTokenDays;
  }

  public long rolesMaxAgeMillis() {
    return rolesMaxAgeMillis;
  }
}
