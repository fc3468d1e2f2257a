// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.real;

import static net.bytebuddy.matcher.ElementMatchers.named;

import java.lang.instrument.Instrumentation;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import net.bytebuddy.agent.builder.AgentBuilder;
import net.bytebuddy.asm.Advice;
import org.apache.zeppelin.clustering.ForJava11;

/**
 * Agent for an interpreter process that starts each job between two readings of its status in
 * {@code Job.isTerminated}. It only orders two threads, as the operating system does by chance.
 */
@ForJava11
public final class StatusRace {

  /** Released when a thread has read PENDING. */
  public static final Semaphore READ = new Semaphore(0);

  /** Released when the job has the status RUNNING. */
  public static final Semaphore STARTED = new Semaphore(0);

  private static final String SCHEDULER = "org.apache.zeppelin.scheduler.";

  private StatusRace() {}

  public static void premain(String arguments, Instrumentation instrumentation) {
    AgentBuilder agent = new AgentBuilder.Default().disableClassFormatChanges();
    agent = advise(agent, "Job$Status", "isRunning", Reading.class);
    agent = advise(agent, "AbstractScheduler", "runJob", Starting.class);
    agent = advise(agent, "Job", "run", Started.class);
    agent.installOn(instrumentation);
  }

  private static AgentBuilder advise(
      AgentBuilder agent, String type, String method, Class<?> advice) {
    return agent
        .type(named(SCHEDULER + type))
        .transform(
            (builder, description, loader, module, domain) ->
                builder.visit(Advice.to(advice).on(named(method))));
  }

  static final class Reading {
    @Advice.OnMethodEnter
    static void enter(@Advice.This Object status) throws InterruptedException {
      if (status.toString().equals("PENDING")
          && Thread.currentThread().getStackTrace()[2].getMethodName().equals("isTerminated")) {
        READ.release();
        STARTED.tryAcquire(1, TimeUnit.MINUTES);
      }
    }
  }

  static final class Starting {
    @Advice.OnMethodEnter
    static void enter() throws InterruptedException {
      READ.tryAcquire(1, TimeUnit.MINUTES);
    }
  }

  static final class Started {
    @Advice.OnMethodEnter
    static void enter() {
      STARTED.release();
    }
  }
}
