#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Causes faults in a cluster while clients work, and checks the guarantees of the cluster.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/chaos.sh [OPTION]...

Starts a cluster of real servers, each on a machine of dev/machine.sh, and causes faults. A seed
determines their schedule. Faults are for example killed and suspended servers, cut connections,
unplugged machines, power loss, full or hanging disks and damaged files; --plan prints them. At the
same time clients change metadata, edit and run notes, and change permissions. A user without rights
tries all operations on private notes. At the end, the tool lists the guarantees that were violated.

Exit status: 0 without violations, 1 with violations, 2 if the trial could not be completed.

If namespaces are not available, the tool uses proxies on loopback addresses (127.77.*) between the
servers, and leaves out the faults of machines, fsync and Python.

  --seed N          seed of the schedule (default: 1)
  --seeds N,N,...   several seeds, one after the other, each with a new cluster
  --seconds N       duration of the faults for each seed (default: 90); start, repair and checks
                    take two more minutes
  --minutes N       continue with the following seeds until this time has passed
  --servers N       3, 5, 7 or 9 (default: 3)
  --readers N       additional browsers that open and read notes (default: 0)
  --organizers N    users with logins who change private notes and folders (default: 0)
  --writers N       additional users who edit these notes (default: 0)
  --pause-factor N  the usual clients pause N times as long, but not the readers and writers; for
                    a machine that would be overloaded (default: 1)
  --rest N          N more seconds before each fault, for servers that need long to start
  --notes N         notes that exist before the first start (default: 1)
  --large-notes N   how many of them have 30 MB (default: 0)
  --kinds K,K,...   only faults of these kinds, as named by --plan; a kind that is named several
                    times occurs more often
  --plan            print the schedule and exit
  --proxies         use proxies even if namespaces are available
  --recovery        report runs that never end as violations too
  --keep DIR        keep logs and histories in DIR; without it, they are deleted after a trial
                    without violations
  --older JAR       the last server uses this build of the module, from an older release
  --zeppelin DIR    use this unpacked binary release (default: Zeppelin 0.10.0, assembled from the
                    Maven repository)

Needs a build (mvn -DskipTests package). Namespaces need root, or user namespaces with /proc, and
the Debian packages iproute2, util-linux and nftables (for random packet loss). All processes run in
these namespaces and end with them. With proxies, the tool stops its servers itself, also after an
interrupt.

Faults of fsync need gcc and libc6-dev. KILL_PYTHON and EAT_MEMORY need python3 and a release with
%python; EAT_MEMORY also needs cgroup v1 and 4 GB of free memory. Otherwise they are left out.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

classes=$root/system-tests/target/test-classes
main=org.apache.zeppelin.clustering.chaos.Main
java=java
[[ -z ${JAVA_HOME:-} ]] || java=$JAVA_HOME/bin/java
proxies=false
before=()

# Replaces this shell by the Java program.
exec_java() {
  find_module
  # A copy, because a build would replace the classes that the program uses.
  if [[ -n ${dir:-} ]]; then
    cp -rH -- "$classes" "$dir/classes"
    cp -- "$module" "$dir/module.jar"
    classes=$dir/classes
    module=$dir/module.jar
  fi
  # Zeppelin's libraries contain the JSON parser that the program needs. The jar of the module
  # contains the required right of each operation.
  exec ${before[@]+"${before[@]}"} "$java" -Xmx3g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    "-Dcluster.script=$root/dev/cluster.sh" "-Dcluster.zeppelin=${zeppelin:-}" \
    "-Dchaos.dir=${dir:-}" "-Dchaos.proxies=$proxies" \
    -cp "$classes:$root/zeppelin-cluster/target/test-classes:$module:$root/dev/home/target/zeppelin/lib/*" "$main" "$@"
}

# Runs inside the namespaces, as process 1. It must keep running to collect orphaned processes. When
# it ends, the kernel kills all other processes of the namespace.
if [[ ${1:-} == --inside ]]; then
  dir=$2 zeppelin=$3
  shift 3
  exec_java "$@" &
  ended=0
  wait $! || ended=$?
  exit "$ended"
fi

zeppelin=''
keep=''
minutes=0
seeds=(1)
arguments=()
plan=false
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --zeppelin | --keep | --minutes | --seed | --seeds | --older)
      (($# > 1)) || fail "$1 needs a value"
      case $1 in
        --zeppelin) zeppelin=$2 ;;
        --keep) keep=$2 ;;
        --minutes) minutes=$2 ;;
        --older)
          [[ -f $2 ]] || fail "--older $2: there is no such file"
          arguments+=("$1" "$(realpath -- "$2")")
          ;;
        *) IFS=, read -r -a seeds <<<"$2" ;;
      esac
      shift
      ;;
    --proxies) proxies=true ;;
    --plan) plan=true && arguments+=("$1") ;;
    *) arguments+=("$1") ;;
  esac
  shift
done
[[ $minutes =~ ^[0-9]{1,5}$ ]] || fail "--minutes is '$minutes': it must be a whole number"
for seed in "${seeds[@]}"; do
  [[ $seed =~ ^[0-9]{1,9}$ ]] || fail "--seeds has '$seed': seeds must be whole numbers"
done
if [[ -n $zeppelin ]]; then
  [[ -d $zeppelin/lib ]] || fail "$zeppelin is not a Zeppelin release: it has no folder lib"
  zeppelin=$(cd -- "$zeppelin" && pwd)
fi
[[ -f $classes/${main//.//}.class ]] || maven 'Building'

if $plan; then
  for seed in "${seeds[@]}"; do
    (exec_java --seed "$seed" "${arguments[@]}")
  done
  exit
fi

enter=(unshare --net --mount --pid --fork --kill-child --mount-proc)
((EUID == 0)) || enter+=(--map-root-user)
if ! $proxies; then
  without=''
  for program in unshare nsenter ip tc mount; do
    command -v "$program" >/dev/null || without="$program not found (iproute2, util-linux)"
  done
  if [[ -z $without ]] && ! "${enter[@]}" "$root/dev/machine.sh" check 2>/dev/null; then
    without='this user cannot create machines (see dev/machine.sh check)'
  fi
  if [[ -n $without ]]; then
    say "${0##*/}: $without: using proxies between the servers instead"
    proxies=true
  fi
fi

# The control groups of machines outlast the namespaces. They are empty shortly after these.
remove_machines() {
  local machine
  for machine in "$dir"/machines/*; do
    # This file has a pid of the namespace that has ended.
    rm -f -- "$machine/init"
    "$root/dev/machine.sh" remove "$machine" || true
  done
}

# Ends all processes of a run. With namespaces, SIGKILL to the process that created them makes the
# kernel end all processes in them; it ignores other signals. With proxies, the program and its
# scripts are one process group, and dev/cluster.sh stops the servers.
running=''
end_run() {
  [[ -n $running ]] || return 0
  local group=$running
  running=''
  if ! $proxies; then
    kill -KILL "$group" 2>/dev/null || true
    remove_machines
    return 0
  fi
  while kill -TERM -- "-$group" 2>/dev/null; do
    sleep 0.5
  done
  [[ ! -f $dir/cluster ]] || "$root/dev/cluster.sh" down --dir "$dir" || true
}

if $proxies; then
  before=(setsid)
  # Removes the capability to ignore file modes, so that folders can be locked for root too.
  if ((EUID == 0)) && setpriv --bounding-set=-dac_override true 2>/dev/null; then
    before+=(setpriv --bounding-set=-dac_override)
  fi
fi
trap 'end_run; exit 130' INT TERM HUP

run_with_proxies() {
  local ended=0
  exec_java "$@" &
  running=$!
  wait "$running" || ended=$?
  end_run
  return "$ended"
}

run_in_namespaces() {
  local ended=0
  "${enter[@]}" "$BASH" "${BASH_SOURCE[0]}" --inside "$dir" "$zeppelin" "$@" &
  running=$!
  wait "$running" || ended=$?
  running=''
  remove_machines
  return "$ended"
}

if [[ -n $keep ]]; then
  mkdir -p -- "$keep"
  keep=$(cd -- "$keep" && pwd)
fi

worst=0
lines=()
began=$SECONDS
i=0
while true; do
  if ((i < ${#seeds[@]})); then
    seed=${seeds[i]}
  elif ((SECONDS - began < minutes * 60)); then
    seed=$((seed + 1))
  else
    break
  fi
  ((i += 1))
  dir=$(mktemp -d "${keep:-${TMPDIR:-/tmp}}/chaos-$seed-XXXXXX")
  one=$SECONDS ended=0
  if $proxies; then
    run_with_proxies --seed "$seed" ${arguments[@]+"${arguments[@]}"} || ended=$?
  else
    run_in_namespaces --seed "$seed" ${arguments[@]+"${arguments[@]}"} || ended=$?
  fi
  ((ended <= 2)) || ended=2
  # A violation is more important than an incomplete trial.
  if ((ended == 1 || worst == 0)); then
    worst=$ended
  fi
  line="seed $seed: $((SECONDS - one)) s, "
  case $ended in
    0) line+='no violations' ;;
    1) line+="VIOLATIONS: see $dir" ;;
    *) line+="not completed: see $dir" ;;
  esac
  lines+=("$line")
  [[ $ended != 0 || -n $keep ]] || rm -rf -- "$dir"
done
printf '%s\n' "${lines[@]}"
exit "$worst"
