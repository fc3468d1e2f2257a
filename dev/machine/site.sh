#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The machines of DrillIT, which has the only calls of this script (class Site). Needs JAVA_HOME, and
# options for all JVMs in FAST_START.
#
#   site.sh DIR create ARCHIVE          makes what the machines share, and prints the subnet
#   site.sh DIR add MACHINE ZEPPELIN    fills the disk of hostN or admin
#   site.sh DIR boot MACHINE            starts sshd and systemd, but no server
#   site.sh DIR run MACHINE TEXT        also run-as-root
#   site.sh DIR remove MACHINE          cuts the power; the disk stays
#   site.sh DIR delete                  removes the subnet

set -euo pipefail

dev=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)
top=$1 action=$2 name=${3:-}
disk=$top/disks/$name
user=1000:1000
path=/opt/bin:$JAVA_HOME/bin:/usr/bin:/bin:/usr/sbin
number=${name#host}
[[ $name != admin ]] || number=9

machine() {
  "$dev/machine.sh" "$1" "$top/machines/$name" "${@:2}"
}

# shell run|run-as-root TEXT
shell() {
  machine "$1" env -i --chdir=/home/zeppelin "PATH=$path" "JAVA_HOME=$JAVA_HOME" \
    HOME=/home/zeppelin USER=zeppelin LANG=C.UTF-8 "JAVA_TOOL_OPTIONS=$FAST_START" \
    ZEPPELIN_CLUSTER_URL=http://host1:8080,http://host2:8081,http://host3:8082 \
    ZEPPELIN_CLUSTER_LOGIN=/home/zeppelin/.zeppelin-login timeout 400 bash --norc -c "$2"
}

# program NAME LINE
program() {
  printf '#!/bin/sh\n%s\n' "$2" >"$disk/opt/bin/$1"
  chmod 755 "$disk/opt/bin/$1"
}

create() {
  mkdir -p -- "$top"/{archive,shared,mirror,ssh}
  chmod 777 "$top/shared"
  tar -xzf "$1" --no-same-owner -C "$top/archive"
  head -c 32 /dev/urandom | base64 >"$top/secret"
  git init -q --bare -b main "$top/mirror/notes.git"
  chown -R "$user" "$top/mirror"
  ssh-keygen -q -t ed25519 -N '' -f "$top/ssh/key"
  printf '%s\n' 'HostKey /etc/site/key' 'AuthorizedKeysFile /etc/site/key.pub' 'StrictModes no' \
    'Subsystem sftp internal-sftp' "SetEnv PATH=$path" >"$top/ssh/sshd_config"
  "$dev/machine.sh" add-subnet "$top" | tee "$top/subnet"
}

add() {
  mkdir -p -- "$disk"/{opt/bin,home/.ssh,keys,units,backup}
  cp -al -- "$top"/archive/* "$disk/opt"
  ln -s -- "$(basename -- "$top"/archive/*)" "$disk/opt/zeppelin-cluster"
  ln -s /opt/zeppelin-cluster/bin/zeppelin-cluster "$disk/opt/bin"
  (umask 077 && echo ann:spring >"$disk/home/.zeppelin-login")
  install -m 600 "$top/ssh/key" "$disk/home/.ssh/id_ed25519"
  install -m 600 "$top/secret" "$disk/keys/cluster-secret"
  chown -R "$user" "$disk"/{home,keys,backup}
  [[ $name != admin ]] || return 0

  # shellcheck disable=SC2016 # expanded on the machine
  {
    program systemctl \
      'exec nsenter --target="$(cat /run/systemd.pid)" --mount --pid --root --wd /usr/bin/systemctl "$@"'
    # The drop-in has the user and the paths of these machines.
    program vi :
    # The machine has the /usr of the host, which must not change. The test does the reboot.
    program apt-get :
    program shutdown 'touch "/shared/reboot-$(hostname)"'
  }
  cat >"$disk/units/zeppelin.service" <<END
[Service]
Type=oneshot
RemainAfterExit=yes
ExecStart=/opt/zeppelin/bin/zeppelin-daemon.sh start
ExecStop=/opt/zeppelin/bin/zeppelin-daemon.sh stop
StandardOutput=append:/opt/zeppelin/logs/service.out
Environment=ZEPPELIN_HOME=/opt/zeppelin JAVA_HOME=$JAVA_HOME LANG=C.UTF-8
Environment='JAVA_TOOL_OPTIONS=$FAST_START'
[Install]
WantedBy=multi-user.target
END
  # Keeps the service loaded, as if it were enabled, but does not start it.
  printf '%s\n' '[Unit]' Before=zeppelin.service >"$disk/units/site.target"
  unpack "$1" "$top/n$number"
}

# unpack ZEPPELIN HOME. Large files are hard links, and keep their owner, so no server changes them.
unpack() {
  local file home=$2
  mkdir -p -- "$home"/{notebook,logs,run,interpreter}
  for file in "$1"/*; do
    case ${file##*/} in
      notebook | logs | run) ;;
      bin | conf) cp -RL -- "$file" "$home" ;;
      *) cp -RLl -- "$file" "$home" 2>/dev/null || cp -RL --remove-destination -- "$file" "$home" ;;
    esac
  done
  [[ -d $home/interpreter/sample ]] ||
    cp -RL -- "$dev/home/target/zeppelin/interpreter/sample" "$home/interpreter"
  printf 'export %s\n' ZEPPELIN_MEM=-Xmx512m ZEPPELIN_INTP_MEM=-Xmx256m USE_HADOOP=false \
    >"$home/conf/zeppelin-env.sh"
  if [[ ! -f $home/bin/zeppelin.sh ]]; then
    cp -- "$dev"/machine/bin/* "$home/bin"
    printf 'export %s\n' ZEPPELIN_WAR=/opt/zeppelin/war ZEPPELIN_LOG_DIR=/opt/zeppelin/logs \
      >>"$home/conf/zeppelin-env.sh"
  fi
  {
    echo '<configuration>'
    printf '<property><name>zeppelin.server.%s</name><value>%s</value></property>\n' \
      addr 0.0.0.0 port $((8079 + number)) allowed.origins '*'
    echo '</configuration>'
  } >"$home/conf/zeppelin-site.xml"
  cp -- "$top/shiro.ini" "$home/conf"
  ln -s -- "zeppelin-zeppelin-$name.log" "$home/logs/zeppelin.log"
  find "$home" -type d -exec chown "$user" {} +
  chown -R "$user" "$home/conf"
}

boot() {
  local subnet n mounts=(
    --bind "$disk/opt" /opt --bind "$JAVA_HOME" "$JAVA_HOME" --bind "$disk/home" /home/zeppelin
    --bind "$disk/keys" /var/lib/zeppelin-secrets --bind "$disk/units" /etc/systemd/system
    --bind "$disk/backup" /backup --bind "$top/shared" /shared --bind "$top/mirror" /mirror
    --bind "$top/ssh" /etc/site
  )
  subnet=198.18.$(<"$top/subnet")
  # Without this, only Landlock can confine processes.
  [[ ! -e $top/user-namespaces ]] || mounts+=(--user-namespaces yes)
  [[ $name == admin ]] || mounts+=(--bind "$top/n$number" /opt/zeppelin)
  machine boot "$name" "$subnet.$number" "$user" "${mounts[@]}"
  # Each machine has a second name, for a move to another site.
  for n in 1 2 3 4; do
    echo "$subnet.$n host$n site$n"
  done | machine run-as-root tee -a /etc/hosts >/dev/null
  shell run-as-root "printf '%s\n' 'StrictHostKeyChecking accept-new' 'LogLevel ERROR' >/etc/ssh/ssh_config"
  [[ $name != admin ]] || return 0
  shell run-as-root "echo sshd:x:999:999::/run/sshd:/bin/false >>/etc/passwd && : >/etc/shadow &&
    mkdir -p /run/sshd && /usr/sbin/sshd -f /etc/site/sshd_config"
  machine systemd /etc/systemd/system
  machine systemctl start site.target
}

case $action in
  create) create "$3" ;;
  add) add "$4" ;;
  boot) boot ;;
  run | run-as-root) shell "$action" "$4" ;;
  remove) machine remove ;;
  delete) "$dev/machine.sh" remove-subnet "$top" "$(<"$top/subnet")" ;;
  *) exit 2 ;;
esac
