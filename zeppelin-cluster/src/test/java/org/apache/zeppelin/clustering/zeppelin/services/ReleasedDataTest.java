// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.services;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.google.common.collect.Iterables;
import com.google.common.collect.Maps;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import org.apache.zeppelin.clustering.Slow;
import org.apache.zeppelin.clustering.fixtures.ReleasedFiles;
import org.apache.zeppelin.clustering.interpreters.HomeEntries;
import org.apache.zeppelin.clustering.jobs.JobList;
import org.apache.zeppelin.clustering.jobs.JobRecord;
import org.apache.zeppelin.clustering.jobs.RunCode;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.PermissionEntry;
import org.apache.zeppelin.clustering.migration.OldFormats;
import org.apache.zeppelin.clustering.notes.wire.StoredRevision;
import org.apache.zeppelin.clustering.notes.wire.VersionKind;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.clustering.storage.OwnStorage;
import org.apache.zeppelin.clustering.zeppelin.config.ClusterSettings;
import org.apache.zeppelin.clustering.zeppelin.config.StorageRefusedException;
import org.apache.zeppelin.clustering.zeppelin.release.StoredJobs;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.Note;
import org.junit.Assert;
import org.junit.Rule;
import org.junit.Test;
import org.junit.experimental.categories.Category;
import org.junit.rules.TemporaryFolder;
import org.junit.runner.RunWith;
import org.junit.runners.Parameterized;
import org.junit.runners.Parameterized.Parameter;
import org.junit.runners.Parameterized.Parameters;

/**
 * Starts a server with data directories that released jars have written: format 1 by commit
 * 6b85c655, formats 2 and 3 by 59e6c84c, 4 to 7 by the commits that have added them, 8 and 9 by
 * af8c38db, 10 and 11 by release 0.4.0, 12 and 13 by release 0.5.0, 15 by release 0.6.0. Each is
 * the zeppelin.cluster.dir of a single real server with one note, its permissions and a credential,
 * as a zip file in Base64. Never change them; add one for a new format.
 *
 * <p>The servers of formats 8 to 15 were killed during a run of the note, with a waiting job of its
 * fourth paragraph, after edits of the third and the fourth. Formats 8, 10 and 12 also have the
 * file of the shared storage, as {@code kept.zpln}. From format 12 on, the note has a schedule and
 * has lost a paragraph, and a second note was removed after a failed run.
 *
 * <p>The server of format 15 had logins, so its user is ann and its process is confined. The note
 * had no owners for a moment, between the loss of the paragraph and the run.
 */
@RunWith(Parameterized.class)
@Category(Slow.class)
public class ReleasedDataTest {

  /** The address of a server is part of its data. Its port is this one plus the format. */
  private static final int PORT = 8_310;

  private static final String GROUP = "sample-shared_process";

  /** By format. Files outside a cluster have these tokens, so the log must always give the same. */
  private static final Map<Integer, String> LIVES =
      Map.of(12, "a7497fb00e1e", 13, "5230c5209c44", 15, "0fbc9944dedb");

  @Rule public final TemporaryFolder home = new TemporaryFolder();

  @Parameter public int format;

  @Parameters(name = "format {0}")
  public static List<Integer> formats() {
    return ReleasedFiles.FORMATS;
  }

  private String user() {
    return format >= Format.SAFE_DEFAULTS ? "ann" : "anonymous";
  }

  private void unpack(Predicate<String> wanted) throws IOException {
    ReleasedFiles.unpack(
        ReleasedFiles.ofFormat(format), home.getRoot().toPath().resolve("cluster"), wanted);
  }

  private ClusterSettings settings(String storage) throws IOException {
    ZeppelinConfiguration configuration = ZeppelinConfiguration.create();
    ZeppelinConfiguration.reset();
    configuration.setProperty("zeppelin.home", home.getRoot().toString());
    configuration.setProperty("zeppelin.cluster.addr", "localhost:" + (PORT + format));
    configuration.setProperty(
        "zeppelin.cluster.service.port", String.valueOf(FreePorts.some(1).get(0)));
    configuration.setProperty("zeppelin.cluster.election.timeout.min.ms", "50");
    configuration.setProperty("zeppelin.cluster.election.timeout.max.ms", "100");
    configuration.setProperty("zeppelin.cluster.notes.storage", storage);
    return ClusterSettings.read(configuration);
  }

  private void assertAllIsThere() throws Exception {
    boolean own = OldFormats.hasOwnNotes(format);
    if (!own) {
      assertThrows(StorageRefusedException.class, () -> settings("auto"));
    }
    ClusterSettings settings = settings(own ? "auto" : "own");
    ClusterServices services = new ClusterServices(settings, "test", Assert::fail);
    try {
      services.start(
          problem -> {
            throw problem;
          });
      Metadata metadata = services.metadata();
      // The first formats have no tree, so their notes wait for the import.
      String prefix =
          format < OldFormats.OWN_NOTES ? Schema.AWAITED_NOTES.key("") : Keys.PERMISSION_PREFIX;
      List<Entry> permissions = Blocking.await(metadata.list(prefix));
      assertEquals(1, permissions.size());
      assertEquals(
          List.of("ann", "anonymous"), permissions.get(0).getValue().getPermission().getReaders());
      assertTrue(Blocking.await(metadata.get(Keys.CREDENTIAL_PREFIX + user())).isPresent());
      assertTrue(Blocking.await(metadata.get(Keys.SETTING_PREFIX + "md")).isPresent());
      int raised = metadata.local().format().number();
      assertTrue("lower formats are raised at the start", OldFormats.allowsSessions(raised));
      assertEquals(
          "a shared tree waits for its notes",
          !own && format >= OldFormats.TREE,
          OldFormats.hasSharedTree(raised));
      if (format >= OldFormats.OWN_NOTES) {
        assertTrue(metadata.local().notes().noteAt("/team/kept").isPresent());
      }
      if (format >= OldFormats.RECORDS) {
        Entry end = metadata.local().list(Keys.PROCESS_END_PREFIX).get(0);
        assertTrue(end.getValue().getProcessEnd().getText().endsWith("it was restarted."));
      }
      String note = permissions.get(0).getKey().substring(prefix.length());
      if (own) {
        OwnStorage storage = services.storage();
        assertEquals(Map.of(note, "/team/kept"), storage.list());
        assertTrue(new String(storage.read(note), StandardCharsets.UTF_8).contains("%md kept"));
      }
      if (format >= OldFormats.JOBS) {
        assertHomeAndConfAreThere(metadata.local());
        assertJobsAreThere(services, note);
      }
      if (format >= OldFormats.LINEAGE) {
        assertLifeScheduleAndRemovalAreThere(metadata.local(), note);
        if (own) {
          assertVersionIsThere(services.storage(), note);
        }
      }
      if (format >= Format.SAFE_DEFAULTS) {
        assertTrue(metadata.local().value(Schema.PROCESSES, GROUP).orElseThrow().isConfined());
        assertReadersAreThere(services.storage(), note);
      }
    } finally {
      services.close();
    }
  }

  private static void assertHomeAndConfAreThere(MetadataView view) {
    assertEquals(List.of("localhost"), HomeEntries.machines(view, "shared_process"));
    Entry conf = view.get(Keys.CONF_PREFIX + GROUP).orElseThrow();
    assertEquals("green", conf.getValue().getConf().getProperties().getChanged().get("colour"));
  }

  private void assertLifeScheduleAndRemovalAreThere(MetadataView view, String noteId) {
    long created = view.row(Schema.PERMISSIONS, noteId).orElseThrow().epoch();
    assertEquals(Optional.of(LIVES.get(format)), view.lineage().lifeAt(created));
    assertEquals(
        "0 0 3 29 2 ?", view.value(Schema.ACTIVE_SCHEDULES, noteId).orElseThrow().getCron());

    Row<PermissionEntry> removed = Iterables.getOnlyElement(view.rows(Schema.LAST_PERMISSIONS));
    assertEquals(List.of("ann", "anonymous"), removed.value().getReaders());
    if (OldFormats.hasOwnNotes(format)) {
      assertEquals(
          "/team/removed", view.value(Schema.REMOVED_NOTES, removed.id()).orElseThrow().getPath());
    }
  }

  private void assertVersionIsThere(OwnStorage storage, String noteId) throws IOException {
    StoredRevision version =
        Iterables.find(storage.history().list(noteId), each -> each.getKind() == VersionKind.LOSS);
    assertEquals("Before " + user() + " deleted a paragraph", version.getMessage());
    String text = new String(storage.read(noteId, version.getId()), StandardCharsets.UTF_8);
    assertTrue(text, text.contains("%md deleted"));
  }

  private static void assertReadersAreThere(OwnStorage storage, String noteId) throws IOException {
    Map<String, StoredRevision> versions =
        Maps.uniqueIndex(storage.history().list(noteId), StoredRevision::getMessage);
    StoredRevision earlier = versions.get("Before ann deleted a paragraph");
    assertEquals(List.of("ann", "anonymous"), earlier.getReaders());
    assertTrue(earlier.isSealed());
    StoredRevision later = versions.get("Before a run by ann");
    assertEquals(List.of("ann", "anonymous"), later.getReaders());
    assertFalse(later.isSealed());
  }

  private void assertJobsAreThere(ClusterServices services, String noteId) throws IOException {
    String json =
        OldFormats.hasOwnNotes(format)
            ? new String(services.storage().read(noteId), StandardCharsets.UTF_8)
            : Files.readString(home.getRoot().toPath().resolve("cluster/kept.zpln"));
    Note note = Note.fromJson(noteId, json);
    StoredJobs.restore(note, json);
    JobList jobs = StoredJobs.of(note).orElseThrow();
    assertEquals(services.clusterId() + " " + noteId, jobs.origin());

    JobRecord job = Iterables.getOnlyElement(jobs.all()).record();
    assertEquals(note.getParagraph(3).getId(), job.paragraphId());
    assertEquals(user(), job.user());
    assertEquals("%sample sleep 500000", job.code().text());
    assertEquals(Map.of("city", "Rome"), job.code().values());
    assertEquals(GROUP, job.group());
    assertEquals("shared_session", job.session());
    assertTrue(job.wasPermitted());
    assertTrue(job.idInProcess().isPresent());
    assertTrue(
        job.isFor(services.metadata().local().get(Keys.process(GROUP)).orElseThrow().getEpoch()));

    RunCode run = Iterables.getOnlyElement(jobs.runs().values());
    assertEquals("%sample echo edited", note.getParagraph(2).getText());
    assertEquals("%sample echo started", run.of(note.getParagraph(2).getId()).orElseThrow().text());
  }

  @Test
  public void theSnapshotOpens() throws Exception {
    unpack(name -> true);
    assertAllIsThere();
  }

  /** As after a crash before the first snapshot. */
  @Test
  public void theLogOpens() throws Exception {
    unpack(name -> !name.contains("/snapshot."));
    assertAllIsThere();
  }
}
