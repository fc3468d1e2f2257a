// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata;

import java.util.stream.Collectors;
import org.apache.zeppelin.clustering.metadata.records.BackupState;
import org.apache.zeppelin.clustering.metadata.records.ImportedFile;
import org.apache.zeppelin.clustering.metadata.records.ReportLines;
import org.apache.zeppelin.clustering.metadata.wire.RepositoryEntry;
import org.apache.zeppelin.clustering.metadata.wire.SettingEntry;

/** The released encodings of the tables about storage, settings and the installation. */
final class StorageCodecs {

  static final ValueCodec<BackupState> BACKUP =
      ValueCodec.texts(
          StorageCodecs::backup,
          state -> state.goodMillis() + " " + state.intervalMillis() + " " + state.directory(),
          BackupState::failure);

  static final ValueCodec<ImportedFile> IMPORTED_FILE =
      ValueCodec.texts(ImportedFile::new, ImportedFile::server, ImportedFile::checksum);

  static final ValueCodec<ReportLines> LINES =
      ValueCodec.texts(
          (file, text) -> new ReportLines(file, text.lines().collect(Collectors.toList())),
          ReportLines::file,
          report -> String.join("\n", report.lines()));

  /** A repository is stored in a struct of its own, with the same field as a setting. */
  static final ValueCodec<SettingEntry> REPOSITORY =
      ValueCodec.struct(RepositoryEntry.class)
          .as(
              stored -> new SettingEntry().setJson(stored.getJson()),
              setting -> new RepositoryEntry().setJson(setting.getJson()));

  private StorageCodecs() {}

  private static BackupState backup(String first, String failure) {
    String[] parts = first.split(" ", 3);
    return new BackupState(
        Long.parseLong(parts[0]),
        Long.parseLong(parts[1]),
        parts.length > 2 ? parts[2] : "",
        failure);
  }
}
