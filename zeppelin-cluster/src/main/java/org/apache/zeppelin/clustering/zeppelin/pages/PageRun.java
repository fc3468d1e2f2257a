// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.pages;

import java.io.IOException;
import java.util.Arrays;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Consumer;
import org.apache.zeppelin.clustering.rpc.wire.ProcessRef;
import org.apache.zeppelin.clustering.zeppelin.release.ReceivedParagraphs;

/**
 * Decides how a page's run of code is executed once, although the page repeats it until it is
 * saved.
 *
 * <p>Either the note records the run before it begins, or its <em>witness</em> does: a process that
 * accepts each id once. The page names the same witness in each transmission, so no other process
 * can have a run that the note lacks.
 *
 * <p>Passes from the thread of the request to that of the run. Has no clock.
 */
public final class PageRun {

  /** A process keeps a bit for each number up to the highest one. */
  private static final long MAX_NUMBER = 10_000_000;

  private final String id;
  private final boolean repeated;
  private final String prefix;
  private final Optional<String> witness;
  private final Consumer<String> announce;
  private final Save save;
  private volatile OptionalLong credentials = OptionalLong.empty();

  /** Returns when the note records the run. */
  @FunctionalInterface
  interface Save {
    void run() throws IOException;
  }

  /**
   * @param interpreter as the code names it, with the note; equal in each transmission
   * @param announce gives the page a witness for its next runs
   */
  PageRun(String page, Mark mark, String interpreter, Consumer<String> announce, Save save) {
    this.id = ReceivedParagraphs.mark(page, mark.first);
    this.repeated = mark.mayHaveRun();
    this.prefix = TextDigest.of(interpreter) + "=";
    this.witness =
        Arrays.stream(mark.witnesses.split(",", -1))
            .filter(each -> mark.first < MAX_NUMBER && each.startsWith(prefix))
            .findFirst();
    this.announce = announce;
    this.save = save;
  }

  private String name(ProcessRef process) {
    return prefix + TextDigest.of(process.getInterpreterGroupId() + " " + process.getEpoch());
  }

  /** Whether this process may get the run before the note records it. */
  public boolean hasWitness(ProcessRef process) {
    return witness.equals(Optional.of(name(process)));
  }

  /**
   * Declares that the run does not wait for its save.
   *
   * @param credentialsIndex the log index of the user's latest credentials
   */
  public void beginsUnsaved(long credentialsIndex) {
    credentials = OptionalLong.of(credentialsIndex);
  }

  /** Whether only its id keeps this run from being executed twice. */
  boolean needsId() {
    return credentials.isPresent() || (repeated && witness.isPresent());
  }

  /** The index of {@link #beginsUnsaved}; empty if the run was saved first. */
  public OptionalLong credentialsIndex() {
    return credentials;
  }

  /**
   * Call this before the run is sent.
   *
   * @param otherId the id that any other run would get; empty if the process takes none
   * @return the id with which to send it
   * @throws IOException if it must not be sent, with a message for the user
   */
  public Optional<String> idFor(ProcessRef process, Optional<String> otherId) throws IOException {
    if (hasWitness(process)) {
      return Optional.of(id);
    }
    otherId.ifPresent(any -> announce.accept(name(process)));
    if (repeated && witness.isPresent()) {
      throw new IOException(
          "The connection broke while this paragraph was started, and its interpreter process has"
              + " ended. It may have run. Check its effects, then run it again.");
    }
    if (credentials.isPresent()) {
      save.run();
    }
    return otherId;
  }
}
