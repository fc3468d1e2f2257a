// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin;

import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.RETURNS_DEEP_STUBS;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.never;
import static org.mockito.Mockito.times;
import static org.mockito.Mockito.verify;
import static org.mockito.Mockito.when;

import java.util.List;
import org.apache.zeppelin.clustering.access.Permissions;
import org.apache.zeppelin.clustering.notes.ClusterTree;
import org.apache.zeppelin.clustering.zeppelin.release.ZeppelinRelease;
import org.junit.Test;
import org.mockito.ArgumentCaptor;

public class AccessGatewayTest {

  private final ClusterMember member = mock(ClusterMember.class, RETURNS_DEEP_STUBS);
  private final ClusterTree tree = mock(ClusterTree.class);
  private final Permissions permissions = mock(Permissions.class);
  private final AccessGateway gateway =
      new AccessGateway(mock(ZeppelinRelease.class), () -> member, () -> false);

  /** A server that still lists the notes would make them public. */
  @Test
  public void thePermissionsOfRemovedNotesAreDeletedWhenTheRemovalIsPublished() {
    when(member.tree().shared()).thenReturn(tree);
    when(member.access().permissions()).thenReturn(permissions);
    gateway.folderRemoved(List.of("a", "b"));
    gateway.permissionsOfRemoved("c");
    verify(permissions, never()).gone(any());

    ArgumentCaptor<Runnable> actions = ArgumentCaptor.forClass(Runnable.class);
    verify(tree, times(2)).whenPublished(actions.capture());
    actions.getAllValues().forEach(Runnable::run);
    verify(permissions).gone(List.of("a", "b"));
    verify(permissions).gone(List.of("c"));
  }
}
