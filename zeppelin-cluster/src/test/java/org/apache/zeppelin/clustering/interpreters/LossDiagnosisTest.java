// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.KeyChanges;
import org.junit.Test;

/** A read of the metadata can show that a process is gone before the listener has its reason. */
public class LossDiagnosisTest {

  private final KeyChanges changes = mock(KeyChanges.class);
  private final LossDiagnosis losses = new LossDiagnosis(null, null, 10, changes, 0, () -> 0);

  @Test
  public void lastReasonIncludesAChangeThatTheListenerIsAboutToGet() throws Exception {
    losses.add("sh", 1, "an earlier loss");
    when(changes.next("sh"))
        .thenAnswer(
            call -> {
              losses.add("sh", 2, "its server has crashed");
              return CompletableFuture.completedFuture(null);
            });

    assertEquals(Optional.of("its server has crashed"), losses.last("sh"));
  }

  @Test
  public void lastReasonIsEmptyIfNoChangeArrives() throws Exception {
    when(changes.next("sh")).thenReturn(new CompletableFuture<>());

    assertEquals(Optional.empty(), losses.last("sh"));
  }
}
