#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Executes conf/docker/Dockerfile without Docker, and then a command as the user of the image.
# The base image is an overlay of this Debian or Ubuntu, whose changes end with the script.
# usage: dockerfile.sh DIR ZEPPELIN_HOME REPOSITORY COMMAND
# DIR/context is the unpacked archive of the module. COMMAND finds DIR/shared at /mnt.

set -euo pipefail
(($$ == 1)) || exec unshare --mount --pid --fork --kill-child bash "$0" "$@"
umask 022

dir=$1 zeppelin=$2 repository=$3 command=$4
root=$dir/layers/root
home=$root/opt/zeppelin
user=0
variables=(PATH=/usr/sbin:/usr/bin:/sbin:/bin HOME=/opt/zeppelin TMPDIR=/tmp LC_ALL=C.UTF-8)

run() {
  env "${variables[@]}" chroot --userspec="$user:0" --groups=0 "$root" sh -c "$1" </dev/null
}

mount_root() {
  local file
  mkdir -- "$dir/layers"
  mount -t tmpfs layers "$dir/layers"
  mkdir -- "$dir"/layers/{upper,work,root}
  mount -t overlay -o "lowerdir=/,upperdir=$dir/layers/upper,workdir=$dir/layers/work" root "$root"
  mount -t proc proc "$root/proc"
  for file in dev opt run tmp var/lib/apt/lists; do
    mount -t tmpfs empty "$root/$file"
  done
  for file in /dev/{null,random,urandom}; do
    touch -- "$root$file"
    mount --bind "$file" "$root$file"
  done
  ln -s /proc/self/fd "$root/dev/fd"
  # In a container, these files are mounts, which the overlay does not show.
  cp --remove-destination /etc/{hosts,resolv.conf} "$root/etc/"
}

# Like Zeppelin's image: no ssh, no package lists, and no name for the user 1000.
create_base() {
  mount_root
  # The scripts of packages must not start or stop services.
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$root/usr/sbin/policy-rc.d"
  run 'find /etc/apt -path "*/sources.list.d/*" ! -name "debian.*" ! -name "ubuntu.*" -delete'
  run '! command -v ssh || DEBIAN_FRONTEND=noninteractive apt-get remove -qq openssh-client'
  run '! command -v ssh && sed -i "/^[^:]*:[^:]*:1000:/d" /etc/passwd'
  install -d -m 775 "$home"
  cp -rL -- "$zeppelin"/{bin,conf,lib} "$home/"
  # The Zeppelin from the Maven repository has no scripts.
  [[ -f $home/bin/zeppelin.sh ]] || cp -- "$repository"/dev/machine/bin/* "$home/bin/"
  user=1000
}

copy() {
  local source=$dir/context/$1 target=$root$2
  [[ ! -d $source ]] || source+=/. target+=/
  mkdir -p -- "${target%/*}"
  cp -r -- "$source" "$target"
}

# Without -r, read joins continued lines.
# shellcheck disable=SC2162
while read instruction text; do
  echo "$instruction $text"
  case $instruction in
    '' | '#'* | VOLUME | EXPOSE) ;;
    FROM) create_base ;;
    ARG | ENV) variables+=("$text") ;;
    USER) user=$text ;;
    RUN) run "$text" ;;
    COPY) copy "${text% *}" "${text##* }" ;;
    *) echo "$0 does not support $instruction: add it" >&2 && exit 2 ;;
  esac
done <"$dir/context/conf/docker/Dockerfile"

mount --bind "$dir/shared" "$root/mnt"
run "$command"
