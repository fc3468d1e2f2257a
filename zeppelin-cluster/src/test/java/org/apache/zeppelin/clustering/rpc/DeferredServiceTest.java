// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.rpc;

import static org.junit.Assert.assertArrayEquals;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertSame;
import static org.junit.Assert.assertThrows;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.lang.reflect.Array;
import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.rpc.wire.ClusterManagerService;
import org.apache.zeppelin.clustering.rpc.wire.ClusterService;
import org.apache.zeppelin.clustering.rpc.wire.RefusedException;
import org.apache.zeppelin.clustering.rpc.wire.UnavailableException;
import org.junit.Test;
import org.mockito.Answers;

/** Tests that each call of the service port reaches its handler. */
public class DeferredServiceTest {

  private final DeferredService service = new DeferredService("a:1");
  private final ClusterService.Iface calls = service.calls();
  private final List<Method> handled = new ArrayList<>();

  private <T> T handler(Class<T> type) {
    return mock(
        type,
        call -> {
          handled.add(call.getMethod());
          return Answers.RETURNS_DEFAULTS.answer(call);
        });
  }

  @Test
  public void eachCallOfTheServiceReachesAHandlerWithItsSignature() throws Exception {
    service.serve(
        handler(ClusterManagerService.Iface.class),
        handler(NoteCalls.class),
        handler(CronCalls.class),
        handler(JobCalls.class),
        handler(SearchCalls.class));
    service.serve(handler(SegmentCalls.class));
    service.serve(handler(AdminCalls.class));
    service.serve(handler(IdleCalls.class));

    for (Method call : ClusterService.Iface.class.getMethods()) {
      handled.clear();
      call.invoke(
          calls,
          Stream.of(call.getParameterTypes())
              .map(type -> Array.get(Array.newInstance(type, 1), 0))
              .toArray());

      assertEquals(call.getName(), 1, handled.size());
      assertEquals(call.getName(), handled.get(0).getName());
      assertEquals(call.getGenericReturnType(), handled.get(0).getGenericReturnType());
      assertArrayEquals(call.getGenericParameterTypes(), handled.get(0).getGenericParameterTypes());
    }
  }

  @Test
  public void aCallWithoutAHandlerGetsTheReason() {
    assertEquals(
        "server a:1 is still starting",
        assertThrows(UnavailableException.class, calls::noteJobs).getMessage());
  }

  @Test
  public void theCallerGetsTheExceptionOfTheHandler() throws Exception {
    AdminCalls admin = mock(AdminCalls.class);
    RefusedException refusal = new RefusedException("no log");
    when(admin.readLog("md", 0)).thenThrow(refusal);
    service.serve(admin);

    assertSame(refusal, assertThrows(RefusedException.class, () -> calls.readLog("md", 0)));
  }
}
