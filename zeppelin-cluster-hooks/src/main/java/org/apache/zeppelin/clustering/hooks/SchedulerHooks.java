// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.hooks;

import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.scheduler.Job;

/** Advice for {@code Job}. */
final class SchedulerHooks {

  private SchedulerHooks() {}

  /**
   * Zeppelin reads the status three times, and takes a job for ended that starts between two
   * readings (0.10.0 to 0.12.1). This advice uses no class of the module, because a build with
   * {@code -Pcluster} also puts it into interpreter processes.
   */
  static final class Terminated {
    @Advice.OnMethodExit
    static void exit(@Advice.This Job<?> job, @Advice.Return(readOnly = false) boolean terminated) {
      if (terminated) {
        Job.Status status = job.getStatus();
        terminated = !(status.isReady() || status.isPending() || status.isRunning());
      }
    }
  }
}
