// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.servers;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.inOrder;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.verifyNoInteractions;
import static org.mockito.Mockito.verifyNoMoreInteractions;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.config.Settings;
import org.apache.zeppelin.clustering.metadata.Members;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.MetadataStatus;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;
import org.mockito.InOrder;

/** Checks which changes of the members a file causes. */
public class ListedMembersTest {

  private static final Membership PRESENT =
      Membership.of(List.of("a:1", "b:1", "c:1"), List.of("d:1"));

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Metadata metadata = mock(Metadata.class);
  private final Members members = mock(Members.class);
  private final MemberControl control = mock(MemberControl.class);
  private final List<String> exits = new ArrayList<>();
  private Optional<String> departure = Optional.empty();
  private Path file;

  @Before
  public void lead() throws IOException {
    file = folder.newFile().toPath();
    when(metadata.serverId()).thenReturn("a:1");
    when(members.present()).thenReturn(PRESENT);
    leads(true);
  }

  private void leads(boolean leading) {
    when(metadata.status())
        .thenReturn(
            new MetadataStatus(Optional.empty(), 1, leading, PRESENT, List.of(), List.of()));
  }

  private void follow(String content) throws IOException {
    Files.writeString(file, content);
    new ListedMembers(
            new MembersFile(file), metadata, members, control, () -> departure, exits::add)
        .run();
  }

  @Test
  public void onlyServersThatWaitAreAdded() throws IOException {
    when(members.waiting(List.of("e:1", "f:1"))).thenReturn(List.of("f:1"));
    follow("a:1\nb:1\n\n c:1 \nd:1\ne:1\nf:1\n");
    verify(control).add("f:1");
    verifyNoMoreInteractions(control);
  }

  @Test
  public void listenersGoFirstAndTheLeaderLastAlsoAfterARefusal() throws IOException {
    doThrow(new ServerChangeException("in use")).when(control).remove("d:1");
    follow("b:1");
    InOrder order = inOrder(control);
    for (String server : List.of("d:1", "c:1", "a:1")) {
      order.verify(control).remove(server);
    }
    verifyNoMoreInteractions(control);
  }

  @Test
  public void aFollowerChangesNothing() throws IOException {
    leads(false);
    follow("a:1");
    verifyNoInteractions(control);
  }

  @Test
  public void aBadFileChangesNothing() throws IOException {
    for (String content : List.of("", "\n", "a:1\nb", "a:1\nb:0")) {
      follow(content);
      String said =
          assertThrows(MetadataException.class, () -> new MembersFile(file).read(List.of()))
              .getMessage();
      assertTrue(said, said.contains(file + " of " + Settings.MEMBERS_FILE.key()));
    }
    verifyNoInteractions(control);
  }

  @Test
  public void aRemovedServerExitsWhenItIsListed() throws IOException {
    departure = Optional.of("removed");
    follow("b:1");
    assertEquals(List.of(), exits);
    follow("a:1\nb:1");
    assertEquals(1, exits.size());
    verifyNoInteractions(control);
  }
}
