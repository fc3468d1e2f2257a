#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Demonstrates the module: three servers, one note, one interpreter process, no shared directory.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/demo.sh [OPTION]...

Builds the module and starts three servers. They share no directory: each keeps all notes on its
own disk. Creates a note on the first server and runs it on all three. Then kills the server of a
running paragraph: the output continues, and a variable keeps its value. That server starts again,
and all keep running until Ctrl-C.

  --spark          then start a Spark driver, and kill the server that manages it during a query;
                   the query continues
  --yarn           instead, run the servers on simulated machines, and a Spark driver on a real YARN.
                   Switch off the machine that manages the driver: the output continues, and a
                   variable keeps its value. Needs root, --zeppelin, Spark 3.5 in SPARK_HOME, and
                   Java 17 in JAVA_17_HOME
  --check          stop the servers at the end; exit with an error if a result is wrong
  --zeppelin VERSION|DIR
                   use a binary release of Zeppelin, which has the web interface for notes: download
                   the official one, such as 0.12.1 (see dev/download-zeppelin.sh --help), or take
                   the one that is unpacked in DIR
  --dir DIR        folder for the files of the servers (default: target/demo); files of an earlier
                   demo are deleted
  --port P         port of the first server (default: 18080)
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

check=false
kind=usual
zeppelin=''
dir=$root/target/demo
port=18080
while (($#)); do
  case $1 in
    --zeppelin | --dir | --port) (($# > 1)) || fail "$1 needs a value" ;;
  esac
  case $1 in
    --check) check=true ;;
    --spark | --yarn)
      [[ $kind == usual || $1 == "--$kind" ]] || fail "--spark and --yarn are two demos: choose one"
      kind=${1#--}
      ;;
    --zeppelin) zeppelin=$2 && shift ;;
    --dir) dir=$2 && shift ;;
    --port) port=$2 && shift ;;
    -h | --help)
      usage
      exit 0
      ;;
    *) fail "unknown option '$1': see 'dev/demo.sh --help'" ;;
  esac
  shift
done

require_linux
if [[ $kind == yarn ]]; then
  [[ -n $zeppelin ]] || fail "--yarn needs a release of Zeppelin: add --zeppelin 0.12.1"
  [[ -x ${SPARK_HOME:-}/bin/spark-submit ]] || fail "--yarn needs Spark: set SPARK_HOME"
  [[ -x ${JAVA_17_HOME:-}/bin/java ]] || fail "Hadoop 3.3 needs Java 17: set JAVA_17_HOME"
  "$root/dev/machine.sh" check
fi
if [[ -n $zeppelin && ! -d $zeppelin ]]; then
  [[ $zeppelin == [0-9]*.* ]] ||
    fail "--zeppelin $zeppelin: there is no such folder: give one, or a version such as 0.12.1"
  zeppelin=$("$root/dev/download-zeppelin.sh" "$zeppelin")
fi

java=java
[[ -z ${JAVA_HOME:-} ]] || java=$JAVA_HOME/bin/java

maven 'Building'
[[ $kind != yarn ]] || export SERVER_JAVA_HOME=$JAVA_17_HOME

# Without the C2 compiler, three servers on one machine start in about half the time.
export ZEPPELIN_JAVA_OPTS=${ZEPPELIN_JAVA_OPTS--XX:TieredStopAtLevel=1}
up=(up --fresh --servers 3 --dir "$dir" --port "$port")
[[ -z $zeppelin ]] || up+=(--zeppelin "$zeppelin")
[[ $kind != spark ]] || up+=(--interpreter "$root/dev/spark/target/interpreter/spark")
[[ $kind != yarn ]] || up+=(--machines --hadoop)
"$root/dev/cluster.sh" "${up[@]}"
trap '"$root/dev/cluster.sh" down --dir "$dir"' EXIT
trap 'exit 130' INT
trap 'exit 143' TERM

# Zeppelin's libraries contain the JSON parser that the program needs.
demo=("$java" -cp "$root/dev/home/target/zeppelin/lib/*" "$root/dev/Demo.java")
servers=$("$root/dev/cluster.sh" status --json --dir "$dir")
demo+=("$servers" "$root/dev/cluster.sh" "$dir" "$kind")
if $check; then
  "${demo[@]}" || fail "some results are wrong: see above;" \
    "the logs are in $dir/n1/logs, n2/logs and n3/logs"
  exit 0
fi
"${demo[@]}" || say 'Some results are wrong: see above.'
mapfile -t urls < <(grep -o 'http://[^"]*' <<<"$servers")
notes="${urls[0]} (also ${urls[1]} and ${urls[2]})"
fault=(kill start)
[[ $kind != yarn ]] || fault=(power-off boot)
[[ -n $zeppelin ]] || notes='need a release of Zeppelin: dev/demo.sh --zeppelin 0.12.1'
printf -v script %q "$root/dev/cluster.sh"
printf -v folder %q "$(cd -- "$dir" && pwd)"
cat <<NEXT

Open in a browser:
  the page "Cluster"  ${urls[0]}/api/cluster/console/
  notes               $notes

In another terminal, kill a server, watch the others take over, and start it again:
  $script ${fault[0]} 2 --dir $folder
  $script ${fault[1]} 2 --dir $folder

Ctrl-C stops all servers.
NEXT
# Wait until all servers have ended.
while true; do
  states=$("$root/dev/cluster.sh" status --dir "$dir")
  [[ $states == *' running '* || $states == *' paused '* || $states == *' starting '* ]] || break
  sleep 3
done
