// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.threads;

import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.concurrent.CompletableFuture;
import org.junit.Test;

public class ThreadFlagTest {

  private final ThreadFlag flag = new ThreadFlag();

  @Test
  public void onlyTheCallingThreadIsMarked() {
    assertTrue(flag.call(flag::isSet));
    assertFalse(flag.call(() -> CompletableFuture.supplyAsync(flag::isSet).join()));
    assertFalse(flag.isSet());
  }

  @Test
  public void threadStaysMarkedAfterANestedAction() {
    assertTrue(flag.call(() -> flag.call(flag::isSet) && flag.isSet()));
  }

  @Test
  public void threadIsNotMarkedAfterAFailure() {
    assertThrows(
        IOException.class,
        () ->
            flag.run(
                () -> {
                  throw new IOException("failed");
                }));
    assertFalse(flag.isSet());
  }
}
