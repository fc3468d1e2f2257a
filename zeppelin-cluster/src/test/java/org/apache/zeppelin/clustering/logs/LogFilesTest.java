// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.logs;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.apache.zeppelin.clustering.rpc.wire.LogPart;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class LogFilesTest {

  private static final int MAX_BYTES = 64 * 1024;

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private Path directory;
  private Path own;
  private LogFiles files;

  @Before
  public void createDirectory() throws IOException {
    directory = folder.newFolder("logs").toPath();
    own = directory.resolve("zeppelin.log");
    files = new LogFiles(Optional.of(own));
  }

  /** Characters of 1 to 4 bytes, so that the limits of the parts are within characters. */
  @Test
  public void partsOfALogAreTheWholeLog() throws Exception {
    String text = "aé€😀".repeat(20_000);
    Files.writeString(own, text);
    StringBuilder read = new StringBuilder();
    long offset = 0;
    LogPart part;
    do {
      part = files.ofServer(offset);
      assertTrue(part.getText().getBytes(StandardCharsets.UTF_8).length <= MAX_BYTES);
      assertTrue(part.getNext() > offset);
      read.append(part.getText());
      offset = part.getNext();
    } while (offset < part.getEnd());
    assertEquals(text, read.toString());
    assertEquals("", files.ofServer(offset).getText());
  }

  @Test
  public void theLogOfAUserWithASlashIsRead() throws Exception {
    Path log = directory.resolve("zeppelin-interpreter-sh-ops/lee.log");
    Files.createDirectories(log.getParent());
    Files.writeString(log, "started");
    assertEquals("started", files.ofProcess(log, 0).getText());
  }

  @Test
  public void theEndOfALogBeginsWithAWholeCharacter() throws Exception {
    Files.writeString(own, "€".repeat(20_000) + "\n");
    LogPart part = files.ofServer(-1);
    assertTrue(part.getText(), part.getText().matches("€+\n"));
    assertEquals(Files.size(own), part.getNext());
  }

  /** Zeppelin is writing the log, and has written only a part of the last character. */
  @Test
  public void anIncompleteCharacterIsReadLater() throws Exception {
    byte[] text = "a€".getBytes(StandardCharsets.UTF_8);
    Files.write(own, new byte[] {text[0], text[1], text[2]});
    assertEquals(new LogPart("a", 1, 3), files.ofServer(0));
    Files.write(own, text);
    assertEquals(new LogPart("€", 4, 4), files.ofServer(1));
  }

  /** Otherwise a reader would ask for the last byte again and again. */
  @Test
  public void aLogThatEndsWithAnIncompleteCharacterIsReadToItsEnd() throws Exception {
    Files.write(own, "caf\u00e9".getBytes(StandardCharsets.ISO_8859_1));
    LogPart part = files.ofServer(0);
    assertEquals(new LogPart("caf", 3, 4), part);
    assertEquals(new LogPart("\uFFFD", 4, 4), files.ofServer(part.getNext()));
  }

  @Test
  public void aNewFileIsReadFromItsBegin() throws Exception {
    Files.writeString(own, "new");
    assertEquals("new", files.ofServer(1_000_000).getText());
  }

  @Test
  public void textInAnotherEncodingIsRead() throws Exception {
    Files.write(own, "début".getBytes(StandardCharsets.ISO_8859_1));
    assertEquals("d\uFFFDbut", files.ofServer(0).getText());
  }

  /** A process can replace its log file, and choose the name on its command line. */
  @Test
  public void onlyLogsInTheLogDirectoryAreRead() throws Exception {
    Path secret = folder.newFile("secret").toPath();
    Files.writeString(secret, "secret");
    Path link = directory.resolve("zeppelin-interpreter-link.log");
    Files.createSymbolicLink(link, secret);
    Path ofServer = directory.resolve("zeppelin-interpreter-server.log");
    Files.createSymbolicLink(ofServer, own);
    Path elsewhere = folder.newFile("zeppelin-interpreter-elsewhere.log").toPath();
    Files.writeString(own, "log of the server");
    Path up = directory.resolve("zeppelin-interpreter-x/../../secret");
    for (Path file : new Path[] {link, ofServer, elsewhere, own, up, directory, Path.of("/")}) {
      assertThrows(file.toString(), RefusedException.class, () -> files.ofProcess(file, 0));
    }
    Path log = directory.resolve("zeppelin-interpreter-sh.log");
    Files.writeString(log, "log of a process");
    assertEquals("log of a process", files.ofProcess(log, 0).getText());
  }

  @Test
  public void aMissingLogIsNamed() {
    RefusedException missing = assertThrows(RefusedException.class, () -> files.ofServer(0));
    assertTrue(missing.getMessage(), missing.getMessage().contains(own.toString()));
    assertThrows(RefusedException.class, () -> new LogFiles(Optional.empty()).ofServer(0));
  }
}
