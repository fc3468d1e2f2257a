#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs the benchmarks. No test asserts a time.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/bench.sh BENCHMARK [OPTION]...

  everyday       each everyday operation through REST, the websocket, the requests of the page
                 "Cluster" and the command line, among notes of 3 kB: time, commits, and messages
                 between the servers; compared with one plain Zeppelin. The user is at a follower.
                 The JVMs use only the C1 compiler. Needs ss, and --zeppelin with 0.12 or later
  metadata       reads and writes of the metadata on three servers without Zeppelin; compared with
                 the disk and the loopback network of the machine
  start          time until a browser has a result, on three new servers; compared with one new plain
                 Zeppelin. The browser is not on the owner of the note. The rows, in this order:
                   cold       open a note and run Spark at once, without a process or class archive
                   md         open a note, read it for 5 s, run %md; memory of the warm process
                   code       the same with %python
                   short      a short %python paragraph in a running process
                   all        "Run all" of 40 short %python paragraphs
                   short-md   as short, with %md
                   all-md     as all, with %md
                   settled    as all, after 1,500 such paragraphs
                   large      a short paragraph and an edit in notes of 1 MB and 10 MB, which have
                              tables of 50 kB
                   open       the opening of such notes, with compression as in a browser
                   readers    twenty such pages show a note of 5 MB, spread over the servers: 180
                              more open it in turn; a rename, until all 200 have it
                   elsewhere  browser on the owner, process on another server: short %python
                              paragraphs, and the first one after a restart of the interpreter
                   spark      as md, with Spark; reads until the process is warm, at most a minute
                   yarn       as spark, in cluster mode with one executor. Both sides run on
                              machines, with a real Hadoop. Needs root, and the launcher for YARN
                 cold, spark and yarn need SPARK_HOME, and --zeppelin with a release that has %spark.
                 Spark 3.5 needs Java 17 in SERVER_JAVA_HOME
  crowd          500 connected pages of 20 users open one small note at once, and the slowest edit
                 of another note meanwhile: on a cluster of one server and of three; compared with
                 one plain Zeppelin. A crowd with a large note is the row readers of start
  fresh          servers that Zeppelin's scripts start on machines, with the JVM options that ship:
                 first start, restart of one server, and edits by REST in its first minute;
                 compared with one plain Zeppelin. Needs root; takes 4 minutes a round
  pages          Chromium opens a note of 60 paragraphs through nginx and HAProxy: bytes of the first
                 visit, and its processor time for that and for a rename; compared with one plain
                 Zeppelin. Needs chromedriver, nginx, haproxy and --zeppelin with 0.12 or later
  compute        six users with their own Python on three machines with half a core each, and the
                 policy least-loaded: all start at once, then all compute at once; compared with one
                 plain Zeppelin on one such machine. Needs root, cgroup v1, two cores, and --zeppelin
                 with %python; takes 3 minutes
  s3             edits of a note of 100 kB, with 40 ms added to each request to a real S3 server;
                 compared with one plain Zeppelin. Needs root, and --zeppelin with the plugin for S3;
                 takes under 2 minutes
  tree           many notes of 3 kB, twenty open pages and 1 GB of heap: first start, list, read,
                 create, rename, remove, rename of a folder, heap and restart; compared with one
                 plain Zeppelin, which runs first, and the first start also with an empty cluster.
                 Prints each row at once
  schedules      three servers run notes that are all scheduled for the same second: time until the
                 last run has ended. Fails unless each note has run once, has its result and is
                 recorded as succeeded, and no process is left. The JVMs compile little
  scale          53 simulated servers with 10,000 processes and 20,000 notes, without Zeppelin: load
                 of the leader, placement, events, snapshots, restart
  server         start time, memory and threads of an idle Zeppelin server with the module, with and
                 without its setting; compared with one plain Zeppelin
  warm           a hundred users with a process each open their notes at once: a run in a running
                 process, and a start for a run; compared with the same before the users came
  calls          calls over TLS to interpreter processes on other machines; compared with the same
                 calls in clear text
  trips          round trips between three machines for a blocking REST run of print(x), and for an
                 edit: the time that a round trip of 40 ms adds, for each called server and each
                 owner. Without %python, it uses %sample. Needs root and gcc; takes under 2 minutes
  team           sixty users who edit and run their notes every 1 to 5 s, on three and five servers:
                 processor time, fsyncs, messages and bytes for an action, waiting times, threads
                 and idle load; compared with one plain Zeppelin, which runs first. Needs gcc and
                 ss. With --rounds, it runs soak instead
  soak           ten users who create, edit, run and remove notes, some with Spark, and share a note
                 of 30 MB: first without pauses, compared with one plain Zeppelin; then with pauses:
                 failed actions, and the memory, threads and open files of each server at the end,
                 compared with those after a sixth of the time
  history        edits and runs with automatic versions; compared with a cluster without them
  failover       waiting time of users when one of three servers is lost; compared with the same
                 actions when no server is lost
  typing         longest time without a save while a user types in Chromium, and a machine is
                 drained, crashes or loses power; compared with the same without a fault. Needs
                 root, chromedriver, nginx and haproxy

  --rounds N     number of rounds (default: 5; crowd, everyday and fresh: 3; failover: 10;
                 compute: 1; tree: 9; typing: 4); for soak, the minutes with pauses (default: 60);
                 for schedules, the number of notes (default: 1000)
  --notes N,N    the numbers of notes for everyday (default: 2000,20000) and for tree (default:
                 2000,20000,100000)
  --processes PERCENT  with schedules: share of the notes that start an interpreter process
                 (default: 100); the others have a %conf paragraph
  --seconds N    with team: the length of each window (default: 60)
  --servers N,N  with team: the numbers of servers; 1 is the plain Zeppelin (default: 1,3,5);
                 with start: 1,3 (default), or 3 for the cluster alone
  --windows A,B  with team: third (minute), settled (JIT), idle (default: all three)
  --fsync N,N    with team: the milliseconds that are added to each fsync (default: 0,5)
  --warm-up N    with team: the longest warm-up before "settled", in seconds (default: 900)
  --md           with team: run %md instead of %python
  --module JAR   with crowd, everyday, fresh, start, team and tree: the cluster has this build
  --rows A,B     with start: measure only these rows
  --tls          with metadata: compare a cluster with TLS and one without; team always uses TLS
  --zeppelin DIR  unpacked binary release for the servers (default: Zeppelin 0.10.0)
  --json         print all measured values instead of medians
  --dir DIR      folder for the files of the servers (default: target/bench); files of earlier
                 benchmarks are deleted

In crowd, everyday, fresh, start, team and tree, users log in, the cluster has a secret (TLS), and
the servers get the JVM options in ZEPPELIN_JAVA_OPTS. start and team run %python, or %sample if the
release has none. They and crowd speak the protocol of the page script to the cluster.

Each figure is the median of the rounds, with the smallest and the largest. It is compared with a
figure that was measured in the same run. Needs a build: mvn -DskipTests package. failover takes
about 1.5 minutes a round, everyday about 6, team up to 75, soak more than an hour, the others ten
to twenty minutes. Nothing else should run on the machine.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

rounds=''
form=text
module=''
rows=''
notes=''
tls=false
md=false
processes=''
servers=1,3,5
windows=third,settled,idle
fsync=0,5
warm_up=900
zeppelin=''
dir=$root/target/bench
(($#)) || {
  usage
  exit 2
}
what=$1
case $what in
  -h | --help)
    usage
    exit 0
    ;;
  metadata | start | scale | server | calls) rounds=5 ;;
  warm | trips | s3 | history) rounds=5 ;;
  failover) rounds=10 ;;
  typing) rounds=4 ;;
  pages) rounds=5 ;;
  compute) rounds=1 ;;
  crowd | everyday | fresh) rounds=3 ;;
  tree) rounds=9 ;;
  team | soak) rounds=60 ;;
  schedules) rounds=1000 ;;
  *) fail "unknown benchmark '$what': see --help" ;;
esac
shift
for argument in "$@"; do
  if [[ $what == team && $argument == --rounds ]]; then
    say "team with --rounds is the benchmark soak"
    what=soak
  fi
done
while (($#)); do
  case $1 in
    --rounds | --seconds | --dir)
      [[ $1 != --seconds || $what == team ]] || fail "--seconds can be used only with team"
      (($# > 1)) || fail "$1 needs a value"
      if [[ $1 == --dir ]]; then
        dir=$2
      else
        [[ $2 =~ ^[1-9][0-9]{0,4}$ ]] || fail "$1 $2: it must be a number from 1 to 99999"
        rounds=$2
      fi
      shift
      ;;
    --zeppelin)
      (($# > 1)) || fail "$1 needs a value"
      [[ -d $2/lib ]] || fail "--zeppelin $2 is not a Zeppelin release: it has no lib"
      zeppelin=$(cd -- "$2" && pwd)
      shift
      ;;
    --processes)
      [[ $what == schedules ]] || fail "--processes can be used only with schedules"
      [[ ${2:-} =~ ^(100|[1-9]?[0-9])$ ]] || fail "--processes needs a percentage from 0 to 100"
      processes=$2
      shift
      ;;
    --notes)
      [[ $what =~ ^(everyday|tree)$ ]] || fail "--notes can be used only with everyday and tree"
      [[ ${2:-}, =~ ^([1-9][0-9]{2,5},)+$ ]] || fail "--notes needs numbers from 100 to 999999"
      notes=$2
      shift
      ;;
    --module)
      (($# > 1)) || fail "$1 needs a value"
      [[ $what =~ ^(crowd|everyday|fresh|start|team|tree)$ ]] ||
        fail "--module can be used only with crowd, everyday, fresh, start, team and tree"
      [[ -f $2 ]] || fail "--module $2: there is no such file"
      module=$(cd -- "$(dirname -- "$2")" && pwd)/$(basename -- "$2")
      shift
      ;;
    --rows)
      (($# > 1)) || fail "$1 needs a value"
      [[ $2, =~ ^((cold|md|code|short|all|short-md|all-md|settled|large|open|readers|elsewhere|spark|yarn),)+$ ]] ||
        fail "--rows $2: --help lists the rows"
      rows=$2
      shift
      ;;
    --servers | --windows | --fsync | --warm-up)
      if [[ $what == start && $1 == --servers ]]; then
        [[ ${2:-} =~ ^(1,)?3$ ]] || fail "--servers needs 1,3 or 3 with start"
      else
        [[ $what == team ]] || fail "$1 can be used only with team"
      fi
      case $1 in
        --servers)
          [[ ${2:-}, =~ ^([1-9],)+$ ]] || fail "--servers needs numbers from 1 to 9"
          servers=$2
          ;;
        --windows)
          [[ ${2:-}, =~ ^((third|settled|idle),)+$ ]] || fail "--windows needs third, settled or idle"
          windows=$2
          ;;
        --fsync)
          [[ ${2:-}, =~ ^([0-9]{1,3},)+$ ]] || fail "--fsync needs milliseconds from 0 to 999"
          fsync=$2
          ;;
        --warm-up)
          [[ ${2:-} =~ ^[0-9]{1,4}$ ]] || fail "--warm-up needs seconds from 0 to 9999"
          warm_up=$2
          ;;
      esac
      shift
      ;;
    --md) md=true ;;
    --tls) tls=true ;;
    --json) form=json ;;
    *) fail "unknown option '$1': see --help" ;;
  esac
  shift
done
[[ -z $rows || $what == start ]] || fail "--rows can be used only with start"
$tls && [[ ! $what =~ ^(metadata|team)$ ]] && fail "--tls can be used only with metadata and team"
$md && [[ $what != team ]] && fail "--md can be used only with team"
[[ $what != pages || -n $zeppelin ]] || fail "pages needs a release with its web interface: give its folder with --zeppelin"
[[ $what != everyday || -n $zeppelin ]] ||
  fail "everyday needs Zeppelin 0.12 or later: give its folder with --zeppelin"
[[ ! $what =~ ^(everyday|team)$ ]] || command -v ss >/dev/null ||
  fail "$what needs the program ss: install iproute2"
if [[ $what == compute ]]; then
  [[ -d $zeppelin/interpreter/python ]] ||
    fail "compute needs a release with %python: give its folder with --zeppelin"
  "$root/dev/machine.sh" check
fi
[[ $what != fresh ]] || "$root/dev/machine.sh" check
if [[ $what == s3 ]]; then
  [[ -d $zeppelin/plugins/NotebookRepo/S3NotebookRepo ]] ||
    fail "s3 needs a release with the plugin S3NotebookRepo: give its folder with --zeppelin"
  "$root/dev/machine.sh" check
fi
[[ $dir == /* ]] || dir=$PWD/$dir

java=java
[[ -z ${JAVA_HOME:-} ]] || java=$JAVA_HOME/bin/java
classes=$root/system-tests/target/test-classes
helpers=$root/zeppelin-cluster/target/test-classes
main=org.apache.zeppelin.clustering.bench.Main
jar=$(compgen -G "$root/zeppelin-cluster/target/zeppelin-cluster-*.jar") || jar=''
[[ -f $classes/${main//.//}.class && -n $jar ]] || maven 'Building'
jar=$(compgen -G "$root/zeppelin-cluster/target/zeppelin-cluster-*.jar")
rm -rf -- "${dir:?}/plain" "${dir:?}/tls" "${dir:?}/cluster" "${dir:?}/floor" "${dir:?}/few" "${dir:?}/many" "${dir:?}/s3"
mkdir -p -- "$dir"
(umask 077 && head -c 32 /dev/urandom | base64 >"$dir/secret")
option=()
if [[ $what == team ]]; then
  gcc -shared -fPIC -o "$dir/fsync.so" "$root/dev/machine/fsync.c" ||
    fail "cannot compile the library that counts fsyncs: install gcc and libc6-dev"
  option=("$servers" "$windows" "$fsync" "$warm_up")
elif $tls; then
  "$root/distribution/bin/make-certs.sh" "$dir/certificates" localhost >&2
  option=("$dir/certificates")
fi
[[ -z $processes ]] || option=("$processes")
[[ -z $rows ]] || option=("$rows")
[[ -z $notes ]] || option=("$notes")
# The client of everyday is compiled as its servers are.
compilers=()
[[ $what != everyday ]] || compilers=(-XX:TieredStopAtLevel=1 -XX:CompileThresholdScaling=0.1)
exec "$java" ${compilers[@]+"${compilers[@]}"} "-Dcluster.script=$root/dev/cluster.sh" \
  "-Dcluster.jar=$jar" "-Dcluster.zeppelin=$zeppelin" "-Dbench.secret=$dir/secret" \
  -Dcluster.ready.seconds=1800 \
  "-Dbench.module=$module" "-Dbench.servers=$servers" "-Dbench.md=$md" \
  -cp "$classes:$helpers:$jar:$root/dev/home/target/zeppelin/lib/*" \
  "$main" "$what" "$dir" "$rounds" "$form" ${option[@]+"${option[@]}"}
