// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.zeppelin.notes;

import com.google.common.base.Throwables;
import com.google.common.util.concurrent.Uninterruptibles;
import java.io.IOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.zeppelin.clustering.segments.StoredText;
import org.eclipse.jgit.api.AddCommand;
import org.eclipse.jgit.api.CommitCommand;
import org.eclipse.jgit.api.Git;
import org.eclipse.jgit.api.RmCommand;
import org.eclipse.jgit.api.errors.ConcurrentRefUpdateException;
import org.eclipse.jgit.api.errors.GitAPIException;
import org.eclipse.jgit.api.errors.JGitInternalException;
import org.eclipse.jgit.diff.DiffEntry;
import org.eclipse.jgit.errors.LockFailedException;
import org.eclipse.jgit.lib.Constants;
import org.eclipse.jgit.lib.ObjectId;
import org.eclipse.jgit.lib.Repository;
import org.eclipse.jgit.revwalk.RevCommit;
import org.eclipse.jgit.revwalk.RevWalk;
import org.eclipse.jgit.treewalk.TreeWalk;
import org.eclipse.jgit.treewalk.filter.PathFilterGroup;

/** Reads and creates versions of one file in Git. The working tree does not change. */
public final class GitRevision {

  /** Git has one index, which another server can have locked. */
  private static final int ATTEMPTS = 60;

  private static final long PAUSE_MILLIS = 50;

  private GitRevision() {}

  /**
   * Reads an old version of a file from Git's object database.
   *
   * @param git an object of class {@link Git}
   * @param file path relative to the root of the working tree
   * @throws IOException when the revision does not exist or does not have the file
   */
  public static byte[] read(Object git, String file, String revision) throws IOException {
    Repository repository = ((Git) git).getRepository();
    ObjectId commit = repository.resolve(revision + "^{commit}");
    if (commit == null) {
      throw new IOException("There is no revision " + revision);
    }
    try (RevWalk commits = new RevWalk(repository);
        TreeWalk found =
            TreeWalk.forPath(repository, file, commits.parseCommit(commit).getTree())) {
      if (found == null) {
        throw new IOException("Revision " + revision + " has no " + file);
      }
      // Without a limit, JGit refuses texts of more than 50 MiB.
      return repository.open(found.getObjectId(0)).getBytes(StoredText.MAX_BYTES);
    }
  }

  /**
   * Commits a file. Other files in the index are not committed: a server that was lost before its
   * commit has left them there.
   *
   * @param git an object of class {@link Git}
   * @param file path relative to the root of the working tree
   * @return empty if the file has not changed
   * @throws IOException if Git cannot commit the file
   */
  public static Optional<RevCommit> commit(Object git, String file, String message)
      throws IOException {
    return commit((Git) git, List.of(file), List.of(), message);
  }

  /** Like the method for one file. Also commits that other files are gone. */
  static Optional<RevCommit> commit(
      Git git, List<String> added, List<String> removed, String message) throws IOException {
    for (int attempt = 1; ; attempt++) {
      try {
        return tryToCommit(git, added, removed, message);
      } catch (GitAPIException | JGitInternalException e) {
        boolean collision =
            Throwables.getCausalChain(e).stream()
                .anyMatch(
                    cause ->
                        cause instanceof LockFailedException
                            || cause instanceof ConcurrentRefUpdateException);
        if (!collision || attempt == ATTEMPTS) {
          throw new IOException("The note was not committed: " + e.getMessage(), e);
        }
        Uninterruptibles.sleepUninterruptibly(PAUSE_MILLIS, TimeUnit.MILLISECONDS);
      }
    }
  }

  private static synchronized Optional<RevCommit> tryToCommit(
      Git git, List<String> added, List<String> removed, String message)
      throws GitAPIException, IOException {
    if (!added.isEmpty()) {
      AddCommand add = git.add();
      added.forEach(add::addFilepattern);
      add.call();
    }
    if (!removed.isEmpty()) {
      RmCommand remove = git.rm().setCached(true);
      removed.forEach(remove::addFilepattern);
      remove.call();
    }
    Set<String> changed = new TreeSet<>(added);
    if (git.getRepository().resolve(Constants.HEAD) != null) {
      changed.addAll(removed);
      // Not compared with the working tree: JGit trusts the size and time of a file, and compares
      // times in seconds if one of them is a whole second.
      Set<String> staged = new HashSet<>();
      if (!changed.isEmpty()) {
        for (DiffEntry entry :
            git.diff()
                .setCached(true)
                .setPathFilter(PathFilterGroup.createFromStrings(changed))
                .setShowNameAndStatusOnly(true)
                .call()) {
          staged.add(entry.getOldPath());
          staged.add(entry.getNewPath());
        }
      }
      changed.retainAll(staged);
    }
    if (changed.isEmpty()) {
      return Optional.empty();
    }
    CommitCommand commit = git.commit().setMessage(message);
    changed.forEach(commit::setOnly);
    return Optional.of(commit.call());
  }
}
