// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.forwarding;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.ArgumentMatchers.anyLong;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.doReturn;
import static org.mockito.Mockito.doThrow;
import static org.mockito.Mockito.spy;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.zeppelin.clustering.config.Config;
import org.apache.zeppelin.clustering.config.Fixed;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.notes.AnyNotes;
import org.apache.zeppelin.clustering.notes.NoteOwners;
import org.apache.zeppelin.clustering.notes.OwnerAction;
import org.apache.zeppelin.clustering.notes.saves.NoteSaver;
import org.apache.zeppelin.clustering.rpc.wire.RestAnswer;
import org.apache.zeppelin.clustering.servers.Peers;
import org.apache.zeppelin.clustering.shaded.thrift.TException;
import org.apache.zeppelin.clustering.threads.DaemonThreads;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/** What a backup learns about the changes that the first server has only in memory. */
public class BackupSavesTest extends NoteServers {

  private static final Config HASTY = Config.DEFAULTS.with(Fixed.HANDLING_MS, 10L);

  private final CountDownLatch storageAnswers = new CountDownLatch(1);
  private volatile OwnerAction write = () -> {};
  private NoteOwners owners;
  private NoteSaver saver;

  @Before
  public void type() throws Exception {
    openAll();
    nodes.get(1).metadata.latest();
    AnyNotes notes =
        new AnyNotes() {
          @Override
          public void save(String noteId) throws IOException {
            saver.save(noteId, this, write);
          }
        };
    owners = spy(servers.get(0).notes.owners());
    saver = new NoteSaver(owners, notes, DaemonThreads.pool("test-saves"), new Operations(() -> 0));
    BackupSaves owner = on(0, peers(0), Config.DEFAULTS);
    servers.get(0).handler = Optional.of(call -> owner.handle(call, any -> null));
    saver.changed(NOTE);
  }

  @After
  public void close() {
    storageAnswers.countDown();
    saver.close();
  }

  private Peers peers(int server) {
    return new Peers(nodes.get(server).metadata, nodes.get(server).clients);
  }

  private BackupSaves on(int server, Peers peers, Config settings) {
    return new BackupSaves(nodes.get(server).metadata, peers, saver, settings, "0." + server);
  }

  private List<String> lacksOn(int server) {
    return on(server, peers(server), Config.DEFAULTS).flushEverywhere();
  }

  private void assertNamesTheNote(List<String> lacks) {
    assertEquals(lacks.toString(), 1, lacks.size());
    String end = "(" + NOTE + "): " + nodes.get(0).id + " could not save its last changes";
    assertTrue(lacks.get(0), lacks.get(0).endsWith(end));
  }

  private static void fillDisk() throws IOException {
    throw new IOException("The disk is full");
  }

  @Test
  public void aNoteIsLackingUntilItCanBeSaved() {
    write = BackupSavesTest::fillDisk;
    assertNamesTheNote(lacksOn(0));
    assertNamesTheNote(lacksOn(1));
    write = () -> {};
    assertEquals(List.of(), lacksOn(1));
  }

  @Test
  public void aNoteIsLackingWhileTheLeaseOfItsServerHasLapsed() {
    doReturn(false).when(owners).owns(NOTE);
    assertNamesTheNote(lacksOn(0));
    doReturn(true).when(owners).owns(NOTE);
    assertEquals(List.of(), lacksOn(0));
  }

  @Test
  public void aNoteWhoseSaveHangsIsLacking() {
    write = () -> Await.open(storageAnswers);
    assertNamesTheNote(on(0, peers(0), HASTY).flushEverywhere());
  }

  @Test
  public void theOutcomeOfASaveThatTakesLongerThanOneCallIsAwaited() throws Exception {
    write =
        () -> {
          Await.open(storageAnswers);
          fillDisk();
        };
    Peers peers = spy(peers(1));
    doAnswer(
            call -> {
              Object answer = call.callRealMethod();
              storageAnswers.countDown();
              return answer;
            })
        .when(peers)
        .call(any(), anyLong(), any());
    assertNamesTheNote(on(1, peers, Config.DEFAULTS).flushEverywhere());
  }

  @Test
  public void textThatIsTypedDuringTheSaveIsNotLacking() {
    write = () -> saver.changed(NOTE);
    assertEquals(List.of(), lacksOn(1));
    assertTrue(saver.isUnsaved(NOTE));
  }

  @Test
  public void aServerOfAnEarlierReleaseFailsNoBackup() {
    servers.get(0).handler = Optional.of(call -> new RestAnswer(200, ByteBuffer.allocate(0)));
    assertEquals(List.of(), lacksOn(1));
  }

  @Test
  public void anOwnerThatDoesNotAnswerIsNamedUnlessItLosesItsNotes() throws Exception {
    Peers peers = spy(peers(1));
    doThrow(new TException("no answer")).when(peers).call(any(), anyLong(), any());
    String lacks = on(1, peers, HASTY).flushEverywhere().toString();
    assertTrue(lacks, lacks.contains(nodes.get(0).id + ": it did not confirm"));

    doAnswer(
            call -> {
              servers.get(0).notes.leave();
              throw new TException("no answer");
            })
        .doCallRealMethod()
        .when(peers)
        .call(any(), anyLong(), any());
    assertEquals(List.of(), on(1, peers, Config.DEFAULTS).flushEverywhere());
  }
}
