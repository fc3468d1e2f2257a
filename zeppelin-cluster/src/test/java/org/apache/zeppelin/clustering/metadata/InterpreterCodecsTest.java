// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LockEntry;
import org.junit.Test;

/** Tests that the record of an application keeps its released bytes. */
public class InterpreterCodecsTest {

  private static Optional<Application> roundTrip(String text) {
    EntryValue stored = EntryValue.lock(new LockEntry(text, ""));
    Optional<Application> decoded = InterpreterCodecs.APPLICATION.decode(stored);
    assertEquals(stored, InterpreterCodecs.APPLICATION.encode(decoded));
    return decoded;
  }

  @Test
  public void anApplicationKeepsItsBytesWithTheOrderOfItsTags() {
    Application application =
        roundTrip(
                "{\"id\":\"a1\",\"tags\":[\"z\",\"a\",\"m\",\"b\"],\"state\":\"QUEUED\",\"queue\":\"q\","
                    + "\"diagnosis\":\"free \\u003d 0\",\"link\":\"l\",\"pod\":true}")
            .orElseThrow();
    assertEquals("Pod a1 waits in namespace q: l\nfree = 0", application.describe());
  }

  @Test
  public void anApplicationThatIsNotSubmittedHasAnEmptyText() {
    assertTrue(roundTrip("").isEmpty());
  }
}
