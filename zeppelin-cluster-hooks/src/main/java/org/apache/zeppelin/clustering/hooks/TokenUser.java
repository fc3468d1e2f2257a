// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import java.util.Set;
import org.apache.shiro.subject.PrincipalCollection;

/** The user of a valid API token, for one request. */
public final class TokenUser {

  /** Begins each token, and distinguishes it from the bearer tokens of a realm. */
  public static final String PREFIX = "zct_";

  /** Carries a token if a proxy uses the header Authorization for its own login. */
  public static final String HEADER = "X-Zeppelin-Token";

  private final String tokenId;
  private final String name;
  private final PrincipalCollection principals;
  private final Set<String> roles;

  /** Marks the Shiro subject of a request with a token. It gets no ticket and no further token. */
  public interface Restricted {}

  public TokenUser(String tokenId, String name, PrincipalCollection principals, Set<String> roles) {
    this.tokenId = tokenId;
    this.name = name;
    this.principals = principals;
    this.roles = roles;
  }

  /** Not a secret. */
  public String tokenId() {
    return tokenId;
  }

  /** Zeppelin's name of the user. */
  public String name() {
    return name;
  }

  public PrincipalCollection principals() {
    return principals;
  }

  /** The roles of the user's present logins that no realm can look up by the name. */
  public Set<String> roles() {
    return roles;
  }
}
