// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import static org.junit.Assert.assertEquals;

import java.util.HashMap;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import org.apache.zeppelin.clustering.metadata.wire.PropertyDiff;
import org.junit.Test;

public class PropertyDiffsTest {

  @Test
  public void applyingADiffGivesTheNewProperties() {
    Map<String, String> before = Map.of("same", "1", "other", "2", "gone", "3");
    Map<String, String> after = Map.of("same", "1", "other", "4", "new", "5");
    PropertyDiff diff = PropertyDiffs.between(before, after);
    assertEquals(new PropertyDiff(Map.of("other", "4", "new", "5"), Set.of("gone")), diff);
    Properties changed = new Properties();
    changed.putAll(before);
    PropertyDiffs.apply(diff, changed);
    assertEquals(after, changed);
    assertEquals(PropertyDiffs.none(), PropertyDiffs.between(after, after));
  }

  @Test
  public void theQueueOfTheRunThatHasStartedAProcessIsNotThatOfOtherNotes() {
    PropertyDiff diff =
        PropertyDiffs.between(
            Map.of(), Map.of(".execution.mode", "note", ".noteId", "first", "colour", "red"));
    Map<String, String> other = new HashMap<>(Map.of(".noteId", "second"));

    PropertyDiffs.apply(diff, other);

    assertEquals(Map.of(".noteId", "second", "colour", "red"), other);
  }
}
