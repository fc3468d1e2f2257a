// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assume.assumeFalse;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.real.AccessMatrix.Place;
import org.apache.zeppelin.clustering.real.AccessMatrix.Right;
import org.apache.zeppelin.clustering.real.AccessMatrix.Row;
import org.apache.zeppelin.clustering.real.AccessTry.Through;
import org.apache.zeppelin.clustering.real.AccessTry.Workers;
import org.junit.AfterClass;
import org.junit.BeforeClass;
import org.junit.ClassRule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/**
 * Checks on real servers which users can use each websocket operation and each REST call for notes.
 * {@link AccessMatrix} and {@link AccessCalls} have the expected rights.
 *
 * <p>With {@code -Daccess.plain=true}, it tests only the operations, on one server without the
 * module.
 */
public class AccessMatrixIT {

  private static final boolean PLAIN = Boolean.getBoolean("access.plain");
  private static final int AT_A_TIME = 8;

  @ClassRule public static final TemporaryFolder FOLDER = new TemporaryFolder();

  private static AccessStage stage;

  private static final List<AccessTry> TRIES = new ArrayList<>();
  private static final List<AccessTry> ALONE = new ArrayList<>();
  private static final AccessStage.Secret HOME = stored(0);
  private static final AccessStage.Secret CONTROL = stored(9_999);

  @BeforeClass
  public static void up() throws Exception {
    for (String operation : AccessApi.operations()) {
      List<Row> rows = AccessMatrix.of(operation);
      assertFalse("missing in AccessMatrix: " + operation, rows.isEmpty());
      for (Row row : rows) {
        for (AccessRole role : AccessRole.values()) {
          if (role.tries(row)) {
            for (Through through : through(role, row)) {
              add(new AccessTry(row, role, through, 1 + TRIES.size() + ALONE.size()));
            }
          }
        }
      }
    }
    List<AccessStage.Secret> notes =
        Stream.concat(TRIES.stream(), ALONE.stream())
            .map(t -> t.note)
            .filter(Objects::nonNull)
            .collect(Collectors.toList());
    notes.add(CONTROL);
    List<String> others = List.of(AccessOnlookers.GUEST, AccessSecrets.USER);
    stage = AccessStage.open(FOLDER.getRoot().toPath(), PLAIN, others, notes, HOME);
  }

  private static AccessStage.Secret stored(int number) {
    return AccessStage.stored(number, Place.FOLDER, AccessRole.OWNER);
  }

  private static List<Through> through(AccessRole role, Row row) {
    if (PLAIN) {
      return List.of(Through.OWNER);
    }
    // One server is enough for operations that no browser may send: they are rejected before the
    // server looks for the owner of the note.
    return role == AccessRole.STRANGER && row.right != Right.NOBODY
        ? List.of(Through.values())
        : List.of(Through.ANOTHER);
  }

  private static void add(AccessTry one) {
    (one.row.place.alone() ? ALONE : TRIES).add(one);
    if (one.row.place == Place.HOME) {
      one.note = HOME;
    } else if (one.row.place != Place.WHOLE_TRASH || one.role != AccessRole.OWNER) {
      one.note = AccessStage.stored(one.number, one.row.place, one.role);
    }
  }

  @AfterClass
  public static void down() throws Exception {
    if (stage != null) {
      stage.close();
    }
  }

  @Test
  public void everyWebsocketOperationRequiresItsRight() throws Exception {
    ExecutorService threads = Executors.newFixedThreadPool(AT_A_TIME);
    try {
      String untouched;
      try (Workers workers = new Workers(stage)) {
        untouched = AccessNotes.describe(workers.owner(1).open(CONTROL.id), CONTROL);
        // The first run starts the interpreter process.
        workers.owner(1).work(CONTROL, AccessStage.word(CONTROL.number));
      }
      all(threads, TRIES, (one, workers) -> one.run(stage, workers, untouched));
      // An operation of the owner on the whole trash also changes the notes of other tests.
      ALONE.sort(Comparator.comparing(one -> one.role == AccessRole.OWNER));
      for (AccessTry one : ALONE) {
        String former = one.note == null ? make(one) : untouched;
        if (one.through == Through.NOBODY) {
          stage.awaitUnowned(Set.of(one.note.id));
        }
        all(threads, List.of(one), (same, workers) -> one.run(stage, workers, former));
      }
    } finally {
      threads.shutdownNow();
    }
    List<AccessTry> tries = new ArrayList<>(TRIES);
    tries.addAll(ALONE);
    List<String> wrong = new ArrayList<>();
    for (AccessTry one : tries) {
      Set<Integer> readable =
          tries.stream()
              .filter(t -> one.role.named() && t.role == one.role)
              .map(t -> t.number)
              .collect(Collectors.toSet());
      one.wrong(readable).forEach(w -> wrong.add(one + " " + w));
    }
    tries.forEach(AccessTry::close);
    Collections.sort(wrong);
    assertEquals(
        wrong.size() + " of " + (TRIES.size() + ALONE.size()) + " results differ from the matrix",
        "",
        String.join("\n", wrong));
  }

  /** Creates the note for a test. Returns its description after it was stored and read again. */
  private static String make(AccessTry one) throws IOException, InterruptedException {
    one.note = stage.make(one.number, one.row.place, Map.of());
    stage.awaitUnowned(Set.of(one.note.id));
    try (Workers workers = new Workers(stage)) {
      return AccessNotes.describe(workers.owner(1).open(one.note.id), one.note);
    }
  }

  @Test
  public void everyRestCallRequiresItsRight() throws Exception {
    assumeFalse("needs a cluster", PLAIN);
    Map<String, List<String>> others = new HashMap<>();
    for (AccessRole role : AccessRole.values()) {
      others.putAll(role.permissions());
    }
    AccessStage.Secret note = stage.make(9_001, Place.FOLDER, others);
    none(new AccessCalls(stage, note).tryDisguises());
    none(new AccessCalls(stage, note).tryCluster());
    none(new AccessCalls(stage, note).tryAll(AccessApi.calls()));
  }

  @Test
  public void noAnswerToAUserWithoutRightsHasASecret() throws Exception {
    assumeFalse("needs a cluster", PLAIN);
    AccessSecrets secrets = new AccessSecrets(stage);
    secrets.plant(9_006);
    none(List.copyOf(secrets.search()));
  }

  private static void none(List<String> wrong) {
    assertEquals("", String.join("\n", wrong));
  }

  private interface Look {
    void at(AccessOnlookers onlookers) throws Exception;
  }

  private static void look(Look look) throws Exception {
    assumeFalse("needs a cluster", PLAIN);
    try (Workers workers = new Workers(stage)) {
      look.at(new AccessOnlookers(stage, workers));
    }
  }

  @Test
  public void usersWithoutLoginCannotReadOrChangeNotes() throws Exception {
    look(onlookers -> onlookers.visit(9_002, AccessApi.operations()));
  }

  @Test
  public void usersCannotReadOrChangeNotesAfterLogout() throws Exception {
    look(onlookers -> onlookers.logOut(9_003, AccessApi.operations()));
  }

  @Test
  public void aRevokedReaderGetsOneNoticeAndNoFurtherUpdates() throws Exception {
    look(onlookers -> onlookers.revoke(9_004));
  }

  @Test
  public void usersWithoutRightsAreRejectedWhileANoteMovesToAnotherServer() throws Exception {
    look(onlookers -> onlookers.move(9_005));
  }

  private interface Work {
    void run(AccessTry one, Workers workers) throws Exception;
  }

  private static void all(ExecutorService threads, List<AccessTry> tries, Work work)
      throws Exception {
    List<AccessTry> left = Collections.synchronizedList(new ArrayList<>(tries));
    List<Future<?>> running = new ArrayList<>();
    for (int i = 0; i < Math.min(AT_A_TIME, tries.size()); i++) {
      running.add(
          threads.submit(
              () -> {
                try (Workers workers = new Workers(stage)) {
                  while (true) {
                    AccessTry one;
                    synchronized (left) {
                      if (left.isEmpty()) {
                        return null;
                      }
                      one = left.remove(left.size() - 1);
                    }
                    try {
                      work.run(one, workers);
                    } catch (Exception e) {
                      throw new IOException(one.toString(), e);
                    }
                  }
                }
              }));
    }
    for (Future<?> each : running) {
      each.get();
    }
  }
}
