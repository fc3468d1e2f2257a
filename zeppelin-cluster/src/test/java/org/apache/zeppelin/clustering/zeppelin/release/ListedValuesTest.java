// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;
import org.apache.zeppelin.resource.DistributedResourcePool;
import org.apache.zeppelin.resource.LocalResourcePool;
import org.apache.zeppelin.resource.Resource;
import org.apache.zeppelin.resource.ResourcePool;
import org.apache.zeppelin.resource.ResourcePoolConnector;
import org.apache.zeppelin.resource.ResourceSet;
import org.junit.Before;
import org.junit.Test;

/** Zeppelin's pool reads while one of two other processes does not answer. */
public class ListedValuesTest {
  private final ResourcePoolConnector server = mock(ResourcePoolConnector.class);
  private final ResourcePool reader = new DistributedResourcePool("reader", server);
  private final ResourcePool sound = new LocalResourcePool("sound");
  private final ResourcePool hung = new LocalResourcePool("hung");
  private final ResourcePool unknown = new LocalResourcePool("hung");

  /** What the server lists for the hung process after each pause. Then the wait is too long. */
  private final Deque<ResourcePool> later = new ArrayDeque<>();

  @Before
  public void share() {
    sound.put("shade", "blue");
    sound.put("note", "paragraph", "chart", "bars");
    hung.put("colour", "green");
    hung.put("note", "paragraph", "table", "rows");
    hung.put("note", "second", "table", "more rows");
    hung.put("other", "paragraph", "table", "other rows");
    unknown.put(ListedValues.UNKNOWN, "");
    when(server.getAllResources())
        .then(
            call ->
                new ListedValues(
                    listWith(unknown),
                    group -> {
                      if (later.isEmpty()) {
                        throw new IllegalStateException(group);
                      }
                      return listWith(later.remove());
                    }));
  }

  private ResourceSet listWith(ResourcePool other) {
    ResourceSet all = new ResourceSet(sound.getAll());
    all.addAll(other.getAll());
    return all;
  }

  private void assertAwaited(String value, Supplier<Resource> read) {
    assertEquals("hung", assertThrows(IllegalStateException.class, read::get).getMessage());
    later.addAll(List.of(unknown, hung));
    assertEquals(value, read.get().get());
  }

  @Test
  public void aValueOfAnotherProcessIsReadAtOnce() {
    assertEquals("blue", reader.get("shade").get());
    assertEquals("bars", reader.get("note", "paragraph", "chart").get());
    assertEquals(listWith(unknown), reader.getAll());
  }

  @Test
  public void aValueOfTheProcessIsAwaitedOrAnError() {
    assertAwaited("green", () -> reader.get("colour"));
    assertAwaited("rows", () -> reader.get("note", "paragraph", "table"));
    assertAwaited("more rows", () -> reader.get("note", "second", "table"));
    assertAwaited("other rows", () -> reader.get("other", "paragraph", "table"));
  }

  @Test
  public void aValueIsMissingOnlyWhenTheProcessHasAnsweredOrEnded() {
    assertThrows(IllegalStateException.class, () -> reader.get("weight"));
    later.add(hung);
    assertNull(reader.get("weight"));
    later.add(new LocalResourcePool("ended"));
    assertNull(reader.get("colour"));
  }
}
