// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.apache.zeppelin.clustering.metadata.raft.TestCluster.peer;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertTrue;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.security.TestAuthority;
import org.junit.Before;
import org.junit.Rule;
import org.junit.Test;
import org.junit.rules.TemporaryFolder;

public class CertificateAdmissionTest {

  @Rule public final TemporaryFolder folder = new TemporaryFolder();

  private final CurrentMembers membership = mock(CurrentMembers.class);
  private final CertificateAdmission admission = new CertificateAdmission(membership);
  private TestAuthority authority;

  @Before
  public void two() throws Exception {
    authority = new TestAuthority(folder.newFolder().toPath());
    when(membership.belongs()).thenReturn(true);
    when(membership.index()).thenReturn(10L);
    when(membership.members()).thenReturn(members("a", "b"));
  }

  private static Membership members(String... hosts) {
    List<String> servers = new ArrayList<>();
    for (String host : hosts) {
      servers.add(host + ":6000");
    }
    return Membership.of(servers, List.of());
  }

  private X509Certificate of(String host) throws Exception {
    return authority.certify(host, host);
  }

  private void told(long committed, String... hosts) {
    admission.received(peer("a:6000", members(hosts), PeerStatus.NOT_LEADING, committed, true));
  }

  @Test
  public void onlyMembersAreAdmitted() throws Exception {
    assertTrue(admission.admits(of("a")));
    assertFalse(admission.admits(of("c")));
  }

  @Test
  public void membersInANewerStatusAreAdmitted() throws Exception {
    told(11, "a", "c");
    assertTrue(admission.admits(of("c")));
    assertTrue("a member in the log of this server", admission.admits(of("b")));
  }

  @Test
  public void aStatusOlderThanTheLogIsIgnored() throws Exception {
    told(10, "a", "b", "removed");
    assertFalse(admission.admits(of("removed")));
  }

  @Test
  public void ofTwoStatusesWithTheSameCommitIndexTheLaterCounts() throws Exception {
    told(11, "a", "b", "removed");
    assertTrue(admission.admits(of("removed")));
    told(11, "a", "b");
    assertFalse(admission.admits(of("removed")));
    told(9, "a", "b", "removed");
    assertFalse(admission.admits(of("removed")));
  }

  @Test
  public void aServerThatWaitsToBeAddedAdmitsAllCertificates() throws Exception {
    when(membership.belongs()).thenReturn(false);
    assertTrue(admission.admits(of("leader")));
  }
}
