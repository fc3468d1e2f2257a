// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.files;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.net.URI;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.runs.report.Webhook;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

/** The files that settings and options name, as editors and shells of Windows save them. */
public class SavedTextTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private List<Path> saved(String line) throws IOException {
    List<Path> files = new ArrayList<>();
    for (Charset charset :
        List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16LE, StandardCharsets.UTF_16BE)) {
      for (String end : List.of("", "\n", "\r\n", " \r\n\r\n")) {
        Path file =
            Files.write(folder.newFile().toPath(), ("\ufeff" + line + end).getBytes(charset));
        files.add(
            Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------")));
      }
    }
    return files;
  }

  @Test
  public void theUrlOfTheWebhookIsRead() throws IOException {
    for (Path file : saved("https://localhost/hook")) {
      assertEquals(URI.create("https://localhost/hook"), Webhook.readUrl(file));
    }
  }

  @Test
  public void membersAreReadAndKeepTheSpellingOfTheCluster() throws IOException {
    for (Path file : saved("# ours\r\n\"A:1\", # first\r\nb.:1\u00a0\r\nB:1")) {
      assertEquals(List.of("a:1", "b:1"), new MembersFile(file).read(List.of()));
      assertEquals(List.of("a:1", "B:1"), new MembersFile(file).read(List.of("B:1")));
    }
  }

  @Test
  public void aFileWithoutTextIsEmpty() throws IOException {
    assertEquals("", SavedText.read(folder.newFile().toPath()));
    for (Path file : saved("")) {
      assertEquals("", SavedText.read(file).strip());
    }
  }

  @Test
  public void theStartOfAFileMayEndInsideACharacter() throws IOException {
    for (Path file : saved("ab\u20ac\u20ac")) {
      assertEquals("ab\ufffd", SavedText.start(file, 7));
    }
  }

  @Test
  public void anotherEncodingIsNamed() throws IOException {
    Path file =
        Files.write(folder.newFile().toPath(), "caf\u00e9".getBytes(StandardCharsets.ISO_8859_1));
    assertTrue(
        assertThrows(IOException.class, () -> SavedText.read(file))
            .getMessage()
            .contains("save it as UTF-8"));
  }

  @Test
  public void aFileOfMembersHasTheRulesOfTheSetting() throws IOException {
    for (String wrong : List.of("a", "a:0", "a:70000", "http://a:1")) {
      MembersFile file =
          new MembersFile(Files.writeString(folder.newFile().toPath(), "b:1\n" + wrong));
      String message =
          assertThrows(wrong, MetadataException.class, () -> file.read(List.of())).getMessage();
      assertTrue(message, message.contains("'" + wrong + "'"));
    }
  }
}
