// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.audit;

import static org.junit.Assert.assertEquals;

import com.google.common.net.InetAddresses;
import java.util.List;
import java.util.Map;
import org.junit.Test;

/** Whose header {@code X-Forwarded-For} counts. */
public class ClientAddressesTest {

  private final ClientAddresses addresses =
      new ClientAddresses(List.of("*", "", "no url", " https://127.0.0.9:8443"));

  private Map<String, String> from(String peer, String... headers) {
    return addresses.fields(InetAddresses.forString(peer), List.of(headers));
  }

  @Test
  public void onlyTheEntryThatTheLoadBalancerHasAddedCounts() {
    assertEquals(
        Map.of("client", "127.0.0.4"), from("127.0.0.9", "127.0.0.2", "127.0.0.3, 127.0.0.4"));
    assertEquals(Map.of("client", "127.0.0.9"), from("127.0.0.9"));
  }

  @Test
  public void theHeaderOfAnotherHostIsKeptApart() {
    assertEquals(
        Map.of("client", "127.0.0.1", "forwardedFor", "127.0.0.2"), from("127.0.0.1", "127.0.0.2"));
  }
}
