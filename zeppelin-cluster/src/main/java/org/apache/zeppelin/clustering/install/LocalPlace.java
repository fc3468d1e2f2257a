// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import java.io.File;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.files.DurableFiles;

/** The file system of this machine, for {@link OutsideEdits}. */
public final class LocalPlace implements OutsideEdits.Place {

  /** Follows links, so that servers that share a file through them also share its records. */
  public static String real(String file) {
    try {
      return new File(file).getCanonicalPath();
    } catch (IOException e) {
      return new File(file).getAbsolutePath();
    }
  }

  @Override
  public Optional<byte[]> read(String file) throws IOException {
    if (Files.isDirectory(Path.of(file))) {
      // It has no text to keep, and the next write reports it.
      return Optional.empty();
    }
    try {
      return Optional.of(Files.readAllBytes(Path.of(file)));
    } catch (NoSuchFileException e) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> beside(String file, String infix) throws IOException {
    try (Stream<Path> all = Files.list(Path.of(file).getParent())) {
      return all.map(Path::toString)
          .filter(each -> each.startsWith(file + infix))
          .collect(Collectors.toList());
    }
  }

  @Override
  public void write(String file, String content) throws IOException {
    new DurableFiles().replace(Path.of(file), content.getBytes(StandardCharsets.UTF_8));
  }

  @Override
  public Object stamp(String file) {
    return List.of(new File(file).lastModified(), new File(file).length());
  }
}
