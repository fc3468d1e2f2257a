// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.jobs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;

import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.Test;

/** As whom a changed part may run. The permissions name none of these users. */
public class UnconfirmedTest {

  private final Unconfirmed marks = new Unconfirmed();

  /** Asks a copy that was stored and read. */
  private String runsAs() {
    Unconfirmed read = Unconfirmed.parse(marks.text().orElse(null));
    return Stream.of("ann", "bob", "eve")
        .filter(user -> read.stranger("p", "text", user, any -> false).isEmpty())
        .collect(Collectors.joining(" "));
  }

  private void confirm(String user, boolean named) {
    marks.confirm((paragraph, part) -> true, user, named);
  }

  @Test
  public void anUnnamedUserConfirmsOnlyForThemselvesAndUntilTheNextChange() {
    marks.change("p", "text", "eve");
    assertEquals("eve", runsAs());
    confirm("bob", false);
    assertEquals("bob eve", runsAs());
    marks.change("p", "text", "eve");
    assertEquals("eve", runsAs());
    confirm("owner", true);
    assertEquals("ann bob eve", runsAs());
    assertEquals(Optional.empty(), marks.text());
  }

  @Test
  public void aFurtherEditHidesNoAuthorUnlessItsUserHasConfirmed() {
    marks.change("p", "text", "eve");
    marks.change("p", "text", "bob");
    assertEquals("", runsAs());
    confirm("bob", false);
    marks.change("p", "text", "bob");
    assertEquals("bob", runsAs());
  }

  @Test
  public void marksFollowANewNameAndEndWithTheirParagraph() {
    marks.change("p", "text", "eve");
    marks.rename("eve", "ann");
    assertEquals("ann", runsAs());
    marks.retainParagraphs(Set.of("other"));
    assertTrue(marks.isEmpty());
  }

  @Test
  public void aRevisionKeepsItsOwnMarksBesideThePresentOnes() {
    Unconfirmed present = new Unconfirmed();
    present.change("p", "text", "bob");
    marks.change("p", "text", "eve");
    marks.addAll(present);
    assertEquals("", runsAs());
  }
}
