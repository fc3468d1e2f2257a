// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.simulation;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Proxy;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import org.apache.zeppelin.clustering.metadata.Commands;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.MetadataView;
import org.apache.zeppelin.clustering.metadata.state.Keys;
import org.apache.zeppelin.clustering.metadata.wire.Command;
import org.apache.zeppelin.clustering.metadata.wire.CompareAndSetCommand;
import org.apache.zeppelin.clustering.metadata.wire.Result;
import org.apache.zeppelin.clustering.metadata.wire.ResultCode;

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

  /** Returns the metadata itself, unless a defect is planted. */
  @SuppressWarnings("unchecked")
  static Metadata in(Metadata real, Supplier<MetadataView> newest) {
    if (!answersBeforeTheCommit() && !foldsUnconditionally() && !savesWithoutTheClaim()) {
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
    if (!pointer.getKey().startsWith(Keys.CONTENT_PREFIX) || pointer.getExpectedVersion() == 0) {
      return real.commit(commands);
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
}
