// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.storage;

import static org.junit.Assert.assertEquals;
import static org.mockito.ArgumentMatchers.any;
import static org.mockito.Mockito.mock;
import static org.mockito.Mockito.when;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import org.apache.zeppelin.clustering.metadata.EntryCommands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.junit.Before;
import org.junit.Test;

/** Extra commands are committed with their save, or not at all. */
public class ExtraCommandsTest {

  private static final Command SAVE = EntryCommands.remove(Keys.content("n"));
  private static final Command EXTRA = EntryCommands.remove(Keys.note("n"));

  private final ExtraCommands extra = new ExtraCommands();
  private final Metadata metadata = mock(Metadata.class);
  private final List<List<Command>> requests = new ArrayList<>();
  private ResultCode withExtra = ResultCode.OK;

  @Before
  public void record() {
    when(metadata.commit(any()))
        .then(
            call -> {
              List<Command> request = call.getArgument(0);
              requests.add(request);
              ResultCode code = request.contains(EXTRA) ? withExtra : ResultCode.OK;
              return CompletableFuture.completedFuture(new Result(code, requests.size()));
            });
  }

  private void save(String noteId) {
    assertEquals(ResultCode.OK, extra.commit(metadata, noteId, List.of(SAVE)).getCode());
  }

  @Test
  public void theyAreCommittedOnceAndWithTheirNote() throws IOException {
    OptionalLong index =
        extra.commitWith("n", List.of(EXTRA), () -> List.of("other", "n", "n").forEach(this::save));
    assertEquals(OptionalLong.of(2), index);
    assertEquals(List.of(List.of(SAVE), List.of(SAVE, EXTRA), List.of(SAVE)), requests);
  }

  @Test
  public void theirConflictDoesNotFailTheSave() throws IOException {
    withExtra = ResultCode.CONFLICT;
    assertEquals(OptionalLong.empty(), extra.commitWith("n", List.of(EXTRA), () -> save("n")));
    assertEquals(List.of(List.of(SAVE, EXTRA), List.of(SAVE)), requests);
  }

  @Test
  public void aLaterSaveDoesNotCommitThem() throws IOException {
    assertEquals(OptionalLong.empty(), extra.commitWith("n", List.of(EXTRA), () -> {}));
    save("n");
    assertEquals(List.of(List.of(SAVE)), requests);
  }
}
