// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.interpreters;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.apache.zeppelin.clustering.interpreters.applications.Application;
import org.apache.zeppelin.clustering.metadata.Metadata;
import org.apache.zeppelin.clustering.metadata.wire.Entry;
import org.apache.zeppelin.clustering.metadata.wire.ProcessEntry;
import org.apache.zeppelin.clustering.probe.Probe;

/** Chooses the kind of {@link Handle} for a registered process. Thread-safe. */
final class Handles {

  private final Metadata metadata;
  private final LocalInterpreters local;
  private final Applications applications;

  Handles(Metadata metadata, LocalInterpreters local, Applications applications) {
    this.metadata = metadata;
    this.local = local;
    this.applications = applications;
  }

  /** In Spark's client mode, the process has a pid. Its application is an orphan after its end. */
  Handle of(Entry entry) {
    ProcessEntry process = entry.getValue().getProcess();
    return process.getPid() == 0 && ApplicationRecords.isRecorded(metadata.local(), entry)
        ? new InApplication(entry)
        : new OnMachine(process);
  }

  /** Only a server on its machine can check and kill the pid; the others have the address. */
  private final class OnMachine implements Handle {
    private final ProcessEntry process;

    OnMachine(ProcessEntry process) {
      this.process = process;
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
    public void end() throws IOException {
      local.retire(process);
    }
  }

  /** An application on YARN, or a pod. Without a client, only its address is left. */
  private final class InApplication implements Handle {
    private final Entry entry;
    private final Handle address;

    InApplication(Entry entry) {
      this.entry = entry;
      this.address = new OnMachine(entry.getValue().getProcess());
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
    public void end() throws IOException {
      try {
        address.end();
      } catch (IOException hangs) {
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
