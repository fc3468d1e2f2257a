// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import javax.security.auth.x500.X500Principal;
import org.apache.shiro.authc.AuthenticationInfo;
import org.apache.shiro.authc.AuthenticationToken;
import org.apache.shiro.authc.SimpleAuthenticationInfo;
import org.apache.shiro.realm.Realm;
import org.apache.zeppelin.clustering.ForJava11;

/** A site's realm whose principal cannot be shared. Servers load it; it has only the user own. */
@ForJava11
public final class OwnRealm implements Realm {

  @Override
  public String getName() {
    return "ofTheSite";
  }

  @Override
  public boolean supports(AuthenticationToken token) {
    return "own".equals(token.getPrincipal());
  }

  @Override
  public AuthenticationInfo getAuthenticationInfo(AuthenticationToken token) {
    return new SimpleAuthenticationInfo(new X500Principal("CN=own"), "", getName());
  }
}
