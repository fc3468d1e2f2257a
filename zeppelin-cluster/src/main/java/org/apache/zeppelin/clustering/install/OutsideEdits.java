// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.install;

import com.google.common.hash.Hashing;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.apache.zeppelin.clustering.threads.Action;

/**
 * Keeps and reports what somebody else has written into a file that the cluster rewrites.
 *
 * <p>Several servers can share such a file. So each server has a <em>record</em> beside it, with
 * the digest of the content that it has written last, or is about to write. Content that is in no
 * record is an outside edit. Thread-safe.
 *
 * <p>With a {@code zeppelin.config.storage.class} of the site's own, no outside edit is noticed.
 */
public final class OutsideEdits {

  /** Exists from the first check on. Releases before 0.4.0 have written no records. */
  private static final String WATCHING = ".watching";

  private static final String RECORD = ".written-by-";

  /** In a record, stands for the unknown content of a write in place. */
  private static final String ANY = "*";

  private final OriginalFiles kept;
  private final InstallReport report;
  private final String server;
  private final Map<String, Watched> files = new ConcurrentHashMap<>();

  /** A file system. */
  public interface Place {
    /** Returns empty if there is no such file. */
    Optional<byte[]> read(String file) throws IOException;

    /** The files whose paths are that of the file, this text, and any ending. */
    List<String> beside(String file, String infix) throws IOException;

    /** Replaces a private file in one step. */
    void write(String file, String content) throws IOException;

    /** Differs after a change of the file, unless asking for that is expensive. */
    Object stamp(String file) throws IOException;
  }

  public OutsideEdits(OriginalFiles kept, InstallReport report, String serverId) {
    this.kept = kept;
    this.report = report;
    this.server = serverId.replaceAll("[^\\w.-]", "_");
  }

  /**
   * @param remedy a sentence that says how to make such a change
   */
  public Watched watch(Place place, String file, String remedy) {
    return files.computeIfAbsent(file, any -> new Watched(place, file, remedy));
  }

  /**
   * Looks at the files that have changed. Call this regularly, from one thread. The first call ever
   * accepts the files as they are.
   */
  public void check() throws IOException {
    if (isWatching()) {
      for (Watched file : files.values()) {
        file.checkIfChanged();
      }
    } else {
      for (Watched file : files.values()) {
        file.acceptPresent();
      }
      kept.write(WATCHING, new byte[0]);
    }
  }

  private boolean isWatching() {
    return Files.exists(kept.file(WATCHING));
  }

  private static String digest(byte[] content) {
    return Hashing.sha256().hashBytes(content).toString();
  }

  /** One file. If an edit cannot be kept, the write fails. */
  public final class Watched {
    private final Place place;
    private final String file;
    private final String remedy;
    private Object checked;
    private boolean writing;

    private Watched(Place place, String file, String remedy) {
      this.place = place;
      this.file = file;
      this.remedy = remedy;
    }

    /** Runs the move of a complete file over this one. */
    public synchronized void replace(String complete, Action<IOException> move) throws IOException {
      String next = place.read(complete).map(OutsideEdits::digest).orElse("");
      String present = keepEdit();
      record(present + " " + next);
      move.run();
      record(next);
    }

    /** Call this before a write in place, and {@link #written} after it. */
    public synchronized void writes() throws IOException {
      keepEdit();
      record(ANY);
      writing = true;
    }

    public synchronized void written() throws IOException {
      writing = false;
      acceptPresent();
    }

    private synchronized void acceptPresent() throws IOException {
      Optional<byte[]> content = place.read(file);
      if (content.isPresent() && !writing) {
        record(digest(content.get()));
      }
    }

    private synchronized void checkIfChanged() throws IOException {
      Object stamp = place.stamp(file);
      if (writing || stamp.equals(checked)) {
        return;
      }
      if (has(file + RECORD + server, ANY)) {
        // The server has ended during a write.
        acceptPresent();
      }
      keepEdit();
      checked = stamp;
    }

    /** Returns the digest of the present content; empty if there is none. */
    private String keepEdit() throws IOException {
      byte[] content = place.read(file).orElse(new byte[0]);
      if (content.length == 0) {
        return "";
      }
      String digest = digest(content);
      if (!isWatching() || isRecorded(digest)) {
        return digest;
      }
      if (!Arrays.equals(content, place.read(file).orElse(null))) {
        // Another server has replaced the file, and its record.
        return keepEdit();
      }
      String name = freeName();
      kept.write(name, content);
      report.add(
          List.of(
              file
                  + " was edited outside Zeppelin. The cluster overwrites such edits with its own"
                  + " values. The edited file is kept as "
                  + kept.file(name)
                  + ". "
                  + remedy));
      record(digest);
      return digest;
    }

    private String freeName() {
      String start = Path.of(file).getFileName() + ".edited-";
      int number = 1;
      while (Files.exists(kept.file(start + number))) {
        number++;
      }
      return start + number;
    }

    private boolean isRecorded(String digest) throws IOException {
      for (String record : place.beside(file, RECORD)) {
        if (has(record, digest) || has(record, ANY)) {
          return true;
        }
      }
      return false;
    }

    private boolean has(String record, String word) throws IOException {
      return place
          .read(record)
          .filter(bytes -> new String(bytes, StandardCharsets.UTF_8).contains(word))
          .isPresent();
    }

    private void record(String digests) throws IOException {
      place.write(file + RECORD + server, digests + "\n");
    }
  }
}
