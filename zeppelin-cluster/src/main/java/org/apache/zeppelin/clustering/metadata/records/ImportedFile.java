// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.records;

/** The origin of a note during the first import. */
public final class ImportedFile {

  private final String server;
  private final String checksum;

  public ImportedFile(String server, String checksum) {
    this.server = server;
    this.checksum = checksum;
  }

  public String server() {
    return server;
  }

  public String checksum() {
    return checksum;
  }
}
