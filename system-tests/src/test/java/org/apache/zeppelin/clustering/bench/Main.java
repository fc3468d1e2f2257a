// SPDX-License-Identifier: Apache-2.0
package org.apache.zeppelin.clustering.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;
import org.apache.zeppelin.clustering.figures.Report;
import org.apache.zeppelin.clustering.real.ComputeBench;
import org.apache.zeppelin.clustering.real.CrowdBench;
import org.apache.zeppelin.clustering.real.DistantBench;
import org.apache.zeppelin.clustering.real.EverydayBench;
import org.apache.zeppelin.clustering.real.FailoverBench;
import org.apache.zeppelin.clustering.real.FreshBench;
import org.apache.zeppelin.clustering.real.HistoryBench;
import org.apache.zeppelin.clustering.real.PagesBench;
import org.apache.zeppelin.clustering.real.RoundTripBench;
import org.apache.zeppelin.clustering.real.S3Bench;
import org.apache.zeppelin.clustering.real.SchedulesBench;
import org.apache.zeppelin.clustering.real.ServerBench;
import org.apache.zeppelin.clustering.real.SoakBench;
import org.apache.zeppelin.clustering.real.StartBench;
import org.apache.zeppelin.clustering.real.TeamBench;
import org.apache.zeppelin.clustering.real.TreeBench;
import org.apache.zeppelin.clustering.real.TypingBench;
import org.apache.zeppelin.clustering.real.WarmBench;

/** Entry point of dev/bench.sh, whose --help describes the benchmarks. */
public final class Main {

  private Main() {}

  /**
   * @param arguments the benchmark, a directory for its files, the number of rounds, {@code text}
   *     or {@code json}, and optionally a directory with certificates for {@code metadata}, the
   *     rows for {@code start}, a percentage for {@code schedules}, numbers of notes for {@code
   *     tree} and {@code everyday}, or the options of {@link TeamBench}
   */
  public static void main(String[] arguments) throws Exception {
    Path dir = Path.of(arguments[1]);
    Files.createDirectories(dir);
    int rounds = Integer.parseInt(arguments[2]);
    Optional<String> option = Arrays.stream(arguments).skip(4).findFirst();
    Report report = new Report();
    switch (arguments[0]) {
      case "metadata":
        new MetadataBench(dir, rounds, report).run(option.map(Path::of));
        break;
      case "scale":
        new ScaleBench(dir, rounds, report).run();
        break;
      case "failover":
        new FailoverBench(dir, rounds, report).run();
        break;
      case "pages":
        new PagesBench(dir, rounds, report).run();
        break;
      case "typing":
        new TypingBench(dir, rounds, report).run();
        break;
      case "start":
        new StartBench(dir, rounds, report, option)
            .run(!System.getProperty("bench.servers").equals("3"));
        break;
      case "crowd":
        new CrowdBench(dir, rounds, report).run();
        break;
      case "fresh":
        new FreshBench(dir, rounds, report).run();
        break;
      case "compute":
        new ComputeBench(dir, rounds, report).run();
        break;
      case "history":
        new HistoryBench(dir, rounds, report).run();
        break;
      case "s3":
        new S3Bench(dir, rounds, report).run();
        break;
      case "tree":
        new TreeBench(dir, rounds, report).run(option.orElse("2000,20000,100000"));
        break;
      case "everyday":
        new EverydayBench(dir, rounds, report).run(option.orElse("2000,20000"));
        break;
      case "schedules":
        new SchedulesBench(dir, rounds, Integer.parseInt(option.orElse("100")), report).run();
        break;
      case "team":
        new TeamBench(dir, rounds, report, Arrays.copyOfRange(arguments, 4, arguments.length))
            .run();
        break;
      case "soak":
        new SoakBench(dir, rounds, report).run();
        break;
      case "calls":
        new TunnelBench(dir, rounds, report).run();
        new DistantBench(dir, rounds, report).run();
        break;
      case "trips":
        new RoundTripBench(dir, rounds, report).run();
        break;
      case "warm":
        new WarmBench(dir, rounds, report).run();
        break;
      case "server":
        new ServerBench(dir, rounds, report).run();
        break;
      default:
        throw new IllegalArgumentException("Unknown benchmark " + arguments[0]);
    }
    report.print(arguments[3].equals("json"));
  }
}
