// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.release;

import java.util.List;
import org.apache.zeppelin.clustering.hooks.TouchesZeppelin;
import org.apache.zeppelin.clustering.storage.transfer.FileNames;

/** Adapter for Zeppelin 0.12. */
@TouchesZeppelin("bridge what differs between releases")
final class Release012 extends SinceRelease012 {

  @Override
  public String line() {
    return "0.12";
  }

  @Override
  public FileNames fileNames() {
    return FileNames.URI_DECODED;
  }

  @Override
  public List<NamedMember> namedMembers() {
    return membersWith(ADD);
  }
}
