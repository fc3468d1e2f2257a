// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes;

import java.io.IOException;
import java.util.List;

/** A Zeppelin in which every note exists and nothing happens. Other doubles override parts. */
public class AnyNotes implements LocalNotes {
  @Override
  public void followed(long index) {}

  @Override
  public boolean listed(String noteId) {
    return true;
  }

  @Override
  public boolean exists(String noteId) {
    return true;
  }

  @Override
  public void reload(String noteId) throws IOException {}

  @Override
  public boolean readUnowned(String noteId) {
    return false;
  }

  @Override
  public void forget(String noteId) {}

  @Override
  public long bytes(String noteId) {
    return 1;
  }

  @Override
  public void place(String noteId) {}

  @Override
  public void recover(String noteId) throws IOException {}

  @Override
  public boolean leftRunning(String noteId) throws IOException {
    return false;
  }

  @Override
  public void warn(String sentence) {}

  @Override
  public void tell(String sentence) {}

  @Override
  public void save(String noteId) throws IOException {}

  @Override
  public boolean idle(String noteId) {
    return true;
  }

  @Override
  public boolean quiet(String noteId) {
    return false;
  }

  @Override
  public List<LocalBrowser> viewers(String noteId) {
    return List.of();
  }
}
