// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage.remote;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.google.gson.Gson;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.outside.PlaceGuard;
import org.apache.zeppelin.clustering.storage.transfer.NoteFiles;

/**
 * Keeps the mark of the copy's owner as a note in the trash, because a plugin stores only notes.
 */
public final class CopyMark implements PlaceGuard.Store {

  /** No import takes the file with this id. */
  public static final String NOTE_ID = "CLUSTEROWNER";

  private static final String NAME = "~Trash/zeppelin-cluster";
  private static final String PLACE = "/" + NAME;

  /** Its file, below the folder of the notes. A constant, because the command line lacks Gson. */
  public static final String FILE = NAME + "_" + NOTE_ID + ".zpln";

  private final Metadata metadata;
  private final RemoteFiles storage;
  private final Listing listing;

  CopyMark(Metadata metadata, RemoteFiles storage, Listing listing) {
    this.metadata = metadata;
    this.storage = storage;
    this.listing = listing;
  }

  @Override
  public Optional<String> readMark() throws IOException {
    return storage.read(NOTE_ID, PLACE).map(CopyMark::markIn);
  }

  private static String markIn(String file) {
    try {
      return new Gson()
          .fromJson(file, JsonObject.class)
          .getAsJsonObject("info")
          .get("owner")
          .getAsString();
    } catch (RuntimeException e) {
      // The guard treats it as the mark of an unknown cluster.
      return file;
    }
  }

  @Override
  public void writeMark(String mark) throws IOException {
    Map<String, Object> note = new TreeMap<>();
    note.put("id", NOTE_ID);
    note.put("name", PLACE.substring(PLACE.lastIndexOf('/') + 1));
    note.put("paragraphs", List.of());
    note.put("info", Map.of("owner", mark));
    byte[] json = new Gson().toJson(note).getBytes(UTF_8);
    storage.write(NOTE_ID, PLACE, new String(NoteFiles.ascii(json), UTF_8));
  }

  @Override
  public PlaceGuard.Notes notes() throws IOException {
    MetadataView view = metadata.local();
    if (RemoteCopy.isImported(view) && CopyWriter.state(view).movedIndex == 0) {
      return PlaceGuard.Notes.OURS;
    }
    return listing.recent().isEmpty() ? PlaceGuard.Notes.NONE : PlaceGuard.Notes.OTHERS;
  }
}
