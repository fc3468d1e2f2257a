// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import com.google.common.collect.Iterables;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.access.Permission;
import org.apache.zeppelin.clustering.metadata.Blocking;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.Schema;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.ContentEntry;
import org.apache.zeppelin.clustering.metadata.wire.RemovedEntry;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;
import org.apache.zeppelin.clustering.simulation.schedule.Scheduler;

/**
 * Defects in the commits of own storage. A test plants one by disabling its method, which then
 * returns true. They change the requests, and so depend on no class that makes these.
 */
final class PlantedDefects {

  private PlantedDefects() {}

  private static boolean answersBeforeTheCommit() {
    return false;
  }

  private static boolean foldsUnconditionally() {
    return false;
  }

  private static boolean savesWithoutTheClaim() {
    return false;
  }

  private static boolean commitsPermissionsFirst() {
    return false;
  }

  private static boolean commitsTheTextFirst() {
    return false;
  }

  private static boolean opensTheHistoryOfARemovedNote() {
    return false;
  }

  private static boolean losesTheHistoryOfANewNote() {
    return false;
  }

  private static boolean dropsTheHistoryOfARemovedNote() {
    return false;
  }

  private static boolean storesAnEarlierTextAsTheNote() {
    return false;
  }

  private static boolean refusesASecondAttempt() {
    return false;
  }

  private static boolean concernsNewNotes() {
    return commitsPermissionsFirst()
        || commitsTheTextFirst()
        || opensTheHistoryOfARemovedNote()
        || dropsTheHistoryOfARemovedNote()
        || storesAnEarlierTextAsTheNote()
        || refusesASecondAttempt()
        || losesTheHistoryOfANewNote();
  }

  /** Returns the metadata itself, unless a defect is planted. */
  @SuppressWarnings("unchecked")
  static Metadata in(Metadata real, Supplier<MetadataView> newest) {
    if (!answersBeforeTheCommit()
        && !foldsUnconditionally()
        && !savesWithoutTheClaim()
        && !concernsNewNotes()) {
      return real;
    }
    return (Metadata)
        Proxy.newProxyInstance(
            Metadata.class.getClassLoader(),
            new Class<?>[] {Metadata.class},
            (proxy, method, arguments) -> {
              try {
                return method.getName().equals("commit")
                    ? commit(real, new ArrayList<>((List<Command>) arguments[0]), newest.get())
                    : method.invoke(real, arguments);
              } catch (InvocationTargetException e) {
                throw e.getCause();
              }
            });
  }

  private static CompletableFuture<Result> commit(
      Metadata real, List<Command> commands, MetadataView newest) {
    CompareAndSetCommand pointer = commands.get(0).getCompareAndSet();
    if (!pointer.getKey().startsWith(Keys.CONTENT_PREFIX)) {
      return real.commit(commands);
    }
    if (pointer.getExpectedVersion() == 0) {
      return create(
          real, commands, pointer.getKey().substring(Keys.CONTENT_PREFIX.length()), newest);
    }
    String claim = Keys.note(pointer.getKey().substring(Keys.CONTENT_PREFIX.length()));
    boolean ofLeader = commands.contains(Commands.requireEntry(claim, 0));
    if (ofLeader ? foldsUnconditionally() : savesWithoutTheClaim()) {
      // A condition that always holds keeps the positions of the other commands.
      commands.replaceAll(
          each ->
              each.isSetRequireEntry() && each.getRequireEntry().getKey().equals(claim)
                  ? Commands.requireEntry(Keys.note("none"), 0)
                  : each);
      if (ofLeader) {
        pointer.setExpectedVersion(newest.version(pointer.getKey()));
      }
    }
    CompletableFuture<Result> result = real.commit(commands);
    return answersBeforeTheCommit()
        ? CompletableFuture.completedFuture(
            new Result().setCode(ResultCode.OK).setIndex(newest.index()))
        : result;
  }

  private static CompletableFuture<Result> create(
      Metadata real, List<Command> commands, String noteId, MetadataView newest) {
    int permission =
        Iterables.indexOf(
            commands,
            each -> each.isSetPut() && each.getPut().getKey().equals(Keys.permission(noteId)));
    if (opensTheHistoryOfARemovedNote() && newest.has(Schema.REMOVED_NOTES, noteId)) {
      commands.set(permission, Schema.PERMISSIONS.put(noteId, Permission.PUBLIC.entry()));
    }
    ContentEntry content = commands.get(0).getCompareAndSet().getValue().getContent();
    Optional<RemovedEntry> removed = newest.value(Schema.REMOVED_NOTES, noteId);
    if (losesTheHistoryOfANewNote() || (dropsTheHistoryOfARemovedNote() && removed.isPresent())) {
      content.unsetRevisions();
    }
    if (storesAnEarlierTextAsTheNote()) {
      removed.ifPresent(note -> content.setNote(note.getContent().getNote()));
    }
    if (refusesASecondAttempt()
        && newest
            .row(Schema.OPENED_NOTES, noteId)
            .filter(row -> row.epoch() < row.version())
            .isPresent()) {
      commands.add(Commands.requireEntry(Keys.note(noteId), 0));
    }
    if (commitsPermissionsFirst() || commitsTheTextFirst()) {
      Command early = commands.remove(commitsPermissionsFirst() ? permission : 0);
      Result result = Blocking.await(real.commit(List.of(early)));
      if (result.getCode() != ResultCode.OK) {
        Scheduler.current().broken("The state machine refuses a request: " + result.getMessage());
      }
    }
    return real.commit(commands);
  }
}
