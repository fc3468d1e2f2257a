#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Compares the behaviour of a cluster with that of one plain Zeppelin server.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/transcript.sh [OPTION]...

Runs the same user actions on one plain Zeppelin and on a cluster of three servers. In the cluster,
each request goes to the next server, and each of three browsers is connected to another server.
Compares all answers and messages, and prints the differences of each step.

Exit status: 0 without differences, 1 with differences, 2 if the comparison failed.

  --only NAME      run only this group of steps, or this step as GROUP/STEP; may be repeated
  --seeds N[-M]    instead of the fixed script, play the random sequences with these seeds, such as
                   1-200, on separate machines; needs root; not with --only or --keep
  --list           list all steps
  --keep DIR       write both transcripts to DIR/plain.txt and DIR/cluster.txt
  --zeppelin DIR   use this unpacked binary release (default: Zeppelin 0.10.0, assembled from the
                   Maven repository)
  --self           compare the plain Zeppelin with itself; the differences are random, so the
                   comparison should ignore them
  --set KEY=VALUE  setting for the servers of the second run; may be repeated
  --patience S     seconds to wait for an expected message or value (default: 10)

Some groups run only with a release that has their interpreter, and with these environment
variables: sql needs JDBC_URL (a PostgreSQL database), spark needs SPARK_HOME, pyspark also
PYSPARK_PYTHON, and flink needs FLINK_HOME. Spark 3.5 needs Java 17 in SERVER_JAVA_HOME.

Needs a build: mvn -DskipTests package. The ignored differences and their reasons are in
system-tests/src/test/java/org/apache/zeppelin/clustering/transcript/Rules.java,
Placeholders.java and Intended.java.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

zeppelin=''
arguments=()
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --zeppelin)
      (($# > 1)) || fail "$1 needs a value"
      zeppelin=$2
      shift
      ;;
    --keep)
      (($# > 1)) || fail "$1 needs a value"
      [[ $2 == /* ]] || set -- "$1" "$PWD/$2" "${@:3}"
      arguments+=("$1" "$2")
      shift
      ;;
    *) arguments+=("$1") ;;
  esac
  shift
done
if [[ -n $zeppelin ]]; then
  [[ -d $zeppelin/lib ]] || fail "$zeppelin is not a Zeppelin release: it has no folder lib"
  zeppelin=$(cd -- "$zeppelin" && pwd)
fi

java=java
[[ -z ${JAVA_HOME:-} ]] || java=$JAVA_HOME/bin/java

classes=$root/system-tests/target/test-classes
helpers=$root/zeppelin-cluster/target/test-classes
main=org.apache.zeppelin.clustering.transcript.Main
[[ -f $classes/${main//.//}.class ]] || maven 'Building'

# Each note that has run as a whole keeps a thread of this pool, and Zeppelin's default is 100.
options=${ZEPPELIN_JAVA_OPTS--XX:TieredStopAtLevel=1 -XX:+UseSerialGC}
export ZEPPELIN_JAVA_OPTS="-Dzeppelin.scheduler.threadpool.size=10000 $options"

# Zeppelin's libraries contain the JSON parser that the program needs.
# Zeppelin closes an idle connection after 30 s, and a POST that uses it at that moment fails.
exec "$java" "-Dcluster.script=$root/dev/cluster.sh" "-Dcluster.zeppelin=$zeppelin" \
  -Djdk.httpclient.keepalive.timeout=20 -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
  -cp "$classes:$helpers:$root/dev/home/target/zeppelin/lib/*" "$main" ${arguments[@]+"${arguments[@]}"}
