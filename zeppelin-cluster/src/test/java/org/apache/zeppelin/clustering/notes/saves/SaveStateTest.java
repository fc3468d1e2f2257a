// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.notes.saves;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNull;
import static org.junit.Assert.assertTrue;

import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashSet;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.junit.Test;

/** Random orders of events, judged by what the writes have put on a disk. */
public class SaveStateTest {
  private static final int SEEDS = 2_000;
  private static final int STEPS = 200;
  private static final int MINUTE_TICKS = 240;

  @Test
  public void everybodyIsToldOnceAndTrulyAndEachChangeIsSavedInTheEnd() {
    for (int seed = 0; seed < SEEDS; seed++) {
      try {
        new Owner(new Random(seed)).play();
      } catch (AssertionError e) {
        throw new AssertionError("seed " + seed + ": " + e.getMessage(), e);
      }
    }
  }

  /** A save of an edit in one of two objects. */
  private static final class Call {
    private final int edit;
    private final Boolean source;
    private final boolean background;

    private Call(int edit, Boolean source, boolean background) {
      this.edit = edit;
      this.source = source;
      this.background = background;
    }
  }

  /** The memory and the disk hold the number of the last edit. */
  private static final class Owner implements SaveState.Effects<Call> {
    private final Random random;
    private final Set<Object> waiting = new HashSet<>();
    private final Deque<Runnable> threads = new ArrayDeque<>();
    private SaveState<Call> state = new SaveState<>();
    private int memory;
    private int disk;
    private int lost;
    private int written;
    private Call writer;
    private Call lastWriter;
    private boolean warned;

    private Owner(Random random) {
      this.random = random;
    }

    private void play() {
      for (int i = 0; i < STEPS; i++) {
        step();
        assertTrue(
            "an edit is forgotten",
            state.isUnsaved() || memory == Math.max(disk, lost) || writer != null);
        if (state.isAtRest()) {
          state = new SaveState<>();
        }
      }
      for (int i = 0; i < 2 * MINUTE_TICKS; i++) {
        state.timePassed(this);
        runThread();
        endWrite(true);
      }
      assertEquals(Set.of(), waiting);
      assertEquals(memory, Math.max(disk, lost));
      assertTrue(state.isAtRest());
    }

    private void step() {
      int event = random.nextInt(20);
      if (event < 3) {
        type(++memory);
      } else if (event < 6) {
        ask(new Call(++memory, random.nextInt(5) > 0, false));
      } else if (event < 11) {
        endWrite(random.nextBoolean());
      } else if (event < 15) {
        state.timePassed(this);
      } else if (event < 18) {
        runThread();
      } else if (event < 19) {
        state.hurried(this);
      } else {
        lost = memory;
        warned = false;
        state.ownershipLost(state.changes(), this);
      }
    }

    private void type(int edit) {
      state.changedBy(sentence -> assertTrue("a warning for a saved edit", disk < edit));
      Consumer<Boolean> receipt =
          saved -> assertTrue("a false receipt", (saved ? disk : lost) >= edit);
      waiting.add(receipt);
      state.hold(receipt, this);
    }

    private void ask(Call call) {
      waiting.add(call);
      state.saveAsked(call, call.source, this);
    }

    private void runThread() {
      Optional.ofNullable(threads.poll()).ifPresent(Runnable::run);
    }

    private void endWrite(boolean durable) {
      if (writer == null) {
        return;
      }
      lastWriter = writer;
      writer = null;
      if (durable) {
        disk = written;
        warned = false;
        state.committed(this);
        answer(lastWriter, Optional.empty());
      } else {
        IOException failure = new IOException("the disk is full");
        state.failed(failure, this);
        answer(lastWriter, Optional.of(failure));
      }
    }

    @Override
    public void write(Call call) {
      assertNull("two writes at a time", writer);
      writer = call;
      written = memory;
    }

    @Override
    public void answer(Call call, Optional<Throwable> failure) {
      assertTrue("answered twice", waiting.remove(call));
      assertTrue("answered before the commit", failure.isPresent() || disk >= call.edit);
      assertEquals("another object was written", call.source, lastWriter.source);
      if (call.background) {
        threads.add(() -> state.backgroundEnded(failure, this));
      }
    }

    @Override
    public void release(Consumer<Boolean> message, boolean saved) {
      assertTrue("released twice", waiting.remove(message));
      message.accept(saved);
    }

    @Override
    public void warn(Consumer<String> author, Throwable failure) {
      assertFalse("warned twice", warned);
      warned = true;
      author.accept(failure.getMessage());
    }

    @Override
    public void saveInBackground() {
      threads.add(() -> ask(new Call(memory, true, true)));
    }
  }
}
