// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.cron;

import static org.junit.Assert.assertThrows;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.ArgumentMatchers.anyString;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import org.junit.Test;

/** An error in one firing must not stop the schedule of the note. */
public class FiringQueueTest {

  private final FiringClaims claims = mock(FiringClaims.class);
  private final FiringQueue.Callbacks callbacks = mock(FiringQueue.Callbacks.class);
  private final FiringQueue firings = new FiringQueue("note", claims, callbacks);

  @Test
  public void aFailedDecisionIsRetried() {
    when(claims.decide(anyString(), anyLong()))
        .thenThrow(new OutOfMemoryError("on purpose"))
        .thenReturn(FiringClaims.Outcome.DECIDED);
    firings.onFiring(60_000);
    assertThrows(OutOfMemoryError.class, firings::processDue);
    verify(callbacks).recheckLater(firings);
    firings.recheck();
    verify(callbacks, times(2)).processSoon(firings);
    firings.processDue();
    verify(claims, times(2)).decide("note", 60_000);
    firings.onFiring(120_000);
    verify(callbacks, times(3)).processSoon(firings);
    firings.processDue();
    verify(claims).decide("note", 120_000);
  }
}
