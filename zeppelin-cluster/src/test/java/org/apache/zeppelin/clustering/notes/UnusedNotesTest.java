// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.fail;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.FutureTask;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.TreeCommand;
import org.apache.zeppelin.clustering.metadata.wire.TreeStep;
import org.apache.zeppelin.clustering.servers.Servers;
import org.junit.Before;
import org.junit.Test;

/** Tests claims on one note, and on several notes that no server has open. */
public class UnusedNotesTest {

  private static final String SESSION = InMemoryMetadata.SESSION;

  private final InMemoryMetadata metadata = new InMemoryMetadata(Format.UNDERSTOOD);
  private final Servers servers =
      when(mock(Servers.class).operations()).thenReturn(new Operations(() -> 0)).getMock();
  private final LocalNotes notes = mock(LocalNotes.class);
  private final NoteClaims claims = new NoteClaims(servers::session);
  private final NoteWriter writer = new NoteWriter(claims, 0, System::nanoTime);
  private final NoteClaimer claimer =
      new NoteClaimer(
          metadata,
          servers,
          notes,
          claims,
          writer,
          new NoteReleaser(
              metadata, notes, claims, writer, (key, commands) -> metadata.commit(commands)),
          Runnable::run);
  private final List<String> written = new ArrayList<>();

  @Before
  public void up() {
    when(servers.id()).thenReturn(InMemoryMetadata.SERVER);
    when(servers.session()).thenReturn(Optional.of(SESSION));
    when(servers.requireSession()).thenReturn(SESSION);
    when(notes.listed(any())).thenReturn(true);
  }

  private void write(List<String> noteIds) throws IOException {
    for (String noteId : noteIds) {
      writer.write(noteId, claim -> written.add(noteId));
    }
  }

  private Set<String> claimed() {
    return metadata.local().versions(Schema.NOTE_CLAIMS).keySet();
  }

  @Test
  public void notesAreClaimedAndReleasedInOneRequestEach() throws IOException {
    long index = metadata.local().index();
    assertEquals(List.of("1", "2"), claimer.whileUnused(List.of("1", "2"), this::write));
    assertEquals(List.of("1", "2"), written);
    assertEquals(index + 2, metadata.local().index());
    assertEquals(Set.of(), claimed());
    assertThrows(IOException.class, () -> write(List.of("1")));
  }

  @Test
  public void aClaimThatIsCommittedAfterItsRequestHasFailedIsReleased() throws IOException {
    List<Command> late = new ArrayList<>();
    for (String noteId : List.of("unused", "used")) {
      metadata.beforeNextCommit(
          commands -> {
            late.addAll(commands);
            throw new MetadataException("no answer");
          });
      assertThrows(MetadataException.class, () -> claimer.claim(noteId, Optional.empty()));
    }
    claimer.releaseUnanswered();
    metadata.commit(late).join();
    assertEquals(Set.of("unused", "used"), claimed());
    claimer.claim("used", Optional.empty());

    claimer.releaseUnanswered();

    assertEquals(Set.of("used"), claimed());
  }

  @Test
  public void aDraftThatIsCommittedAfterItsRequestHasFailedIsReleased() {
    List<Command> late = new ArrayList<>();
    metadata.beforeNextCommit(
        commands -> {
          late.addAll(commands);
          throw new MetadataException("no answer");
        });
    Command draft =
        Command.tree(new TreeCommand(TreeStep.DRAFT, "n").setPath("/n").setSession(SESSION));
    assertThrows(MetadataException.class, () -> claimer.create("n", SESSION, List.of(draft)));
    metadata.commit(late).join();
    assertEquals(Set.of("n"), metadata.paths().keySet());

    claimer.releaseUnanswered();

    assertEquals(Set.of(), claimed());
    assertEquals(Set.of(), metadata.paths().keySet());
  }

  @Test
  public void openNotesAreLeftOut() throws IOException {
    claimer.claim("here", Optional.empty());
    metadata.apply(Commands.put(Keys.note("there"), "other"));
    metadata.beforeNextCommit(commands -> metadata.apply(Commands.put(Keys.note("late"), "other")));
    assertEquals(
        List.of("free"),
        claimer.whileUnused(List.of("here", "there", "late", "free"), this::write));
    assertEquals(List.of("free"), written);
    assertEquals(Set.of("here", "there", "late"), claimed());

    when(servers.session()).thenReturn(Optional.empty());
    assertEquals(
        "the lease has lapsed", List.of(), claimer.whileUnused(List.of("here"), ids -> fail()));
  }

  /** The metadata accepted an earlier claim, but this server did not get the answer. */
  @Test
  public void aNoteIsUnusedIfOnlyALostClaimOfThisServerNamesItsOwner() throws IOException {
    metadata.loseNextAnswer();
    assertThrows(IOException.class, () -> claimer.whileUnused(List.of("1"), ids -> fail()));
    assertEquals(Set.of("1"), claimed());
    assertEquals(List.of("1"), claimer.whileUnused(List.of("1"), this::write));
    assertEquals(Set.of(), claimed());
  }

  @Test
  public void theOtherNotesAreReleasedIfOneIsRemovedAndTheActionFails() {
    NoteClaimer.UnusedAction action =
        ids -> {
          metadata.apply(Commands.delete(Keys.note("1")));
          throw new IOException("on purpose");
        };
    assertThrows(IOException.class, () -> claimer.whileUnused(List.of("1", "2"), action));
    assertEquals(Set.of(), claimed());
  }

  @Test
  public void aUserAndASecondActionDoNotGetANoteDuringTheAction() throws Exception {
    FutureTask<Optional<String>> opening =
        new FutureTask<>(() -> claimer.claim("1", Optional.empty()));
    Thread user = new Thread(opening);
    claimer.whileUnused(
        List.of("1"),
        ids -> {
          user.start();
          while (user.getState() == Thread.State.RUNNABLE) {
            Thread.onSpinWait();
          }
          assertEquals(List.of(), claimer.whileUnused(ids, second -> fail()));
          verify(notes, never()).reload("1");
          write(ids);
        });
    assertEquals(Optional.empty(), opening.get());
    verify(notes).reload("1");
    assertEquals(Set.of("1"), claimed());
  }

  @Test
  public void aNoteThatIsRemovedBeforeItsClaimIsNotRead() throws IOException {
    when(notes.listed("1")).thenReturn(false);
    claimer.claim("1", Optional.empty());
    verify(notes, never()).reload(any());
    assertEquals(List.of(), claims.notes());
    assertEquals(Set.of(), claimed());
  }

  /** The note may run paragraphs, and reading it again would end them. */
  @Test
  public void anOpenNoteIsNotReadAgainWhenTheLeaseIsRenewed() throws IOException {
    claimer.claim("1", Optional.empty());
    long index = metadata.local().index();
    when(servers.session()).thenReturn(Optional.empty());

    assertEquals(
        Optional.empty(), claimer.claim("1", metadata.local().row(Schema.NOTE_CLAIMS, "1")));
    assertEquals(index, metadata.local().index());
    verify(notes).reload(any());
  }

  @Test(timeout = 60_000)
  public void aClaimUnderAnEndedSessionIsRetriedUnderTheNextOne() throws IOException {
    when(servers.requireSession()).thenReturn("former", SESSION);
    long index = metadata.local().index();

    assertEquals(Optional.empty(), claimer.claim("1", Optional.empty()));
    assertEquals("two attempts", index + 2, metadata.local().index());
    assertEquals(SESSION, metadata.local().get(Keys.note("1")).orElseThrow().getSession());
    assertEquals(List.of("1"), claims.notes());
  }
}
