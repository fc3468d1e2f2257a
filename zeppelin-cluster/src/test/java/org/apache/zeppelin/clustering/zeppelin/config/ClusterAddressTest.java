// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.nio.file.Path;
import java.util.List;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.config.Settings;
import org.junit.Test;

public class ClusterAddressTest {

  private static ClusterAddress parse(String addr, String server) {
    return ClusterAddress.of(
        Settings.ADDR.parse(addr, Path.of("")),
        server,
        name -> !name.startsWith("nowhere"),
        name -> name.startsWith("here"));
  }

  private static void refused(String addr, String server, String... words) {
    String message =
        assertThrows(InvalidSettingException.class, () -> parse(addr, server)).getMessage();
    for (String word : words) {
      assertTrue("'" + word + "' is missing in: " + message, message.contains(word));
    }
    assertEquals("more than one line: " + message, 1, message.split("\n").length);
  }

  @Test
  public void findsThisServerByItsAddress() {
    ClusterAddress address = parse("a:6000, here:6001 ,c:6002", "");
    assertEquals(List.of("a:6000", "here:6001", "c:6002"), address.servers());
    assertEquals("here:6001", address.self());
  }

  @Test
  public void usesTheServerThatTheSettingNames() {
    assertEquals("here:6002", parse("here:6001,here:6002", "here:6002").self());
  }

  @Test
  public void acceptsIpAddresses() {
    List<String> servers = List.of("here:6000", "10.0.0.7:6000", "[2001:db8::7]:6000");
    assertEquals(servers, parse(String.join(",", servers), "").servers());
  }

  @Test
  public void acceptsASingleServer() {
    assertEquals(List.of("here:6000"), parse("here:6000", "").servers());
  }

  @Test
  public void acceptsAndListsNamesThatDoNotResolve() {
    ClusterAddress address = parse("here:1,nowhere:1,nowhere:2", "");
    assertEquals(3, address.servers().size());
    assertEquals(List.of("nowhere"), address.unresolved());
    assertEquals(List.of("here:1"), address.resolved());
    assertEquals("here", address.bind(""));
  }

  @Test
  public void aServerWhoseOwnNameDoesNotResolveNeedsAnAddressToListenOn() {
    ClusterAddress address = parse("a:1,nowhere:1", "nowhere:1");
    assertEquals("0.0.0.0", address.bind("0.0.0.0"));
    String message =
        assertThrows(InvalidSettingException.class, () -> address.bind("")).getMessage();
    assertTrue(message, message.contains("'nowhere' does not resolve"));
  }

  @Test
  public void rejectsInvalidSettings() {
    refused(",", "", "zeppelin.cluster.addr=", "host:port");
    refused("here:6000,b:1,b:1", "", "'b:1' is listed twice", "list each server once");
    refused("here", "", "'here' has no port", "here:6000");
    refused("here:x", "", "'x' in 'here:x' is not a port");
    refused("here:0", "", "is not a port");
    refused("here:70000", "", "is not a port");
    refused("here:6000,my_host:6000", "", "'my_host' is not a host name", "hyphens");
    refused("here:6000,::1:6000", "", "'::1' is not a host name", "brackets");
    refused("a:6000,nowhere:6000", "", "no entry has an address", "not resolved: nowhere");
    refused("a:6000,b:6000", "", "no entry has an address", "zeppelin.cluster.server");
    refused("here:6000,here2:6000", "", "all on this machine", "zeppelin.cluster.server");
    refused("a:6000", "b:6000", "zeppelin.cluster.server=b:6000", "not an entry of");
  }
}
