// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.doAnswer;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.spy;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.fixtures.Statuses;
import org.apache.zeppelin.clustering.health.Operations;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** Each server has a link in place of its mount. A server's name is one letter. */
public class WorkingDirectoryTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final Map<String, WorkingDirectory> servers = new TreeMap<>();
  private final Map<String, SharedFolder> folders = new TreeMap<>();
  private final Map<String, Operations> health = new TreeMap<>();
  private List<String> members = List.of("a:1", "b:1", "c:1");
  private ProbeBoard leader = new ProbeBoard();
  private long nanos;

  private Path path(String name) {
    return folder.getRoot().toPath().resolve(name);
  }

  private void mount(String names, String target) throws IOException {
    for (String name : names.split("", 0)) {
      Files.deleteIfExists(path(name));
      Files.createSymbolicLink(path(name), Files.createDirectories(path(target)));
    }
  }

  private void mountCopy(String name) throws IOException {
    Path mark = path("copy").resolve(SharedFolder.MARK);
    Files.createDirectories(mark.getParent());
    Files.copy(path("nfs").resolve(SharedFolder.MARK), mark);
    mount(name, "copy");
  }

  private void start(String names) throws IOException {
    for (String name : names.split("", 0)) {
      Metadata metadata = mock(Metadata.class);
      when(metadata.serverId()).thenReturn(name + ":1");
      when(metadata.status()).thenReturn(Statuses.following("a:1", members));
      SharedDirectoryCheck check = mock(SharedDirectoryCheck.class);
      when(check.exchange(any()))
          .thenAnswer(
              call -> {
                ProbeBoard.Post sent = call.getArgument(0);
                ProbeBoard.Post post = ProbeBoard.Post.parse(sent.line());
                return ProbeBoard.Reply.parse(leader.exchange(post, members, nanos).text());
              });
      Path data = Files.createDirectories(path("data-" + name));
      folders.put(name, spy(new SharedFolder(path(name), data)));
      health.put(name, new Operations(() -> nanos));
      servers.put(
          name,
          new WorkingDirectory(
              folders.get(name),
              metadata,
              check,
              health.get(name),
              real -> Optional.of("contains a secret").filter(any -> real.endsWith("keys")),
              () -> nanos));
    }
  }

  private void startWithFolder() throws IOException {
    mount("abc", "nfs");
    start("abc");
    expect("abc");
  }

  private void round() {
    nanos += TimeUnit.SECONDS.toNanos(5);
    servers.values().forEach(WorkingDirectory::check);
  }

  /** Only these servers use their folder, and health names all others. */
  private void expect(String users) {
    for (int i = 0; i < 10; i++) {
      round();
    }
    assertEquals(users, using());
    assertEquals(users, those(name -> health.get(name).failing().isEmpty()));
  }

  private String using() {
    return those(name -> servers.get(name).obstacle().isEmpty());
  }

  private String those(Predicate<String> condition) {
    return servers.keySet().stream().filter(condition).collect(Collectors.joining());
  }

  @Test
  public void noServerUsesAFolderBeforeAMajorityHasIt() throws IOException {
    mount("a", "empty-a");
    mount("b", "nfs");
    start("abc");
    assertEquals("", using());
    expect("");
    assertFalse("the folder of c was created", Files.exists(path("c")));

    mount("c", "nfs");
    expect("bc");
    mount("a", "nfs");
    expect("abc");
  }

  @Test
  public void emptyMountPointsAreNotUsedAndStopNoOtherServer() throws IOException {
    startWithFolder();
    mount("a", "empty-a");
    mount("b", "empty-b");
    expect("c");

    mount("c", "empty-c");
    start("abc");
    expect("");
    assertTrue(servers.get("a").obstacle().orElseThrow().contains("is not mounted"));
  }

  @Test
  public void aCopyIsNeverUsedAfterItsFirstCheck() throws IOException {
    startWithFolder();
    mountCopy("a");
    expect("bc");

    leader = new ProbeBoard();
    start("a");
    for (int i = 0; i < 5; i++) {
      round();
      assertEquals("bc", using());
    }
    mount("b", "empty-b");
    mount("c", "empty-c");
    expect("");
  }

  @Test
  public void ofTwoServersWithDifferentFoldersNeitherIsRight() throws IOException {
    startWithFolder();
    servers.remove("c");
    expect("ab");
    mountCopy("a");
    expect("");
  }

  @Test
  public void aNewFolderIsUsedOnlyWhenNobodyUsesTheOldOne() throws IOException {
    startWithFolder();
    mount("ab", "new");
    expect("c");
    mount("c", "new");
    expect("abc");
  }

  @Test
  public void aSingleServerDoesNotTakeItsEmptyMountPointForANewFolder() throws IOException {
    members = List.of("a:1");
    mount("a", "nfs");
    start("a");
    expect("a");
    mount("a", "empty");
    start("a");
    expect("");
    Files.createFile(path("a").resolve(SharedFolder.MARK));
    expect("a");
  }

  @Test
  public void aDeletedMarkComesBackAndProbesDoNotPileUp() throws IOException {
    startWithFolder();
    Files.delete(path("nfs").resolve(SharedFolder.MARK));
    start("abc");
    expect("abc");
    Path files = path("nfs").resolve(SharedFolder.MARK).getParent();
    int count = files.toFile().list().length;
    start("abc");
    expect("abc");
    assertEquals(count, files.toFile().list().length);
  }

  @Test
  public void aLinkToTheFilesOfTheServerIsNotUsed() throws IOException {
    mount("abc", "keys");
    start("abc");
    expect("");
    assertEquals(0, path("keys").toFile().list().length);
  }

  @Test
  public void aFullFolderIsReportedButStaysInUse() throws IOException {
    startWithFolder();
    for (SharedFolder each : folders.values()) {
      doAnswer(
              call -> {
                throw new IOException("No space left on device");
              })
          .when(each)
          .addProbe(any());
    }
    for (int i = 0; i < 10; i++) {
      round();
      assertEquals("abc", using());
    }
    assertTrue(health.get("a").failing().toString().contains("No space left"));
  }

  @Test
  public void aFolderThatHangsIsNotUsedUntilItAnswers() throws IOException {
    startWithFolder();
    List<String> meanwhile = new ArrayList<>();
    doAnswer(
            call -> {
              nanos += TimeUnit.SECONDS.toNanos(30);
              meanwhile.add(using());
              meanwhile.add(health.get("a").failing().get(0).getCause());
              return call.callRealMethod();
            })
        .doCallRealMethod()
        .when(folders.get("a"))
        .addProbe(any());
    expect("abc");
    assertEquals(List.of("bc", "The operation hangs"), meanwhile);
  }
}
