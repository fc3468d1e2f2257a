// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import java.lang.reflect.Field;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.Collection;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.apache.shiro.realm.Realm;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Distinguishes a user without groups from a failure to read them. The realms of Kerberos and Knox
 * take their roles from Hadoop. Both that of Knox and Hadoop's mapping for LDAP report a failure as
 * "no groups". Uses reflection, because only some installations have Hadoop. Thread-safe.
 *
 * <p>Hadoop's mappings for the operating system, and its {@code CompositeGroupsMapping}, answer
 * alike for an unreachable directory and an unknown user. With these, users have no roles during an
 * outage.
 */
final class HadoopGroups {

  private static final Logger LOGGER = LoggerFactory.getLogger(HadoopGroups.class);
  private static final String LDAP = "org.apache.hadoop.security.LdapGroupsMapping";

  private final Realm realm;
  private final Class<?> realmType;

  private HadoopGroups(Realm realm, Class<?> realmType) {
    this.realm = realm;
    this.realmType = realmType;
  }

  /** Empty for a realm that does not use Hadoop. */
  static Optional<HadoopGroups> of(Realm realm) {
    return typeOf(realm, Set.of(CookieRealms.KERBEROS, CookieRealms.KNOX))
        .map(type -> new HadoopGroups(realm, type));
  }

  /**
   * Asks Hadoop's source of groups again, for a user without roles. Blocks.
   *
   * @return true if the user has groups; the realm then gets them, too
   * @throws IllegalStateException if the groups cannot be read
   */
  boolean finds(String user) {
    try {
      Object groups = read(realmType, "hadoopGroups", realm);
      if (groups == null) {
        throw new IllegalStateException("Hadoop's mapping of groups has failed at the start");
      }
      if (((Collection<?>) search(read(groups.getClass(), "impl", groups), user)).isEmpty()) {
        return false;
      }
      // Hadoop would repeat "no groups" for 30 s.
      groups.getClass().getMethod("refresh").invoke(groups);
      return true;
    } catch (InvocationTargetException e) {
      throw new IllegalStateException("Hadoop cannot read the groups of a user", e.getCause());
    } catch (ReflectiveOperationException e) {
      LOGGER.debug("Groups not checked, this release of Hadoop is not supported", e);
      return false;
    }
  }

  private static Object search(Object mapping, String user) throws ReflectiveOperationException {
    Optional<Class<?>> ldap = typeOf(mapping, Set.of(LDAP));
    if (ldap.isEmpty()) {
      return accessible(mapping.getClass().getMethod("getGroups", String.class))
          .invoke(mapping, user);
    }
    Method search = ldap.get().getDeclaredMethod("doGetGroups", String.class, int.class);
    // Hadoop guards its one connection with this lock.
    synchronized (mapping) {
      return accessible(search).invoke(mapping, user, 0);
    }
  }

  private static Optional<Class<?>> typeOf(Object object, Set<String> names) {
    return Stream.<Class<?>>iterate(object.getClass(), Objects::nonNull, Class::getSuperclass)
        .filter(type -> names.contains(type.getName()))
        .findFirst();
  }

  private static Method accessible(Method method) {
    method.setAccessible(true);
    return method;
  }

  private static Object read(Class<?> type, String name, Object owner)
      throws ReflectiveOperationException {
    Field field = type.getDeclaredField(name);
    field.setAccessible(true);
    return field.get(owner);
  }
}
