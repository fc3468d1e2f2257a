// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.apache.commons.vfs2.VFS;
import org.apache.zeppelin.clustering.fixtures.TestFiles;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.notes.StorageFence;
import org.apache.zeppelin.conf.ZeppelinConfiguration;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;

/** A shared storage in a temporary folder, for tests of the tree. */
final class NoteDirectory {

  final Path root;
  final StorageFence fence;
  final RepoFiles files;

  NoteDirectory(Path root, Metadata metadata, VFSNotebookRepo storage) throws IOException {
    this.root = root;
    this.fence = new StorageFence(metadata);
    this.files = new RepoFiles(fence);
    ZeppelinConfiguration configuration = ZeppelinConfiguration.create();
    ZeppelinConfiguration.reset();
    configuration.setProperty("zeppelin.notebook.dir", root.toString());
    storage.init(configuration);
    files.addDirectory(storage, VFS.getManager().resolveFile(root.toUri()));
    files.opened(List.of(storage));
  }

  void write(String noteId, String path, String text) throws IOException {
    TestFiles.write(root.resolve(path.substring(1) + "_" + noteId + ".zpln"), text);
  }

  /** The texts of all notes, by the names of their files without the extension. */
  Map<String, String> texts() throws IOException {
    Map<String, String> texts = new TreeMap<>();
    for (Path file : TestFiles.below(root)) {
      String name = root.relativize(file).toString();
      if (name.endsWith(".zpln")) {
        texts.put("/" + name.replace(".zpln", ""), Files.readString(file));
      }
    }
    return texts;
  }
}
