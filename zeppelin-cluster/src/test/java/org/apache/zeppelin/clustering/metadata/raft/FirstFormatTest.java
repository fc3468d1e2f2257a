// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.metadata.raft;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import java.lang.invoke.MethodType;
import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.Stream;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Format;
import org.apache.zeppelin.clustering.metadata.InMemoryMetadata;
import org.apache.zeppelin.clustering.metadata.Membership;
import org.apache.zeppelin.clustering.metadata.MetadataException;
import org.apache.zeppelin.clustering.metadata.state.Codec;
import org.apache.zeppelin.clustering.metadata.state.CommandCheck;
import org.apache.zeppelin.clustering.metadata.state.FirstFormat;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.state.MetadataState;
import org.apache.zeppelin.clustering.metadata.state.RequestGroup;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.EntryValue;
import org.apache.zeppelin.clustering.metadata.wire.LogRecord;
import org.apache.zeppelin.clustering.metadata.wire.LoginEntry;
import org.apache.zeppelin.clustering.metadata.wire.PutCommand;
import org.apache.zeppelin.clustering.metadata.wire.Request;
import org.apache.zeppelin.clustering.metadata.wire.RequestId;
import org.apache.zeppelin.clustering.metadata.wire.Requests;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.shaded.thrift.TBase;
import org.apache.zeppelin.clustering.shaded.thrift.TFieldIdEnum;
import org.junit.Test;

/**
 * Writes every kind of key with every field of its value, and compares what reaches the log with
 * the schema of the first release.
 */
public class FirstFormatTest {

  private static final Set<String> PREFIXES =
      Set.of(
          "server/ process/ note/ lock/ permission/ credential/ login/ ticket/ firing/ setting/ repository/"
              .split(" "));

  /** The structs of the first release, each with its highest field number. */
  private static final List<String> SCHEMA =
      List.of(
          ("ServerEntry 11 ProcessEntry 16 NoteEntry 2 LockEntry 2 PermissionEntry 4"
                  + " CredentialEntry 2 LoginPrincipal 2 LoginEntry 6 TicketEntry 3 FiringEntry 6"
                  + " SettingEntry 1 RepositoryEntry 1 EntryValue 11 PutCommand 3 DeleteCommand 1"
                  + " CompareAndSetCommand 4 Command 7")
              .split(" "));

  private final AppliedState applied = new AppliedState(Runnable::run);
  private final ProposalAdmission admission =
      new ProposalAdmission(Format.UNDERSTOOD, () -> Membership.of(List.of("a:1"), List.of()));
  private final List<Command> sent = new ArrayList<>();

  private static Request request(long sequence, Command... commands) {
    return new Request(new RequestId("test", sequence, 0), List.of(commands));
  }

  /** Applies a command as a replica does, without the check of the leader. */
  private void apply(Command command) {
    long index = applied.state().index() + 1;
    LogRecord record = RequestGroup.record(List.of(request(index, command)), 0);
    applied.publish(applied.state().apply(record, 1, index).state(), List.of());
  }

  private List<Request> admitted(Request... requests) {
    byte[] bytes = Codec.encode(new Requests(List.of(requests)).setFormat(Format.UNDERSTOOD));
    return admission.admitted(bytes, applied.state());
  }

  private CompletableFuture<Result> send(
      Command command, MetadataState committed, long waitMillis) {
    return new FormatGate(applied, () -> CompletableFuture.completedFuture(committed), waitMillis)
        .commit(
            List.of(command),
            commands -> {
              sent.addAll(commands);
              return CompletableFuture.completedFuture(new Result());
            });
  }

  private static TFieldIdEnum[] fields(Class<?> struct) throws Exception {
    return (TFieldIdEnum[]) Class.forName(struct.getName() + "$_Fields").getEnumConstants();
  }

  private static Type type(Class<?> struct, TFieldIdEnum field) {
    return Arrays.stream(struct.getMethods())
        .filter(method -> method.getName().matches("(?i)(get|is)" + field.getFieldName()))
        .map(Method::getGenericReturnType)
        .findFirst()
        .orElseThrow();
  }

  private static Object plain(Class<?> kind) {
    if (kind == byte[].class || kind == ByteBuffer.class) {
      return ByteBuffer.allocate(1);
    }
    Class<?> boxed = MethodType.methodType(kind).wrap().returnType();
    return Stream.of("x", 1, 1L, 1.0, true).filter(boxed::isInstance).findFirst().orElseThrow();
  }

  /** Returns a value of the type in which all fields are set. */
  private static Object full(Type type) throws Exception {
    if (type instanceof ParameterizedType) {
      Type raw = ((ParameterizedType) type).getRawType();
      Type[] parts = ((ParameterizedType) type).getActualTypeArguments();
      if (raw == Map.class) {
        return Map.of(full(parts[0]), full(parts[1]));
      }
      return raw == Set.class ? Set.of(full(parts[0])) : List.of(full(parts[0]));
    }
    Class<?> kind = (Class<?>) type;
    if (!TBase.class.isAssignableFrom(kind)) {
      return kind.isEnum() ? kind.getEnumConstants()[0] : plain(kind);
    }
    Object struct = kind.getConstructor().newInstance();
    for (TFieldIdEnum field : fields(kind)) {
      kind.getMethod("setFieldValue", TFieldIdEnum.class, Object.class)
          .invoke(struct, field, full(type(kind, field)));
    }
    return struct;
  }

  private static Command put(String key) throws Exception {
    for (EntryValue._Fields kind : EntryValue._Fields.values()) {
      EntryValue value = new EntryValue(kind, full(type(EntryValue.class, kind)));
      Command put = Command.put(new PutCommand(key, value));
      if (CommandCheck.faultOf(List.of(put)).isEmpty()) {
        return put;
      }
    }
    throw new AssertionError("no value for key " + key);
  }

  private static List<Command> writes(String key) throws Exception {
    EntryValue value = put(key).getPut().getValue();
    return List.of(
        put(key),
        EntryCommands.remove(key),
        Command.compareAndSet(new CompareAndSetCommand(key, 0)),
        EntryCommands.set(key, 0, value));
  }

  private static Set<String> allPrefixes() throws Exception {
    Set<String> prefixes = new TreeSet<>();
    for (Field field : Keys.class.getFields()) {
      if (field.getName().endsWith("_PREFIX")) {
        prefixes.add((String) field.get(null));
      }
    }
    assertTrue(prefixes.containsAll(PREFIXES));
    return prefixes;
  }

  private static void assertKnown(Object value) throws Exception {
    if (value instanceof List) {
      for (Object element : (List<?>) value) {
        assertKnown(element);
      }
    } else if (value instanceof TBase) {
      Class<?> kind = value.getClass();
      int position = SCHEMA.indexOf(kind.getSimpleName());
      assertTrue(kind.getSimpleName(), position >= 0);
      for (TFieldIdEnum field : fields(kind)) {
        if ((Boolean) kind.getMethod("isSet", TFieldIdEnum.class).invoke(value, field)) {
          int highest = Integer.parseInt(SCHEMA.get(position + 1));
          assertTrue(kind.getSimpleName() + "." + field, field.getThriftFieldId() <= highest);
          assertKnown(kind.getMethod("getFieldValue", TFieldIdEnum.class).invoke(value, field));
        }
      }
    }
  }

  @Test
  public void theLeaderAdmitsOnlyWhatTheFirstReleaseAppliesAlike() throws Exception {
    for (String prefix : allPrefixes()) {
      for (Command write : writes(prefix + "k")) {
        List<Command> logged;
        try {
          logged = admitted(request(1, write)).get(0).getCommands();
        } catch (MetadataException e) {
          logged = List.of();
        }
        assertEquals(write.toString(), PREFIXES.contains(prefix) ? 1 : 0, logged.size());
        assertKnown(logged);
      }
    }
  }

  @Test
  public void recordsOfProcessesAreSentAsLocksUntilTheirFormat() throws Exception {
    Command mark = put(Keys.WARM_PREFIX + "k");
    for (int format = 1; format <= Format.UNDERSTOOD; format++) {
      apply(Commands.raise(format, "test"));
      sent.clear();
      send(mark, applied.state(), 0).join();
      assertEquals(format < Format.RECORDS, sent.get(0).getPut().getValue().isSetLock());
      assertEquals(sent, admitted(request(1, sent.get(0))).get(0).getCommands());
      if (format < Format.RECORDS) {
        assertThrows(MetadataException.class, () -> admitted(request(1, mark)));
      }
    }
  }

  @Test
  public void theCallerGetsAConflictWithItsType() throws Exception {
    InMemoryMetadata leader = new InMemoryMetadata(Format.TREE);
    FormatGate gate = new FormatGate(applied, CompletableFuture::new, 0);
    String key = Keys.WARM_PREFIX + "k";
    gate.commit(List.of(put(key)), leader::commit).join();
    Result conflict = gate.commit(List.of(EntryCommands.requireAbsent(key)), leader::commit).join();
    assertEquals(put(key).getPut().getValue(), conflict.getCurrent().getValue());
  }

  @Test
  public void aServerSendsWhatTheLeaderWouldAdmit() throws Exception {
    for (String prefix : PREFIXES) {
      for (Command write : writes(prefix + "k")) {
        sent.clear();
        send(write, applied.state(), 0).join();
        assertEquals(admitted(request(1, write)).get(0).getCommands(), sent);
      }
    }
    sent.clear();
    send(EntryCommands.remove("conf/k"), applied.state(), 0).join();
    for (String key : List.of("conf/k", "client/k", "helium/k")) {
      CompletableFuture<Result> refused = send(put(key), applied.state(), 0);
      String message = assertThrows(CompletionException.class, refused::join).getMessage();
      assertTrue(message, message.contains("Upgrade zeppelin-cluster on all servers"));
    }
    assertEquals(List.of(), sent);
  }

  @Test
  public void aWriteInANewClusterWaitsForTheFormat() throws Exception {
    CompletableFuture<Result> write = send(put("conf/k"), applied.state(), 60_000);
    apply(put("note/k"));
    assertFalse(write.isDone());
    apply(Commands.raise(2, "0.1.0"));
    write.join();
    assertEquals(List.of(put("conf/k")), sent);
    assertEquals(
        put("process/k"), admitted(request(1, put("process/k"))).get(0).getCommands().get(0));
  }

  @Test
  public void aServerThatIsBehindLeavesNothingOut() throws Exception {
    LogRecord raise = RequestGroup.record(List.of(request(1, Commands.raise(2, "0.1.0"))), 0);
    send(put("process/k"), applied.state().apply(raise, 1, 1).state(), 0).join();
    assertEquals(List.of(put("process/k")), sent);
  }

  @Test
  public void laterKeysInAnExistingLogAreAppliedAndStayUsable() throws Exception {
    for (String key : List.of("conf/k", "client/k", "helium/k")) {
      apply(put(key));
      assertEquals(put(key).getPut().getValue(), applied.state().get(key).orElseThrow().getValue());
      for (Command write : writes(key)) {
        assertEquals(List.of(write), admitted(request(1, write)).get(0).getCommands());
      }
    }
  }

  /** Each replica would stop at such an entry. */
  @Test
  public void aRequestThatLosesAllItsCommandsSharesNoEntry() throws Exception {
    Request other = request(2, put("note/k"));
    assertThrows(
        IllegalArgumentException.class,
        () -> admitted(request(1, EntryCommands.remove("conf/k")), other));
  }

  @Test
  public void aLoginKeepsAllItsFields() throws Exception {
    apply(admitted(request(1, put("login/k"))).get(0).getCommands().get(0));
    assertEquals(
        full(LoginEntry.class),
        FirstFormat.restored(applied.state().get("login/k").orElseThrow()).getValue().getLogin());
  }
}
