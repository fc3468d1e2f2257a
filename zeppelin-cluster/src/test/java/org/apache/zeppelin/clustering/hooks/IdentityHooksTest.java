// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import static org.junit.Assert.assertEquals;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;

import java.lang.reflect.Field;
import java.util.List;
import org.apache.zeppelin.notebook.Note;
import org.apache.zeppelin.notebook.repo.NotebookRepoSync;
import org.apache.zeppelin.notebook.repo.VFSNotebookRepo;
import org.apache.zeppelin.user.AuthenticationInfo;
import org.junit.Rule;
import org.junit.Test;
import org.objenesis.ObjenesisStd;

/** Storages such as S3 return a note with the id in its text. */
public class IdentityHooksTest {

  @Rule public final TestHooks hooks = new TestHooks();

  /** A storage with a file that was copied by hand. */
  private static final class Copied extends VFSNotebookRepo {
    @Override
    public Note get(String noteId, String notePath, AuthenticationInfo subject) {
      Note note = new Note();
      note.setId("original");
      return note;
    }
  }

  @Test
  public void aNoteOfAnyStorageHasTheIdUnderWhichItIsStored() throws Exception {
    Class<?> type = NotebookRepoSync.class;
    NotebookRepoSync storages = new ObjenesisStd().newInstance(NotebookRepoSync.class);
    Field repos = type.getDeclaredField("repos");
    repos.setAccessible(true);
    repos.set(storages, List.of(new Copied()));
    hooks.weave(type);
    Cluster cluster = mock(Cluster.class, RETURNS_DEEP_STUBS);
    hooks.call(cluster);
    Note note = storages.get("copy", "/copy", AuthenticationInfo.ANONYMOUS);
    assertEquals("copy", note.getId());
    hooks.after();
    assertEquals("original", storages.get("copy", "/copy", AuthenticationInfo.ANONYMOUS).getId());
  }
}
