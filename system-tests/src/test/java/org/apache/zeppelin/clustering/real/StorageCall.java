// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import java.net.URI;

/** A request of a Zeppelin server to S3, or to the NameNode of HDFS. */
final class StorageCall {

  /** A save in HDFS is a WRITE of {@code NAME.tmp}, a DELETE of {@code NAME}, and a RENAME. */
  enum Kind {
    LIST,
    READ,
    WRITE,
    /** In S3, the copy with which a move begins. */
    RENAME,
    DELETE,
    OTHER
  }

  final Kind kind;

  /** As in {@link RemoteStorage#files}; the source of a RENAME. Empty if the call names none. */
  final String file;

  /** The new name in a RENAME; otherwise empty. */
  final String target;

  /** The HTTP port of the server; 0 for another client. */
  private final int port;

  StorageCall(Kind kind, String file, String target, int port) {
    this.kind = kind;
    this.file = file;
    this.target = target;
    this.port = port;
  }

  boolean isFrom(RealCluster cluster, int server) {
    return URI.create(cluster.url(server)).getPort() == port;
  }

  /** True if the call has this kind, and the name of its file has the id of the note. */
  boolean is(Kind wanted, String noteId) {
    return kind == wanted && file.contains(noteId);
  }

  @Override
  public String toString() {
    return String.join(" ", kind.name(), file, target, "from", String.valueOf(port));
  }
}
