// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.net.InetAddresses;
import java.net.InetAddress;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.InvalidSettingException;
import org.apache.zeppelin.clustering.interpreters.Machine;
import org.junit.Test;

/** Tests on which address the ports of the module listen. */
public class ListenAddressTest {

  private static final Optional<String> LINE = Optional.of("127.0.1.1 host1");
  private static final List<Optional<InetAddress>> DISTANT = other("192.0.2.2");
  private static final List<Optional<InetAddress>> UNRESOLVED = List.of(Optional.empty());

  private static List<Optional<InetAddress>> other(String address) {
    return List.of(Optional.of(InetAddresses.forString(address)));
  }

  private static void expect(String address, boolean warns, ListenAddress chosen) {
    assertEquals(address, chosen.address);
    assertEquals(warns, chosen.warning.isPresent());
    chosen.warning.ifPresent(text -> assertTrue(text, text.contains(LINE.get())));
  }

  @Test
  public void portsWithTlsListenOnAllAddressesIfOtherMachinesMayCall() {
    expect("0.0.0.0", false, ListenAddress.choose("host1", false, LINE, DISTANT, true));
    expect("0.0.0.0", false, ListenAddress.choose("host1", false, LINE, UNRESOLVED, true));
    expect("0.0.0.0", false, ListenAddress.choose("host1", false, LINE, List.of(), true));
    expect("host1", false, ListenAddress.choose("host1", false, LINE, other("127.0.0.2"), true));
    expect("host1", false, ListenAddress.choose("host1", false, Optional.empty(), DISTANT, true));
  }

  @Test
  public void portsWithoutTlsNeverDoSoUnasked() {
    String message =
        assertThrows(
                InvalidSettingException.class,
                () -> ListenAddress.choose("host1", false, LINE, DISTANT, false))
            .getMessage();
    assertTrue(message, message.contains("'127.0.1.1 host1' in /etc/hosts"));
    expect("host1", true, ListenAddress.choose("host1", false, LINE, UNRESOLVED, false));
    expect("host1", true, ListenAddress.choose("host1", false, LINE, List.of(), false));
  }

  @Test
  public void theSettingDecides() {
    expect("0.0.0.0", false, ListenAddress.choose("0.0.0.0", true, LINE, DISTANT, false));
    expect("192.0.2.1", true, ListenAddress.choose("192.0.2.1", true, LINE, DISTANT, true));
  }

  @Test
  public void localhostAndAddressesAreMeantAsLoopback() {
    for (String host : List.of("localhost", "LOCALHOST", "127.0.1.1", "[::1]")) {
      assertEquals(Optional.empty(), Machine.loopbackLine(host));
      assertEquals(Optional.empty(), new Machine(host).networkAddress(List.of("127.0.0.2")));
    }
  }
}
