#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Simulates machines with Linux namespaces, for dev/cluster.sh and chaos.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/machine.sh COMMAND [ARGUMENT]...

A machine has its own network, process table, host name and root directory, and the user zeppelin.
Of this host it sees /usr, /etc, /dev, /sys, JAVA_HOME, and the folders that "boot" names. DIR is
the absolute path of a folder for its state. For Zeppelin servers, use 'dev/cluster.sh up --machines'.

  check                     fail if this host cannot run machines
  add-subnet OWNER [S]      create the subnet 198.18.S.0/24 (default: a free one), and print S;
                            this host gets the address 198.18.S.254
  remove-subnet OWNER S     remove the subnet, if it was created with this text as OWNER
  boot DIR NAME ADDRESS UID:GID [OPTION]...
    --bind SOURCE TARGET    the machine has this file or folder at TARGET
    --layer SOURCE TARGET   the same for a folder, but changes are private and end at power-off
    --user-namespaces yes   the machine permits user namespaces; a container does not
  run DIR COMMAND...        run a command as the user, with the environment of the caller
  run-as-root DIR COMMAND...
  pid DIR PID               print the pid that a process of the machine has on this host
  state DIR                 print on, unplugged or off
  unplug DIR, plug DIR      lose all packets from and to the machine, or deliver them again
  power-off DIR             end all processes; the machine sends no further packet
  fsync DIR MILLIS|hang     delay each fsync and fdatasync, until 0 or the next boot; needs gcc
  memory DIR MIB|unlimited  limit the memory of the commands that were started after the first
                            call of "memory"; needs cgroup v1
  cpu DIR PERCENT           limit the commands that are started afterwards to this share of one
                            core; needs cgroup v1
  systemd DIR UNITS         start systemd 250 or newer, with only the units in this folder of the
                            machine; its log is /tmp/systemd.log there. Needs a mounted cgroup v2
  systemctl DIR ARGUMENT... control that systemd
  remove DIR                power off, and delete the state
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

PATH=$PATH:/usr/sbin:/sbin
umask 022
# Reserved for tests of networks, and not routed in the internet.
prefix=198.18
namespaces=(--net --mount --uts --ipc --pid)

check() {
  local program said
  for program in unshare nsenter setpriv setsid mount hostname ip; do
    command -v "$program" >/dev/null ||
      fail "machines need the program $program: install util-linux, mount, hostname and iproute2"
  done
  said=$(unshare "${namespaces[@]}" --fork --mount-proc sh -ec '
    ip link add hub type bridge
    ip link add type veth
    mount -t overlay -o lowerdir=/etc:/usr/bin overlay /tmp' 2>&1) ||
    fail "cannot create a machine ($said): run this as root, on a kernel with namespaces," \
      "bridge, veth and overlayfs"
}

# ---- Network. Subnet S is the bridge zmS, and the cable of its address N is the veth pair zmS-N.

# configure DEVICE S N: prints commands of ip(8). The neighbours are permanent, because a failed ARP
# request would report a dead machine after 3 s. Behind a router or in a cloud, nothing reports it.
configure() {
  local n
  printf 'link set %s address 02:00:00:00:%02x:%02x addrgenmode none\n' "$@"
  printf '%s\n' "address add $prefix.$2.$3/24 dev $1" "link set $1 up"
  for ((n = 1; n <= 254; n++)); do
    printf 'neighbour replace %s dev %s lladdr 02:00:00:00:%02x:%02x nud permanent\n' \
      "$prefix.$2.$n" "$1" "$2" "$n"
  done
}

is_routed() {
  [[ -n $({ ip -4 route show table all match "$1" && ip -4 route show table all root "$1"; } |
    sed -E '/^(default|unreachable) /d') ]]
}

add_subnet() {
  local s
  for s in ${2:-$(shuf -i 0-255)}; do
    # Of two callers, only one can create the bridge.
    if ! is_routed "$prefix.$s.0/24" && ip link add "zm$s" type bridge; then
      ip link set "zm$s" alias "$(cksum <<<"$1")"
      # This route stays. Without it, a client that outlives the bridge would use the default route.
      ip route replace unreachable "$prefix.$s.0/24" metric 9999
      configure "zm$s" "$s" 254 | ip -batch -
      printf '%d\n' "$s"
      return
    fi
  done
  fail "cannot create the subnet $prefix.${2:-*}.0/24, because this host already has a route to it" \
    "(see 'ip route'): stop the cluster or network that uses it"
}

remove_subnet() {
  [[ $(ip link show "zm$2" 2>/dev/null) != *"alias $(cksum <<<"$1")"* ]] || ip link delete "zm$2"
}

# ---- The first process of a machine. It runs in the new namespaces, so its mounts are private.

bind_path() {
  if [[ -d $1 ]]; then
    mkdir -p -- "$top$2"
  else
    mkdir -p -- "$top${2%/*}"
    touch -- "$top$2"
  fi
  mount --rbind -- "$1" "$top$2"
}

layer() {
  local layer=$top/.layers$2
  mkdir -p -- "$layer"/{upper,work} "$top$2"
  mount -t overlay -o "lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" overlay "$top$2"
}

init() {
  local name=$1 address=$2 user=$3 top=$dir/root path stat nested=no
  local etc=$top/.layers/etc/upper
  shift 3
  hostname "$name"
  mount -t tmpfs -o mode=755 root "$top"
  mkdir -p -- "$top"/{proc,home/zeppelin} "$etc"
  mkdir -m 1777 -- "$top/tmp"
  chown "$user" "$top/home/zeppelin"
  for path in /usr /bin /sbin /lib /lib64 /dev /sys "${JAVA_HOME:-}"; do
    [[ ! -d $path ]] || bind_path "$path" "$path"
  done
  mount -t proc proc "$top/proc"
  [[ ! -d /dev/shm ]] || mount -t tmpfs shm "$top/dev/shm"
  bind_path "$dir/faults" /run/faults
  printf '%s\n' "$name" >"$etc/hostname"
  printf '%s\n' '127.0.0.1 localhost' "$address $name" >"$etc/hosts"
  printf '%s: files\n' hosts passwd group >"$etc/nsswitch.conf"
  printf '%s\n' "zeppelin:x:$user::/home/zeppelin:/bin/bash" root:x:0:0::/:/bin/bash >"$etc/passwd"
  [[ ! -f $dir/faults/fsync.so ]] || printf '/run/faults/fsync.so\n' >"$etc/ld.so.preload"
  layer /etc /etc
  while (($#)); do
    case $1 in
      --bind) bind_path "$2" "$3" && shift ;;
      --layer) layer "$2" "$3" && chown "$user" "$top$3" && shift ;;
      --user-namespaces) nested=$2 ;;
      *) false ;;
    esac || fail "cannot apply the option $1 ${2:-}: see 'dev/machine.sh help'"
    shift 2
  done
  printf '%s\n' "--reuid=${user%:*}" "--regid=${user#*:}" "--groups=${user#*:}" >"$dir/user"
  # This /proc is still that of the host. A pid can be reused, so the start time is stored, too.
  read -r -a stat </proc/self/stat
  printf '%s %s\n' "${stat[0]}" "${stat[21]}" >"$dir/init"
  # Linux refuses a user namespace unless the root directory is that of the mount namespace.
  if [[ $nested == yes ]]; then
    cd -- "$top"
    mount --no-mtab --move . /
    top=.
  fi
  # With SIGCHLD ignored, orphans leave no zombies. The end of the output releases "boot".
  exec chroot "$top" sh -c 'exec env --ignore-signal=CHLD sleep infinity >/dev/null 2>&1'
}

# ---- Commands for one machine.

# Sets init_pid.
is_on() {
  local start stat
  { read -r init_pid start <"$dir/init" && read -r -a stat <"/proc/$init_pid/stat"; } 2>/dev/null &&
    [[ ${stat[2]} != Z && ${stat[21]} == "$start" ]]
}

require_on() {
  is_on || fail "the machine $dir is off: boot it first"
}

boot() {
  ! is_on || fail "the machine $dir is already on: power it off first"
  [[ $2 =~ ^"$prefix"\.([0-9]+)\.([0-9]+)$ ]] || fail "the address is '$2': it must be $prefix.S.N"
  local s=${BASH_REMATCH[1]} n=${BASH_REMATCH[2]} said
  mkdir -p -- "$dir"/{root,faults}
  rm -f -- "$dir/faults/fsync-millis"
  if [[ ! -f $dir/faults/fsync.so ]] && command -v gcc >/dev/null; then
    gcc -shared -fPIC -o "$dir/faults/fsync.so" "$root/dev/machine/fsync.c" ||
      say "fsync cannot be delayed, because gcc failed: install libc6-dev"
  fi
  printf 'zm%d-%d\n' "$s" "$n" >"$dir/cable"
  if ! said=$(unshare "${namespaces[@]}" setsid --fork \
    "$BASH" "$root/dev/machine.sh" --init "$dir" "$@" </dev/null 2>&1) || ! is_on; then
    fail "cannot boot $1: $said"
  fi
  trap power_off EXIT
  ip link add "zm$s-$n" type veth peer name eth0 netns "$init_pid"
  ip link set "zm$s-$n" addrgenmode none
  ip link set "zm$s-$n" master "zm$s" up
  { printf 'link set lo up\n' && configure eth0 "$s" "$n"; } |
    nsenter "--target=$init_pid" --net ip -batch -
  trap - EXIT
}

power_off() {
  is_on || return 0
  # First, because the kernel closes the connections of a killed process.
  ip link delete "$(<"$dir/cable")" || true
  # The first process ends after all others.
  kill -KILL "$init_pid"
  local deadline=$((SECONDS + 30))
  while is_on; do
    ((SECONDS < deadline)) ||
      fail "the processes of the machine $dir do not end: check their state with 'ps'"
    sleep 0.05
  done
}

run_as_root() {
  require_on
  local group
  for group in "$dir"/cgroup*; do
    [[ ! -d $group ]] || printf '%d\n' $$ >"$group/cgroup.procs"
  done
  exec nsenter "--target=$init_pid" "${namespaces[@]}" --root --wd -- "$@"
}

run() {
  local user
  require_on
  mapfile -t user <"$dir/user"
  # A user namespace has no other user, and does not permit a change of groups.
  [[ ${user[0]} != --reuid=0 ]] || user=()
  run_as_root setpriv "${user[@]}" -- "$@"
}

host_pid() {
  local file
  require_on
  while IFS= read -r file; do
    if [[ ${file%/*}/ns/pid -ef /proc/$init_pid/ns/pid ]]; then
      printf '%d\n' "${file//[!0-9]/}"
      return
    fi
  done < <(grep -slE "^NSpid:.*[[:space:]]$1\$" /proc/[0-9]*/status)
  fail "the machine $dir has no process $1"
}

state() {
  if ! is_on; then
    echo off
  elif [[ $(ip link show "$(<"$dir/cable")") == *' master '* ]]; then
    echo on
  else
    echo unplugged
  fi
}

delay_fsync() {
  [[ $1 =~ ^(hang|[0-9]{1,9})$ ]] || fail "the delay is '$1': it must be milliseconds, or hang"
  require_on
  [[ -f $dir/faults/fsync.so ]] ||
    fail "cannot delay fsync, because its library was not compiled: install gcc and libc6-dev," \
      "and boot the machine again"
  printf '%s\n' "${1/hang/2000000000}" >"$dir/faults/next"
  mv -- "$dir/faults/next" "$dir/faults/fsync-millis"
}

limit_memory() {
  [[ $1 =~ ^(unlimited|[1-9][0-9]{0,6})$ ]] || fail "the limit is '$1': it must be MiB, or unlimited"
  local group bytes=-1
  if [[ ! -d $dir/cgroup ]]; then
    # Below the group of the caller, whose limit stays in force.
    group=/sys/fs/cgroup/memory$(sed -n 's/^[0-9]*:memory://p' /proc/self/cgroup)
    [[ -w $group/memory.limit_in_bytes ]] ||
      fail "cannot limit memory, because $group is no writable group of cgroup v1: use a host with v1"
    mkdir -p -- "$dir"
    ln -sfn -- "$(mktemp -d "$group/machine-XXXXXX")" "$dir/cgroup"
    chmod 755 "$dir/cgroup"
    echo 0 >"$dir/cgroup/memory.swappiness"
  fi
  [[ $1 == unlimited ]] || bytes=$(($1 << 20))
  printf '%d\n' "$bytes" 2>/dev/null >"$dir/cgroup/memory.limit_in_bytes" ||
    fail "cannot limit the memory to $1 MiB, because the machine uses" \
      "$(($(<"$dir/cgroup/memory.usage_in_bytes") >> 20)) MiB: give more, or stop processes first"
}

limit_cpu() {
  [[ $1 =~ ^[1-9][0-9]{0,3}$ ]] || fail "the limit is '$1': it must be a percentage of one core"
  local controller group name=machine-$$-$RANDOM
  mkdir -p -- "$dir"
  # A server reads its use of the quota in cpuacct, which some hosts mount apart from cpu.
  for controller in cpu cpuacct; do
    [[ ! -d $dir/cgroup-$controller ]] || continue
    group=/sys/fs/cgroup/$controller$(sed -En "s/^[0-9]+:([a-z]+,)?$controller(,[a-z]+)?://p" /proc/self/cgroup)
    [[ -w $group/tasks ]] ||
      fail "cannot limit processor time, because $group is no writable group of cgroup v1: use a host with v1"
    install -d -m 755 -- "$group/$name"
    ln -sfn -- "$group/$name" "$dir/cgroup-$controller"
  done
  printf '%d\n' $(($1 * $(<"$dir/cgroup-cpu/cpu.cfs_period_us") / 100)) >"$dir/cgroup-cpu/cpu.cfs_quota_us"
}

start_systemd() {
  local mounted deadline=$((SECONDS + 20))
  require_on
  mounted=$(findmnt --noheadings --first-only --types cgroup2 --output TARGET) ||
    fail "cannot start systemd, because no cgroup v2 is mounted: use another host"
  # It sees only this new group, below that of the caller.
  [[ -d $dir/units ]] ||
    ln -sfn -- "$(mktemp -d "$mounted$(sed -n 's/^0:://p' /proc/self/cgroup)/machine-XXXXXX")" "$dir/units"
  chmod 755 "$dir/units"
  printf '%d\n' $$ >"$dir/units/cgroup.procs"
  (run_as_root unshare --mount --cgroup --pid setsid --fork \
    bash -c "$(<"$root/dev/machine/systemd.sh")" systemd "$1") </dev/null >"$dir/systemd.out" 2>&1
  until (control_systemd is-active basic.target) &>/dev/null; do
    ((SECONDS < deadline)) ||
      fail "systemd does not start: $(<"$dir/systemd.out") $(run_as_root cat /tmp/systemd.log)"
    sleep 0.1
  done
}

control_systemd() {
  run_as_root nsenter "--target=$(run_as_root cat /run/systemd.pid)" --mount --pid --root --wd \
    systemctl "$@"
}

remove() {
  power_off
  # An nsenter of "run" stays in the group for a moment after its command.
  local group deadline=$((SECONDS + 10))
  for group in "$dir"/cgroup*; do
    while [[ -d $group ]] && ! rmdir -- "$(readlink -- "$group")" 2>/dev/null; do
      ((SECONDS < deadline)) ||
        fail "cannot remove the control group: end the processes in $group/cgroup.procs"
      sleep 0.05
    done
  done
  [[ ! -d $dir/units ]] || find "$(readlink -- "$dir/units")" -type d -delete
  rm -f -- "$dir"/{init,user,cable,cgroup*,units,systemd.out,faults/fsync.so}
}

dir=${2:-}
case ${1:-}:$# in
  check:1) check ;;
  add-subnet:[23]) add_subnet "${@:2}" ;;
  remove-subnet:3) remove_subnet "$2" "$3" ;;
  boot:[5-9] | boot:??*) boot "${@:3}" ;;
  --init:*) init "${@:3}" ;;
  run:[3-9] | run:??*) run "${@:3}" ;;
  run-as-root:[3-9] | run-as-root:??*) run_as_root "${@:3}" ;;
  pid:3) host_pid "$3" ;;
  state:2) state ;;
  # The link stays up, so the machine gets no error either.
  unplug:2) require_on && ip link set "$(<"$dir/cable")" nomaster ;;
  plug:2) require_on && ip link set "$(<"$dir/cable")" master "$(cut -d- -f1 "$dir/cable")" ;;
  power-off:2) require_on && power_off ;;
  fsync:3) delay_fsync "$3" ;;
  memory:3) limit_memory "$3" ;;
  cpu:3) limit_cpu "$3" ;;
  systemd:3) start_systemd "$3" ;;
  systemctl:[3-9]) control_systemd "${@:3}" ;;
  remove:2) remove ;;
  -h:1 | --help:1 | help:1) usage ;;
  *) usage >&2 && exit 2 ;;
esac
