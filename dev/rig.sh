#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs a real Docker, or a Kubernetes with one node, for the tests of the image and the chart.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/rig.sh COMMAND [ARGUMENT]...

Runs Docker and Kubernetes in a box: a Debian with its own users, network, processes and control
groups. The box has no way out, and cannot change this machine. It needs root, apt, micromamba and
cgroup v1. DIR is a new folder for its state. Only ~/.cache/zeppelin-cluster/rig stays after "down".

  check                     fail if this machine cannot run the box
  install [kubernetes]      fill the cache; "up" does that, too
  up DIR [OPTION]...        start the box, with Docker
    --kubernetes            also start Kubernetes
    --docker SOCKET         start no box, and use the Docker at this socket with this machine's
                            client. It must have nothing of conf/docker, and no image of Zeppelin.
                            "down" removes both, and leaves Docker's build cache
    --owner PID             run "down" when this process has ended
  base DIR ZEPPELIN_HOME    create a substitute for the base image of conf/docker/Dockerfile, with
                            this Zeppelin and the interpreter "sample" of the build
  run DIR COMMAND...        run a command as the user 1000 in DIR/work, which has the same path in
                            the box; DIR/log is its /var/log
  run-as-root DIR COMMAND...
  forward DIR FROM TO       relay connections from 127.X.X.X:PORT here to ADDRESS:PORT in the box
  down DIR                  end all processes, and delete DIR
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/rig/install.sh
source "$root/dev/rig/install.sh"

PATH=$PATH:/usr/sbin:/sbin
umask 022
box_path=/opt/tools/bin:/usr/sbin:/usr/bin:/sbin:/bin
base_name=$(sed -n 's/^ARG ZEPPELIN=//p' "$root/conf/docker/Dockerfile")

check() {
  local said
  ((EUID == 0)) || fail "the box needs root"
  [[ -w /sys/fs/cgroup/pids/tasks ]] || fail "the box needs a writable cgroup v1"
  said=$(unshare --user --map-root-user --net --mount --pid --fork --mount-proc true 2>&1) ||
    fail "the box needs user namespaces: $said"
}

# ---- Control groups. The box has one in each hierarchy, below that of the caller.

create_groups() {
  local controllers path group file name=rig-$$-$RANDOM
  while IFS=: read -r _ controllers path; do
    [[ -n $controllers ]] || continue
    group=/sys/fs/cgroup/${controllers#name=}${path%/}/$name
    mkdir -- "$group"
    printf '%s\n' "$group" >>"$dir/groups"
    for file in cpuset.cpus cpuset.mems; do
      [[ ! -f $group/$file ]] || cat -- "$group/../$file" >"$group/$file"
    done
    chown -R "$first_id:$first_id" -- "$group"
  done </proc/self/cgroup
}

join_groups() {
  local group
  while read -r group; do
    echo "$BASHPID" >"$group/cgroup.procs"
  done <"$dir/groups"
}

remove_groups() {
  local group deadline=$((SECONDS + 60))
  while read -r group; do
    while [[ -d $group ]] && ! find "$group" -type d -delete 2>/dev/null; do
      ((SECONDS < deadline)) || fail "the processes in $group do not end: check their state with 'ps'"
      grep -rh --include=cgroup.procs . -- "$group" 2>/dev/null | xargs -r kill -KILL 2>/dev/null || true
      sleep 0.1
    done
  done <"$dir/groups"
}

# ---- The start.

# bind SOURCE TARGET [OPTION]...
bind() {
  mkdir -p -- "$dir/root$2"
  mount --bind "${@:3}" -- "$1" "$dir/root$2"
}

# Runs in a mount namespace of its own. The users of the box may be unable to reach DIR or the cache.
boot() {
  local path holder
  mount -t overlay -o "lowerdir=$box_root,upperdir=$dir/upper,workdir=$dir/overlay" overlay "$dir/root"
  # The layers of images cannot be on an overlay.
  for path in /var/lib/{docker,containerd,kubelet} /data; do
    install -d -o "$first_id" -g "$first_id" -- "$dir/disk$path"
    bind "$dir/disk$path" "$path"
  done
  bind "$dir/log" /var/log
  bind "$dir/work" "$dir/work"
  install -m 644 -D -t "$dir/root/rig" -- "$root"/dev/rig/*
  [[ ! -d $tools ]] || bind "$tools" /opt/tools -o ro
  mount --rbind -- "$dir/root" /mnt

  # Only a process outside can give a user namespace a range of ids.
  unshare --user sleep 60 &
  holder=$!
  while [[ /proc/$holder/ns/user -ef /proc/self/ns/user ]]; do sleep 0.01; done
  echo "0 $first_id 65536" >"/proc/$holder/uid_map"
  echo "0 $first_id 65536" >"/proc/$holder/gid_map"
  exec 3<"/proc/$holder/ns/user"
  kill "$holder"
  cd /
  exec env -i "PATH=$box_path" nsenter --user=/proc/self/fd/3 \
    unshare --cgroup --mount --net --uts --ipc --pid setsid --fork bash /mnt/rig/init.sh
}

up() {
  local kubernetes='' socket='' owner=''
  while (($#)); do
    case $1 in
      --kubernetes) kubernetes=kubernetes ;;
      --docker) [[ -S ${2:-} ]] && socket=$(realpath -- "$2") && shift ;;
      --owner) [[ ${2:-} =~ ^[1-9][0-9]*$ ]] && owner=$2 && shift ;;
      *) false ;;
    esac || fail "cannot apply the option $1: see 'dev/rig.sh help'"
    shift
  done
  [[ ! -e $dir ]] || fail "$dir exists: name a new folder"
  if [[ -z $socket ]]; then
    start_box "$kubernetes"
  else
    [[ -z $kubernetes ]] || fail "Kubernetes needs the box: leave out --docker"
    use_docker "$socket"
  fi
  # Without the caller's environment and session, so that it outlives what ends the owner.
  [[ -z $owner ]] || env -i "PATH=$PATH" "HOME=$HOME" setsid --fork \
    "$BASH" "$root/dev/rig.sh" --watch "$dir" "$owner" </dev/null &>/dev/null
  [[ -z $kubernetes ]] || (run_as 0 bash /rig/kubernetes.sh)
  trap - EXIT
}

# start_box [kubernetes]
start_box() {
  local said deadline
  [[ $dir != *[,:]* ]] || fail "an overlay cannot be in $dir: name a folder without comma and colon"
  check
  install_parts box base ${1:+tools}
  mkdir -p -- "$dir"/{root,overlay}
  touch -- "$dir/groups"
  trap down EXIT
  install -d -o "$first_id" -g "$first_id" -- "$dir"/{upper,log}
  install -d -o $((first_id + 1000)) -g $((first_id + 1000)) -- "$dir/work"
  create_groups
  said=$(join_groups && exec unshare --mount "$BASH" "$root/dev/rig.sh" --boot "$dir" </dev/null 2>&1) || true
  [[ -s $dir/log/init.pid ]] || fail "cannot start the box: $said"
  deadline=$((SECONDS + 60))
  until (run_as 0 docker version) &>/dev/null; do
    ((SECONDS < deadline)) || fail "Docker does not start: $(tail -n 20 -- "$dir/log/dockerd.log")"
    sleep 0.2
  done
}

# ---- A Docker that already runs.

# own_objects SOCKET: prints the kind and the name of each object that the tests could have created.
own_objects() {
  local kind
  for kind in 'container ls --all' 'volume ls' 'network ls' 'image ls'; do
    # shellcheck disable=SC2086 # several words
    docker --host "unix://$1" $kind --quiet --filter label=com.docker.compose.project=zeppelin-cluster |
      sort -u | sed "s/^/${kind%% *} /" || return
  done
  docker --host "unix://$1" image ls --format 'image {{.Repository}}:{{.Tag}}' "$base_name"
}

use_docker() {
  local present
  present=$(own_objects "$1") || fail "the Docker at $1 does not answer"
  [[ -z $present ]] || fail "the tests would replace these objects of $1: use another Docker"$'\n'"$present"
  install_parts base
  install -d -o 1000 -g 1000 -- "$dir/work"
  ln -s -- "$1" "$dir/docker"
  trap down EXIT
}

remove_objects() {
  local kind name
  own_objects "$dir/docker" | while read -r kind name; do
    docker --host "unix://$dir/docker" "$kind" rm --force "$name" >/dev/null
  done
}

# ---- The end.

down_after() {
  while [[ -d /proc/$1 && -d $dir ]]; do sleep 1; done
  down
}

down() {
  [[ -e $dir ]] || return 0
  if [[ -L $dir/docker && -d $dir/work ]]; then
    remove_objects
  elif [[ -f $dir/groups ]]; then
    remove_groups
  else
    fail "$dir is no folder of a rig: name the one that 'up' was given"
  fi
  rm -rf --one-file-system -- "$dir"
}

# ---- Commands for a running box.

# Sets init_pid.
require_up() {
  local group
  { read -r init_pid <"$dir/log/init.pid" && read -r group <"$dir/groups" &&
    grep -qF "/${group##*/}" "/proc/$init_pid/cgroup"; } 2>/dev/null ||
    fail "no box runs in $dir: start one with 'up'"
}

# run_as UID COMMAND...
run_as() {
  local home=/root
  [[ ! -L $dir/docker ]] ||
    exec setpriv "--reuid=$1" "--regid=$1" "--groups=$(stat -L -c %g -- "$dir/docker")" -- \
      env -i "--chdir=$dir/work" "PATH=/usr/local/bin:$box_path" "HOME=$dir/work" LANG=C.UTF-8 \
      "DOCKER_HOST=unix://$dir/docker" "${@:2}"
  ((!$1)) || home=$dir/work
  require_up
  join_groups
  exec env -i "PATH=$box_path" "HOME=$home" LANG=C.UTF-8 KUBECONFIG=/etc/kubernetes/admin.conf \
    nsenter "--target=$init_pid" --user --cgroup --mount --net --uts --ipc --pid -- \
    setpriv "--reuid=$1" "--regid=$1" --init-groups -- env "--chdir=$dir/work" -- "${@:2}"
}

forward() {
  local address='[0-9]+\.[0-9]+\.[0-9]+:[0-9]+' deadline=$((SECONDS + 10))
  [[ $1 =~ ^127\.$address$ && $2 =~ ^[0-9]+\.$address$ ]] ||
    fail "cannot forward from '$1' to '$2': give 127.X.X.X:PORT and ADDRESS:PORT"
  [[ -z $(ss -Hltn src "$1") ]] || fail "$1 is in use: choose another port"
  require_up
  (join_groups && exec setsid --fork socat "TCP-LISTEN:${1#*:},bind=${1%:*},reuseaddr,fork" \
    "EXEC:nsenter --target=$init_pid --net socat - TCP\\:${2/:/\\:},nofork") </dev/null &>/dev/null
  until [[ -n $(ss -Hltn src "$1") ]]; do
    ((SECONDS < deadline)) || fail "socat cannot listen on $1: choose another port"
    sleep 0.02
  done
}

# Has the user, modes, variables and command of Zeppelin's image, and logs to standard output as it does.
import_base() {
  local built=$root/dev/home/target/zeppelin home=$dir/base/opt/zeppelin variables
  [[ -d $1/lib ]] || fail "'$1' has no folder lib: give an unpacked release of Zeppelin"
  [[ -d $built ]] || fail "$built is missing: run 'mvn -DskipTests package'"
  (run_as 0 true)
  variables='HOME=/opt/zeppelin ZEPPELIN_HOME=/opt/zeppelin ZEPPELIN_ADDR=0.0.0.0 LANG=C.UTF-8'
  variables+=' JAVA_HOME=/usr/lib/jvm/java-11 PATH=/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin'
  # Unlike the original. JVMs start in half the time.
  variables+=' ZEPPELIN_JAVA_OPTS=-XX:TieredStopAtLevel=1 ZEPPELIN_INTP_JAVA_OPTS=-XX:TieredStopAtLevel=1'
  mkdir -p -- "$home"/{logs,run,notebook,webapps}
  cp -rL -- "$1/." "$home"
  cp -r -- "$built/interpreter/sample" "$home/interpreter/"
  sed '/file.File=/d; s/FileAppender/ConsoleAppender/' "$built/conf/log4j.properties" >"$home/conf/log4j.properties"
  # The Zeppelin from the Maven repository has no scripts.
  if [[ ! -f $home/bin/zeppelin.sh ]]; then
    cp -- "$root"/dev/machine/bin/* "$home/bin/"
    variables+=' ZEPPELIN_WAR=/opt/zeppelin/war ZEPPELIN_ANGULAR_WAR=/opt/zeppelin/war'
  fi
  chmod -R a+rX -- "$home"
  chmod -R 775 -- "$home"/{logs,run,notebook,conf}
  chmod 775 -- "$home"
  tar -c --numeric-owner -C "$base_root" . -C "$dir/base" ./opt/zeppelin |
    (run_as 0 docker import -c "ENV $variables" -c 'USER 1000' -c 'WORKDIR /opt/zeppelin' -c 'EXPOSE 8080' \
      -c 'ENTRYPOINT ["/usr/bin/tini", "--"]' -c 'CMD ["bin/zeppelin.sh"]' - "$base_name")
  rm -rf -- "$dir/base"
}

[[ -z ${2:-} ]] || dir=$(realpath -m -- "$2")
case ${1:-}:$# in
  check:1) check ;;
  install:1) install_parts box base ;;
  install:2)
    [[ $2 == kubernetes ]] || fail "cannot install '$2': see 'dev/rig.sh help'"
    install_parts box base tools
    ;;
  up:[2-9]) up "${@:3}" ;;
  --boot:2) boot ;;
  --watch:3) down_after "$3" ;;
  base:3) import_base "$3" ;;
  run:[3-9] | run:??*) run_as 1000 "${@:3}" ;;
  run-as-root:[3-9] | run-as-root:??*) run_as 0 "${@:3}" ;;
  forward:4) forward "$3" "$4" ;;
  down:2) down ;;
  -h:1 | --help:1 | help:1) usage ;;
  *) usage >&2 && exit 2 ;;
esac
