// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.interpreters;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import org.apache.thrift.server.TServer;
import org.apache.thrift.server.TThreadPoolServer;
import org.apache.thrift.transport.TServerSocket;
import org.apache.zeppelin.clustering.fixtures.Sample;
import org.apache.zeppelin.clustering.interpreters.ProcessDirectory;
import org.apache.zeppelin.clustering.metadata.Await;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessState;
import org.apache.zeppelin.clustering.ports.FreePorts;
import org.apache.zeppelin.interpreter.thrift.InterpreterRPCException;
import org.apache.zeppelin.interpreter.thrift.RemoteInterpreterService;
import org.apache.zeppelin.resource.ResourceId;
import org.junit.After;
import org.junit.Before;
import org.junit.Test;

/**
 * Process {@code sh} shares a value. Process {@code hung} accepts connections but never answers,
 * and {@code gone} refuses connections.
 */
public class SharedValuesTest {

  private static final String HOST = "127.0.0.1";
  private static final long TIMEOUT_MILLIS = 1_000;

  private final RemoteInterpreterService.Iface sh = mock(RemoteInterpreterService.Iface.class);
  private final ProcessDirectory directory = mock(ProcessDirectory.class);
  private final SharedValues values = new SharedValues(directory, Optional.empty(), TIMEOUT_MILLIS);
  private final SharedValues impatient = new SharedValues(directory, Optional.empty(), 200);
  private TServer server;
  private Thread serving;
  private ServerSocket hung;

  @Before
  public void start() throws Exception {
    int port = FreePorts.one();
    server =
        new TThreadPoolServer(
            new TThreadPoolServer.Args(new TServerSocket(port))
                .processor(new RemoteInterpreterService.Processor<>(sh)));
    serving = new Thread(server::serve, "process");
    serving.start();
    Await.until("the process accepts connections", server::isServing);
    hung = new ServerSocket(0, 10, InetAddress.getByName(HOST));
    List<ProcessEntry> processes =
        List.of(
            process("gone", FreePorts.one()),
            process("hung", hung.getLocalPort()),
            process("sh", port));
    when(directory.running()).thenReturn(processes);
    for (ProcessEntry process : processes) {
      when(directory.running(process.getInterpreterGroupId())).thenReturn(Optional.of(process));
    }
    when(sh.resourcePoolGetAll()).thenReturn(List.of("colour"));
  }

  private static ProcessEntry process(String group, int port) {
    return Sample.process(group, "user", ProcessState.RUNNING, "host:1")
        .setHost(HOST)
        .setPort(port);
  }

  @After
  public void stop() throws Exception {
    values.close();
    impatient.close();
    hung.close();
    server.stop();
    serving.join();
  }

  @Test
  public void processesThatDoNotAnswerAreLeftOut() {
    List<String> judged = new ArrayList<>();
    assertEquals(List.of("colour"), values.all("md", judged::add));
    assertEquals(List.of("sh"), judged);
    assertEquals("values the caller may not read", List.of(), values.all("md", group -> false));
    assertEquals("values of the caller itself", List.of(), values.all("sh", group -> true));
  }

  @Test
  public void valueIsReturnedAsItsProcessSendsIt() throws Exception {
    when(sh.resourceGet("note", null, "colour")).thenReturn(ByteBuffer.wrap(new byte[] {1, 2}));
    ResourceId id =
        ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"noteId\":\"note\",\"name\":\"colour\"}");
    assertEquals(ByteBuffer.wrap(new byte[] {1, 2}), values.get(id));
    assertEquals(0, values.get(ResourceId.fromJson("{\"resourcePoolId\":\"ended\"}")).remaining());
  }

  @Test
  public void aProcessThatHangsIsReportedToTheUser() {
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"hung\",\"name\":\"colour\"}");
    InterpreterRPCException hangs =
        assertThrows(InterpreterRPCException.class, () -> impatient.get(id));
    assertTrue(hangs.getErrorMessage(), hangs.getErrorMessage().contains("does not answer"));
  }

  /** A large value takes long to serialize. */
  @Test
  public void aSlowValueIsAwaitedWhileItsProcessAnswersOtherCalls() throws Exception {
    CountDownLatch probes = new CountDownLatch(4);
    when(sh.resourcePoolGetAll())
        .thenAnswer(
            call -> {
              probes.countDown();
              return List.of();
            });
    when(sh.resourceGet(any(), any(), any()))
        .thenAnswer(
            call -> {
              probes.await();
              return ByteBuffer.wrap(new byte[] {1});
            });
    ResourceId id = ResourceId.fromJson("{\"resourcePoolId\":\"sh\",\"name\":\"colour\"}");
    assertEquals(1, impatient.get(id).remaining());
  }
}
