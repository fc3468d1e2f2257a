# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of dev/cluster.sh that installs and starts servers on the machines of dev/machine.sh.
# shellcheck disable=SC2154 # dev/cluster.sh sets the variables

# Paths on each machine. The disk is DIR/nN of the host.
machine_home=/opt/zeppelin
machine_disk=/var/lib/zeppelin
machine_archive=/opt/zeppelin-cluster

# machine COMMAND N [ARGUMENT]...
machine() {
  "$root/dev/machine.sh" "$1" "$dir/machines/$2" "${@:3}"
}

# Prints the folder with the secret of machine N. Only bubblewrap can close one in /etc, so tests
# see both mechanisms of confinement.
machine_keys() {
  if (($1 % 2)); then printf /etc/zeppelin-keys; else printf /var/lib/zeppelin-keys; fi
}

# Prints UID:GID. A user namespace, as that of chaos without root, has only one user.
machine_user() {
  if grep -qsE ' 1$' /proc/self/uid_map; then
    printf 0:0
  else
    printf 1000:1000
  fi
}

# Zeppelin's launcher for YARN uploads ZEPPELIN_HOME/conf, whatever ZEPPELIN_CONF_DIR says.
machine_conf() {
  if $hadoop; then
    printf '%s/conf' "$machine_home"
  else
    printf '%s/conf' "$machine_disk"
  fi
}

# on_machine N [NAME=VALUE]... COMMAND...: runs a command as the user, on the disk.
on_machine() {
  local java disk=$machine_disk folders
  java=$(java_home)
  [[ $1 != hadoop ]] || disk=$hadoop_disk
  ! $hadoop || set -- "$1" "${hadoop_variables[@]}" "${@:2}"
  mapfile -t folders < <(default_folders "$1")
  machine run "$1" env -i -C "$disk" "${folders[@]}" \
    "PATH=$java/bin:/usr/local/bin:/usr/bin:/bin:/usr/sbin:/opt/bin" \
    "JAVA_HOME=$java" HOME=/home/zeppelin USER=zeppelin LANG=C.UTF-8 "${@:2}"
}

prepare_machines() {
  rm -rf -- "$dir/archive"
  mkdir -p -- "$dir"/{archive,shared,keys}
  [[ -f $dir/keys/secret ]] || (umask 077 && head -c 32 /dev/urandom | base64 >"$dir/keys/secret")
  if ! $plain && ! is_built_in; then
    local archive
    find_module
    archive=$root/distribution/target/$(basename -- "$module" .jar)-bin.tar.gz
    [[ -f $archive ]] || maven 'Building the archive'
    tar -xzf "$archive" --no-same-owner --strip-components=1 -C "$dir/archive"
  fi
  subnet=$("$root/dev/machine.sh" add-subnet "$dir" "$subnet")
}

boot_machine() {
  local n=$1 here path mounts i java
  here=$(server_dir "$n")
  java=$(java_home)
  mounts=(
    --layer "$zeppelin" "$machine_home" --layer "$dir/archive" "$machine_archive"
    --bind "$root/dev/home/src/main/zeppelin/war" "$machine_home/war"
    --bind "$here" "$machine_disk" --bind "$here/tmp" /tmp
    --bind "$dir/notebook" "$dir/notebook" --bind "$dir/shared" "$dir/shared"
    --bind "$dir/keys" "$(machine_keys "$n")"
  )
  ((n % 2 == 0)) || mounts+=(--user-namespaces yes)
  for path in "$dir"/interpreter/*; do
    mounts+=(--layer "$path" "$machine_home/interpreter/${path##*/}")
  done
  for path in "$root"/dev/machine/bin/*; do
    [[ -f $zeppelin/bin/${path##*/} ]] || mounts+=(--bind "$path" "$machine_home/bin/${path##*/}")
  done
  # Zeppelin calls "python", which Debian does not have.
  [[ ! -x /usr/bin/python3 ]] || mounts+=(--bind /usr/bin/python3 /opt/bin/python)
  if $hadoop; then
    find_hadoop_mounts
    mounts+=("${hadoop_mounts[@]}" --bind "$here/conf" "$(machine_conf)")
  fi
  [[ $(machine state "$n") == off ]] || fail "machine $n is already on: use 'start' or 'power-off'"
  rm -rf -- "$here/tmp"
  mkdir -m 1777 -- "$here/tmp"
  # A later limit counts only memory that was allocated in the group. Without cgroup v1, the
  # command "memory" reports the error.
  [[ -d $dir/machines/$n/cgroup ]] || machine memory "$n" unlimited 2>/dev/null || true
  [[ -z $cpu ]] || machine cpu "$n" "$cpu"
  JAVA_HOME=$java machine boot "$n" "machine$n" "$(address "$n")" "$(machine_user)" "${mounts[@]}"
  for ((i = 1; i <= servers; i++)); do
    ((i == n)) || printf '%s machine%d\n' "$(address "$i")" "$i"
  done | machine run-as-root "$n" tee -a /etc/hosts >/dev/null
  ! $hadoop || machine run-as-root "$n" sh -c "echo $(hadoop_address) hadoop >>/etc/hosts"
  ! $debian_hosts || machine run-as-root "$n" sh -ec "
    sed -i 's/.* machine$n\$/127.0.1.1 machine$n/' /etc/hosts
    ip link add docker0 up type bridge
    ip address add 198.19.0.1/24 dev docker0"
}

# The jar in the archive is replaced, because of --module and of builds that leave out the archive.
install_on_machine() {
  local jar=$dir/module/$1/zeppelin-cluster.jar small=lib/zeppelin-cluster.process said
  if [[ -f $jar ]]; then
    # Processes then load the jar of --module too.
    machine run-as-root "$1" rm -f "$machine_archive/$small"
  else
    jar=$dir/module/zeppelin-cluster.jar
    machine run-as-root "$1" tee "$machine_archive/$small" <"$dir/archive/$small" >/dev/null
  fi
  said=$(machine run-as-root "$1" bash -ec "cat >$machine_archive/lib/zeppelin-cluster-*.jar
    $machine_archive/bin/install.sh --no-verify --conf $(machine_conf) $machine_home" \
    <"$jar" 2>&1) || fail "cannot install the module on machine $1: $said"
}

start_on_machine() {
  local n=$1 here name=zeppelin-n$1-machine$1 start pid local_ip=()
  local options=${ZEPPELIN_JAVA_OPTS:-} intp_options=${ZEPPELIN_INTP_JAVA_OPTS:-}
  here=$(server_dir "$n")
  $plain || is_built_in || install_on_machine "$n"
  ln -sf -- "$name.log" "$here/logs/zeppelin.log"
  ln -sf -- "$name.out" "$here/logs/console.log"
  touch -- "$here/logs/$name.out"
  # After a boot, another process can have this pid, and the daemon script would start nothing.
  rm -f -- "$here/run/$name.pid"
  # Tests write files as root. Running processes can delete files meanwhile.
  chown -Rf --from=0 "$(machine_user)" "$here" "$dir"/{notebook,shared,keys} || true
  start="$machine_home/bin/zeppelin-daemon.sh start"
  [[ -f $zeppelin/bin/zeppelin-daemon.sh ]] ||
    start="$machine_home/bin/zeppelin.sh & echo \$! >run/$name.pid"
  $debian_hosts || local_ip=("ZEPPELIN_LOCAL_IP=$(address "$n")")
  # await_servers reports a failed start, with the log.
  on_machine "$n" "ZEPPELIN_HOME=$machine_home" "ZEPPELIN_CONF_DIR=$(machine_conf)" \
    "ZEPPELIN_LOG_DIR=$machine_disk/logs" "ZEPPELIN_PID_DIR=$machine_disk/run" \
    "ZEPPELIN_IDENT_STRING=n$n" "${local_ip[@]}" \
    "ZEPPELIN_MEM=${ZEPPELIN_MEM:--Xmx512m}" \
    "ZEPPELIN_JAVA_OPTS=${options//'{n}'/$n}" "ZEPPELIN_INTP_MEM=${ZEPPELIN_INTP_MEM:--Xmx256m}" \
    "ZEPPELIN_INTP_JAVA_OPTS=-Dzeppelin.cluster.dev=$dir ${intp_options//'{n}'/$n}" \
    "${variables[@]}" setsid --wait bash -c "$start" </dev/null >>"$here/logs/$name.out" 2>&1 ||
    return 0
  pid=$(machine pid "$n" "$(<"$here/run/$name.pid")") || return 0
  printf '%d %s\n' "$pid" "$(process_field "$pid" start || printf 0)" >"$here/pid"
}

# A connection to a machine that is off or unplugged would wait for minutes.
is_reachable() {
  ! $machines || [[ $(machine state "$1") == on ]]
}

# remove_machines SUBNET
remove_machines() {
  local path
  for path in "$dir"/machines/*; do
    machine remove "${path##*/}"
  done
  "$root/dev/machine.sh" remove-subnet "$dir" "$1"
}
