// SPDX-License-Identifier: Apache-2.0

/**
 * Tests on real Zeppelin servers, which load the jar as it ships.
 *
 * <p>Call REST with {@code RealCluster.get} and {@code post}, act as a page with {@code Browser},
 * and wait with {@code RealCluster.await}. Further arguments of {@code Launcher.up} are those of
 * {@code dev/cluster.sh up}, and {@code cluster.script("kill", "2")} runs its other commands.
 *
 * <h2>Suites</h2>
 *
 * <p>To join a suite, name the class {@code ...Cases}, take the servers from a class rule as {@code
 * ThreeServersCases} does, and list the class in the suite. The usual suites are {@code
 * SharedNotesIT}, {@code SharedProcessesIT}, {@code PermissionsIT} with logins, {@code
 * StoppedServersIT} for kills, and {@code MachinesIT}.
 *
 * <p>No case may depend on its position, which {@code -Dcluster.reverse=true} checks. It leaves the
 * servers as it has found them, or has the annotation {@code SpoilsServers}. A test that goes on
 * without one of its parts calls {@code Skipped}, and needs a reason in {@code .ci/skips}.
 *
 * <h2>Machines</h2>
 *
 * <p>{@code kill} closes a server's connections, so its peers notice at once. To test a silent
 * failure, give each server a simulated machine with {@code Launcher.USUAL.onMachines(dir, 3)}, and
 * call {@code cluster.script("power-off", "2")} or {@code "boot"}. That needs root, so assume
 * {@code RealCluster.hasMachines()}.
 *
 * <p>Each machine has its own network, process table and ordinary user, and gets the module from
 * {@code install.sh}. {@code dev/cluster.sh --help} lists the faults and the paths. Machines share
 * the kernel and the clock, so a power-off does not lose writes without fsync. A firewall that
 * filters bridged packets must accept those of the bridges {@code zm*}.
 *
 * <h2>Procedures of the manual</h2>
 *
 * <p>{@code DrillIT} types the commands of the manual on machines with systemd, ssh and logins, and
 * compares the output that the page shows. {@code apt-get}, {@code shutdown} and {@code vi} are
 * substitutes. {@code dev/drill.sh --only disksAreRolledBack} runs one case. {@code
 * FirstClusterIT}, {@code DockerIT}, {@code KubernetesIT} and {@code CompanyLogin} also read their
 * pages.
 *
 * <p>To add a procedure, give each command a prompt, as docs/operations.md describes. Name its
 * section in the annotation {@code Executes} of a case, call {@code type} for each block, and end
 * with {@code assertUsersCanWork}.
 *
 * <h2>Other systems</h2>
 *
 * <p>These tests start the real programs, and need root:
 *
 * <ul>
 *   <li>{@code dev/cluster.sh up --machines --hadoop} starts HDFS and YARN, also with Kerberos.
 *       {@code HadoopIT} needs {@code SPARK_HOME}, Java 17 in {@code SERVER_JAVA_HOME}, and {@code
 *       -Dcluster.zeppelin=DIR}.
 *   <li>{@code RemoteStorage} starts S3 or HDFS for notes, behind a relay that can refuse or delay
 *       calls, as in {@code CopyUpgradeIT}.
 *   <li>{@code dev/rig.sh} starts Docker and Kubernetes, in a box without a way out, as in {@code
 *       DockerIT} and {@code PodsIT}.
 *   <li>A subclass of {@code CompanyLogin}, such as {@code LdapIT}, starts the counterpart of a
 *       login. {@code AllRealms} runs all.
 * </ul>
 *
 * <h2>Trials</h2>
 *
 * <p>In {@code trial.mjs}, two people and a REST client edit one note. Without faults, the note and
 * the pages must equal those on a plain server. During outages, no text may vanish, and no word may
 * appear that nobody has typed. The tests in Node play it against a model of the server. There,
 * {@code TRIALS=1000} in the environment runs more seeds, and {@code SEED=N} repeats one. {@code
 * PageTrialIT} plays it in real browsers.
 *
 * <p>In {@code RunTrialIT}, four users start, edit and cancel paragraphs while machines fail. Each
 * paragraph writes to a journal, which {@code EffectRules} compares with what the users have asked
 * for and were told. A seed repeats actions and faults, but not their timing.
 *
 * <p>Both need {@code -Dcluster.zeppelin=DIR}. For example, give the first {@code
 * -Dtrial.pages='chromium:new:cases,1-50 firefox-esr:new:61-70'}, and the second {@code
 * -Dtrial.seed=7 -Dtrial.runs=2000 -Dtrial.faults=30 -Dtest.limit.seconds=3000}.
 *
 * <h2>Defects of Zeppelin's old cluster mode</h2>
 *
 * <p>These tests detect them. Those whose names end in {@code Test} are unit tests of {@code
 * zeppelin-cluster}.
 *
 * <ul>
 *   <li>Two servers start the same process at the same time: {@code ClaimInterleavingTest}, {@code
 *       InterpreterClusterTest}, {@code ThreeServersCases}.
 *   <li>The first paragraph waits for minutes, or leaves an orphaned process: {@code
 *       ClaimInterleavingTest}, {@code InterpreterClusterTest}, {@code ThreeServersCases}, {@code
 *       BadLuckCases}.
 *   <li>Another server never uses a running process: {@code ThreeServersCases}.
 *   <li>Stopping a process on another server has no effect: {@code InterpreterClusterTest}, {@code
 *       StoppedProcessCases}.
 *   <li>An error at the start of a process is lost: {@code InterpreterClusterTest}, {@code
 *       RefusedProcessCases}.
 *   <li>A process is initialised twice: {@code ThreeServersCases}, {@code ExistingProcessCases}.
 *   <li>An interpreter is created twice: {@code ThreeServersCases}, {@code ExistingProcessCases},
 *       {@code InterpreterClusterTest}.
 *   <li>Only the server that started a process shows its web address: {@code ProcessEventsTest},
 *       {@code AdministrationCases}.
 *   <li>A server that has lost its claim still writes the address of its process: {@code
 *       ClaimInterleavingTest}.
 *   <li>Clocks of different machines are compared: {@code LeasePropertyTest}.
 *   <li>A snapshot cannot be restored: {@code ReplicasAgreeTest}, {@code SnapshotFileTest}, {@code
 *       StorageTest}.
 *   <li>A read returns an old value: {@code StaleReadIT}.
 * </ul>
 */
package org.apache.zeppelin.clustering.real;
