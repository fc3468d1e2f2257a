// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.config;

import java.nio.file.Path;
import org.apache.zeppelin.clustering.metadata.MembersFile;
import org.apache.zeppelin.clustering.metadata.MetadataSettings;

/** Reads how the metadata is replicated. */
final class MetadataReader {

  private MetadataReader() {}

  /**
   * @param bind address that the Raft port listens on
   * @param home base directory of a relative directory name
   * @param format the highest format of the metadata that this server accepts
   * @throws InvalidSettingException if a setting is invalid; the message says what to change
   */
  static MetadataSettings read(
      SettingReader reader,
      ClusterAddress address,
      String bind,
      String clusterName,
      Path home,
      int format) {
    int electionMin = reader.whole("zeppelin.cluster.election.timeout.min.ms", 600, 50);
    int electionMax = reader.whole("zeppelin.cluster.election.timeout.max.ms", 1_200, 100);
    if (electionMax <= electionMin) {
      throw SettingReader.wrong(
          "zeppelin.cluster.election.timeout.max.ms",
          String.valueOf(electionMax),
          "more than zeppelin.cluster.election.timeout.min.ms, which is " + electionMin);
    }
    return MetadataSettings.builder()
        .serverId(address.self())
        .servers(address.servers())
        .membersFile(reader.optional(MembersFile.SETTING).map(home::resolve).map(MembersFile::new))
        .bindAddress(bind)
        .storageDir(home.resolve(reader.text("zeppelin.cluster.dir", "cluster")))
        .clusterName(clusterName)
        .electionTimeoutMinMillis(electionMin)
        .electionTimeoutMaxMillis(electionMax)
        .requestTimeoutMillis(reader.whole("zeppelin.cluster.request.timeout.ms", 10_000, 3_000))
        .snapshotThreshold(reader.whole("zeppelin.cluster.snapshot.threshold", 10_000, 10))
        .maxMessageBytes(reader.whole("zeppelin.cluster.message.max.bytes", 8_388_608, 65_536))
        .retryQueueMaxEntries(reader.whole("zeppelin.cluster.retry.max.entries", 10_000, 1))
        .retryQueueMaxBytes(reader.number("zeppelin.cluster.retry.max.bytes", 16_777_216, 65_536))
        .format(format)
        .build();
  }
}
