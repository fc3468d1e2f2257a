// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.AddressCheck.Finding;
import org.apache.zeppelin.clustering.interpreters.life.ProcessLife;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.Row;
import org.apache.zeppelin.clustering.metadata.records.Application;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.Probe;
import org.apache.zeppelin.clustering.words.Repeats;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Chooses the kind of {@link Handle} for a registered process. Thread-safe. */
final class Handles {

  private static final Logger LOGGER = LoggerFactory.getLogger(Handles.class);

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Applications applications;
  private final AddressCheck check;
  private final Repeats refusals = new Repeats(System::nanoTime);

  Handles(
      Metadata metadata, LocalInterpreters local, Applications applications, AddressCheck check) {
    this.metadata = metadata;
    this.local = local;
    this.applications = applications;
    this.check = check;
  }

  /** In Spark's client mode, the process has a pid. Its application is an orphan after its end. */
  Handle of(Row<ProcessEntry> entry) {
    ProcessEntry process = entry.value();
    return process.getPid() == 0 && ApplicationRecords.isRecorded(metadata.local(), entry)
        ? new InApplication(entry)
        : new OnMachine(entry);
  }

  /** Only a server on its machine can check and kill the pid; the others have the address. */
  private final class OnMachine implements Handle {
    private final Row<ProcessEntry> entry;
    private final ProcessEntry process;

    OnMachine(Row<ProcessEntry> entry) {
      this.entry = entry;
      this.process = entry.value();
    }

    @Override
    public Probe.Outcome probe() {
      return local.probe(process);
    }

    @Override
    public Optional<String> whyEnded() {
      return Optional.empty();
    }

    @Override
    public boolean acquire(boolean lost) throws IOException {
      switch (lost ? check.of(entry) : Finding.OURS) {
        case OURS:
          applications.acquire(entry);
          return true;
        case OTHER_LAUNCH:
          throw new ForeignProcessException(
              "the process on "
                  + ProcessLife.machineOf(process)
                  + " has ended, and another one has its port");
        case OTHER_LINEAGE:
          applications.release(entry);
          throw new ForeignProcessException(
              "another cluster uses the process. The disks of one cluster are a copy of the other's;"
                  + " \"zeppelin-cluster recover\" gives the copy an identity of its own");
        case ANONYMOUS:
          throw new ForeignProcessException(
              "all servers have started again, and the process cannot tell whether another cluster uses it. It keeps running"
                  + ApplicationRecords.of(metadata.local(), entry)
                      .map(it -> " until somebody runs \"" + it.killCommand() + "\"")
                      .orElse(""));
        case UNPROVEN:
        default:
          refusals
              .admit(entry.id())
              .ifPresent(
                  more ->
                      LOGGER.warn(
                          "Process not taken over group={}: it cannot confirm that it belongs to server {}. If this"
                              + " cluster runs on a copy of another one's disks, restart the interpreter. Otherwise"
                              + " let {} resolve the server's name, and reach its event port{}",
                          process.getInterpreterGroupId(),
                          metadata.serverId(),
                          process.getHost(),
                          more));
          return false;
      }
    }

    @Override
    public void end() throws IOException {
      if (probe() != Probe.Outcome.ANSWERS) {
        // Nothing goes to an address that was not asked. A pid of this machine can still hang.
        if (check.hasItsPid(process)) {
          local.retire(process);
        }
        return;
      }
      Finding finding = find();
      if (finding == Finding.OURS) {
        local.retire(process);
        return;
      }
      if (finding == Finding.OTHER_LINEAGE) {
        applications.release(entry);
      } else if (finding == Finding.OTHER_LAUNCH) {
        return;
      }
      LOGGER.warn(
          "Process left running, it is not proven to be this cluster's group={} address={}:{}"
              + " finding={}",
          process.getInterpreterGroupId(),
          process.getHost(),
          process.getPort(),
          finding);
    }

    private Finding find() throws IOException {
      try {
        return check.of(entry);
      } catch (IOException e) {
        if (probe() == Probe.Outcome.REFUSED) {
          return Finding.OTHER_LAUNCH;
        }
        throw e;
      }
    }
  }

  /** An application on YARN, or a pod. Without a client, only its address is left. */
  private final class InApplication implements Handle {
    private final Row<ProcessEntry> entry;
    private final Handle address;

    InApplication(Row<ProcessEntry> entry) {
      this.entry = entry;
      this.address = new OnMachine(entry);
    }

    @Override
    public Probe.Outcome probe() {
      return address.probe();
    }

    @Override
    public Optional<String> whyEnded() {
      return ApplicationRecords.of(metadata.local(), entry)
          .flatMap(applications::ended)
          .map(Application::describe);
    }

    @Override
    public boolean acquire(boolean lost) throws IOException {
      return address.acquire(lost);
    }

    @Override
    public void end() throws IOException {
      try {
        address.end();
      } catch (IOException hangs) {
        if (applications.isInherited(entry)) {
          // It is given up like a silent one. Health names the command that kills it.
          return;
        }
        List<Application> live =
            ApplicationRecords.mark(metadata.local(), entry)
                .map(mark -> applications.live(mark.tag()))
                .orElse(List.of());
        if (live.isEmpty()) {
          throw hangs;
        }
        live.forEach(application -> applications.kill(application, "its process does not stop"));
        address.end();
      }
    }
  }
}
