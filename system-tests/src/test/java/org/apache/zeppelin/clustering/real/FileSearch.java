// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static java.nio.charset.StandardCharsets.ISO_8859_1;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipInputStream;

/** Finds texts in the files below a folder, and in the entries of those that are ZIP archives. */
final class FileSearch extends SimpleFileVisitor<Path> {

  private final List<String> texts;
  private final List<String> found = new ArrayList<>();

  private FileSearch(List<String> texts) {
    this.texts = texts;
  }

  /** The names of the files with one of these ASCII texts. Files may be deleted meanwhile. */
  static List<String> filesWith(Path folder, String... texts) throws IOException {
    FileSearch search = new FileSearch(List.of(texts));
    Files.walkFileTree(folder, search);
    return search.found;
  }

  @Override
  public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) throws IOException {
    if (!attributes.isRegularFile()) {
      return FileVisitResult.CONTINUE;
    }
    byte[] content;
    try {
      content = Files.readAllBytes(file);
    } catch (NoSuchFileException e) {
      return FileVisitResult.CONTINUE;
    }
    search(file.toString(), content);
    // Other files have no entries.
    try (ZipInputStream archive = new ZipInputStream(new ByteArrayInputStream(content))) {
      for (ZipEntry entry = archive.getNextEntry(); entry != null; entry = archive.getNextEntry()) {
        search(file + "!" + entry.getName(), archive.readAllBytes());
      }
    }
    return FileVisitResult.CONTINUE;
  }

  @Override
  public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
    if (failure instanceof NoSuchFileException) {
      return FileVisitResult.CONTINUE;
    }
    throw failure;
  }

  private void search(String name, byte[] content) {
    if (texts.stream().anyMatch(new String(content, ISO_8859_1)::contains)) {
      found.add(name);
    }
  }
}
