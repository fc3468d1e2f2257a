// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.login;

import com.google.gson.JsonArray;
import com.google.gson.JsonElement;
import com.google.gson.JsonObject;
import com.google.gson.JsonPrimitive;
import java.io.IOException;
import java.lang.reflect.Constructor;
import java.lang.reflect.Field;
import java.net.URI;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Date;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import org.apache.shiro.subject.PrincipalCollection;
import org.apache.shiro.subject.SimplePrincipalCollection;

/**
 * Converts the values in sessions of pac4j's OpenID Connect and of PAM to JSON, and back. A value
 * that is neither text nor a boolean becomes a pair of its type and its content.
 *
 * <p>Only the types in this file are created, without Java serialization. pac4j is used through
 * reflection, because only some installations have it. Pure functions.
 */
final class AttributeJson {

  private static final int MAX_DEPTH = 32;

  private static final String PRINCIPAL = "io.buji.pac4j.subject.Pac4jPrincipal";

  private static final String PAM_PRINCIPAL = "org.apache.zeppelin.realm.UserPrincipal";
  private static final String PAM_USER = "org.jvnet.libpam.UnixUser";

  /** The profile of OpenID Connect, and its subclasses for particular providers. */
  private static final Pattern PROFILE =
      Pattern.compile("org\\.pac4j\\.oidc\\.profile\\.([a-z]+\\.)?[A-Za-z0-9]+Profile");

  /** Each has a constructor for its text, and getValue. */
  private static final Set<String> TEXTS =
      Set.of(
          "com.nimbusds.oauth2.sdk.id.State",
          "com.nimbusds.oauth2.sdk.pkce.CodeVerifier",
          "com.nimbusds.oauth2.sdk.token.BearerAccessToken",
          "com.nimbusds.oauth2.sdk.token.RefreshToken");

  private AttributeJson() {}

  /** Why the value cannot be converted. Empty if it can. */
  static Optional<String> obstacle(Object value) {
    try {
      of(value);
      return Optional.empty();
    } catch (IOException e) {
      return Optional.of(e.getMessage());
    }
  }

  /**
   * @throws IOException if the value contains another type
   */
  static JsonElement of(Object value) throws IOException {
    try {
      return of(value, 0);
    } catch (ReflectiveOperationException e) {
      throw new IOException("this release of pac4j or libpam4j is not supported: " + e, e);
    }
  }

  private static JsonElement of(Object value, int depth)
      throws IOException, ReflectiveOperationException {
    if (value == null || depth > MAX_DEPTH) {
      throw new IOException("a value is null or nested too deeply");
    }
    String type = value.getClass().getName();
    if (value instanceof String) {
      return new JsonPrimitive((String) value);
    } else if (value instanceof Boolean) {
      return new JsonPrimitive((Boolean) value);
    } else if (value instanceof Integer || value instanceof Long || value instanceof URI) {
      return pair(type, new JsonPrimitive(value.toString()));
    } else if (value.getClass() == Date.class) {
      return pair(type, new JsonPrimitive(((Date) value).toInstant().toEpochMilli()));
    } else if (value instanceof List || value instanceof Set) {
      JsonArray elements = new JsonArray();
      for (Object element : (Collection<?>) value) {
        elements.add(of(element, depth + 1));
      }
      return pair(value instanceof Set ? "set" : "list", elements);
    } else if (value instanceof Map) {
      JsonObject members = new JsonObject();
      for (Map.Entry<?, ?> member : ((Map<?, ?>) value).entrySet()) {
        if (!(member.getKey() instanceof String)) {
          throw new IOException("the key of a map is not text");
        }
        members.add((String) member.getKey(), of(member.getValue(), depth + 1));
      }
      return pair("map", members);
    } else if (value instanceof PrincipalCollection) {
      PrincipalCollection principals = (PrincipalCollection) value;
      Map<String, Object> realms = new LinkedHashMap<>();
      for (String realm : principals.getRealmNames()) {
        Collection<?> ofRealm = principals.fromRealm(realm);
        realms.put(realm, new ArrayList<>(ofRealm));
      }
      return pair("principals", of(realms, depth + 1));
    } else if (TEXTS.contains(type)) {
      return pair(type, of(get(value, "getValue"), depth + 1));
    } else if (PROFILE.matcher(type).matches()) {
      return pair(type, of(fieldsOfProfile(value), depth + 1));
    } else if (type.equals(PAM_PRINCIPAL)) {
      return pair(type, of(fieldsOfUnixUser(get(value, "getUnixUser")), depth + 1));
    } else if (type.equals(PRINCIPAL)) {
      Field claim = value.getClass().getDeclaredField("principalNameAttribute");
      claim.setAccessible(true);
      Object name = claim.get(value);
      return pair(
          type, of(List.of(get(value, "getProfiles"), name == null ? "" : name), depth + 1));
    }
    throw new IOException("the type " + type + " is not supported");
  }

  private static JsonElement pair(String type, JsonElement content) {
    JsonArray pair = new JsonArray();
    pair.add(type);
    pair.add(content);
    return pair;
  }

  /** Leaves out the claims of other types, such as the locale. Zeppelin does not use them. */
  private static Map<String, Object> fieldsOfProfile(Object profile)
      throws ReflectiveOperationException {
    Map<String, Object> fields = new LinkedHashMap<>();
    for (String name : List.of("Id", "ClientName", "Roles", "Permissions")) {
      fields.put(name, get(profile, "get" + name));
    }
    Map<?, ?> claims = new LinkedHashMap<>((Map<?, ?>) get(profile, "getAttributes"));
    claims.values().removeIf(claim -> obstacle(claim).isPresent());
    fields.put("Attributes", claims);
    return fields;
  }

  /** In the order of the constructor's parameters. */
  private static List<Object> fieldsOfUnixUser(Object user) throws ReflectiveOperationException {
    List<Object> fields = new ArrayList<>();
    for (String name : List.of("UserName", "Gecos", "Dir", "Shell", "UID", "GID", "Groups")) {
      fields.add(Objects.requireNonNullElse(get(user, "get" + name), ""));
    }
    return fields;
  }

  private static Object get(Object target, String method) throws ReflectiveOperationException {
    return target.getClass().getMethod(method).invoke(target);
  }

  /**
   * @throws IOException if the JSON has another form or type, or if this server lacks a class
   */
  static Object value(JsonElement json) throws IOException {
    try {
      if (json.isJsonPrimitive()) {
        return json.getAsJsonPrimitive().isBoolean() ? json.getAsBoolean() : json.getAsString();
      }
      return value(json.getAsJsonArray().get(0).getAsString(), json.getAsJsonArray().get(1));
    } catch (ReflectiveOperationException e) {
      throw new IOException(
          "this server lacks a library of the login, or has another release of it: " + e, e);
    } catch (RuntimeException e) {
      // The message of the cause can contain a token.
      throw new IOException("a value has an unknown form: " + e.getClass().getName(), e);
    }
  }

  private static Object value(String type, JsonElement content)
      throws IOException, ReflectiveOperationException {
    switch (type) {
      case "java.lang.Integer":
        return content.getAsInt();
      case "java.lang.Long":
        return content.getAsLong();
      case "java.net.URI":
        return URI.create(content.getAsString());
      case "java.util.Date":
        return Date.from(Instant.ofEpochMilli(content.getAsLong()));
      case "list":
      case "set":
        Collection<Object> all = type.equals("set") ? new LinkedHashSet<>() : new ArrayList<>();
        for (JsonElement element : content.getAsJsonArray()) {
          all.add(value(element));
        }
        return all;
      case "map":
        Map<String, Object> members = new LinkedHashMap<>();
        for (Map.Entry<String, JsonElement> member : content.getAsJsonObject().entrySet()) {
          members.put(member.getKey(), value(member.getValue()));
        }
        return members;
      case "principals":
        SimplePrincipalCollection principals = new SimplePrincipalCollection();
        ((Map<?, ?>) value(content))
            .forEach((realm, ofRealm) -> principals.addAll((List<?>) ofRealm, (String) realm));
        return principals;
      case PAM_PRINCIPAL:
        return ofPam((List<?>) value(content));
      default:
        return ofPac4j(type, value(content));
    }
  }

  /** The public constructor would ask this machine for the account at each first use of a login. */
  private static Object ofPam(List<?> fields) throws ReflectiveOperationException {
    Class<?> user = Class.forName(PAM_USER);
    Constructor<?> whole =
        user.getDeclaredConstructor(
            String.class,
            String.class,
            String.class,
            String.class,
            int.class,
            int.class,
            Set.class);
    whole.setAccessible(true);
    return Class.forName(PAM_PRINCIPAL)
        .getConstructor(user)
        .newInstance(whole.newInstance(fields.toArray()));
  }

  private static Object ofPac4j(String type, Object content)
      throws IOException, ReflectiveOperationException {
    if (TEXTS.contains(type)) {
      return Class.forName(type).getConstructor(String.class).newInstance(content);
    } else if (type.equals(PRINCIPAL)) {
      return Class.forName(type)
          .getConstructor(List.class, String.class)
          .newInstance(((List<?>) content).toArray());
    } else if (!PROFILE.matcher(type).matches()) {
      throw new IOException("the type " + type + " is not supported");
    }
    Map<?, ?> fields = (Map<?, ?>) content;
    Class<?> kind = Class.forName(type);
    Object profile = kind.getConstructor().newInstance();
    kind.getMethod("setId", String.class).invoke(profile, fields.get("Id"));
    kind.getMethod("setClientName", String.class).invoke(profile, fields.get("ClientName"));
    kind.getMethod("addRoles", Collection.class).invoke(profile, fields.get("Roles"));
    kind.getMethod("addPermissions", Collection.class).invoke(profile, fields.get("Permissions"));
    kind.getMethod("addAttributes", Map.class).invoke(profile, fields.get("Attributes"));
    return profile;
  }
}
