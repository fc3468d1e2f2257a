// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.config;

import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.regex.Pattern;

/** Reads the ids of servers, which have the form {@code host:port}. */
public final class ServerIds {

  /** A host name, an IPv4 address or an IPv6 address in brackets, followed by a port. */
  private static final Pattern SERVER =
      Pattern.compile("(\\[[0-9A-Fa-f:.]+]|[A-Za-z0-9.-]+):[0-9]{1,5}");

  private static final Pattern IPV6 = Pattern.compile("^\\[[0-9a-f:.]+]");

  private static final int LAST_PORT = 65_535;

  private ServerIds() {}

  public static boolean isValid(String text) {
    return SERVER.matcher(text).matches();
  }

  /**
   * The one spelling of an id or a host: in lower case, without a final dot, leading zeros, quotes
   * or a comma after it, and with an IPv6 address in its short form.
   */
  private static String plain(String name) {
    String text = Type.bare(name).toLowerCase(Locale.ROOT).replaceFirst(",$", "");
    return IPV6.matcher(text.replaceFirst("\\.(?=$|:\\d+$)", "").replaceFirst(":0+(?=\\d+$)", ":"))
        .replaceFirst(address -> shortened(address.group()));
  }

  private static String shortened(String bracketed) {
    try {
      String full = InetAddress.getByName(bracketed).getHostAddress();
      return full.contains(":")
          ? "[" + full.replaceFirst("(^|:)0(:0)+(:|$)", "::") + "]"
          : bracketed;
    } catch (UnknownHostException e) {
      return bracketed;
    }
  }

  /** True for two spellings of one id, or of one host. */
  public static boolean same(String one, String other) {
    return plain(one).equals(plain(other));
  }

  /**
   * Host names have no case, but ids are compared exactly. New ids are {@link #plain}. A cluster
   * that release 0.2.0 has formed can have other spellings, and keeps them.
   *
   * @param known the present ids, or their hosts
   */
  public static String spelled(String name, Collection<String> known) {
    return known.contains(name)
        ? name
        : known.stream().filter(id -> same(id, name)).findFirst().orElse(plain(name));
  }

  /**
   * Reads a list with commas, semicolons or spaces between its entries.
   *
   * @throws IllegalArgumentException if it is invalid
   */
  public static List<String> list(String text) {
    List<String> servers = new ArrayList<>();
    for (String entry : Type.bare(text).split("[,; ]", -1)) {
      if (servers.contains(plain(entry))) {
        throw new Type.Refusal("'" + entry + "' is listed twice", "list each server once");
      }
      if (!entry.isEmpty()) {
        servers.add(checked(Type.bare(entry)));
      }
    }
    Types.require(Type.bare(text).isEmpty() || !servers.isEmpty());
    return List.copyOf(servers);
  }

  static String checked(String entry) {
    int colon = entry.lastIndexOf(':');
    if (colon <= 0) {
      throw new Type.Refusal(
          "'" + entry + "' has no port", "write it as host:port, for example " + entry + ":6000");
    }
    String port = entry.substring(colon + 1);
    if (!port.matches("[0-9]{1,5}")
        || Integer.parseInt(port) < 1
        || Integer.parseInt(port) > LAST_PORT) {
      throw new Type.Refusal(
          "'" + port + "' in '" + entry + "' is not a port", "write a number from 1 to 65535");
    }
    if (!isValid(entry)) {
      throw new Type.Refusal(
          "'" + entry.substring(0, colon) + "' is not a host name that TLS accepts",
          "use a name of letters, digits, hyphens and dots, an IPv4 address, or an IPv6 address in"
              + " brackets");
    }
    return plain(entry);
  }
}
