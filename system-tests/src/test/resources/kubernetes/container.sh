#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs the command of Zeppelin's image in a root directory that lasts as long as the container. The
# programs are those of this machine. Call this in new mount, UTS and PID namespaces.
# usage: container.sh ROOT IMAGE DNS_DIR HOST_NAME USER:GROUP FS_GROUP [SOURCE TARGET]...

set -euo pipefail

root=$1 image=$2 dns=$3 name=$4 user=$5 fs_group=$6
shift 6

# bind SOURCE TARGET
bind() {
  if [[ -d $1 ]]; then
    mkdir -p -- "$root$2"
  else
    touch -- "$root$2"
  fi
  mount --rbind -- "$1" "$root$2"
}

# layer SOURCE TARGET MODE: changes do not reach the source.
layer() {
  local layer=$root/.layers$2
  mkdir -p -- "$layer"/{upper,work} "$root$2"
  chmod "$3" "$layer/upper"
  mount -t overlay -o "lowerdir=$1,upperdir=$layer/upper,workdir=$layer/work" overlay "$root$2"
}

umask 022
echo "$name" >/proc/sys/kernel/hostname
mount -t tmpfs -o mode=755 root "$root"
for directory in /usr /bin /sbin /lib /lib64 /dev /sys "$JAVA_HOME"; do
  [[ ! -d $directory ]] || bind "$directory" "$directory"
done
mkdir "$root/proc"
mount -t proc proc "$root/proc"
mkdir -m 1777 "$root/tmp"
layer "$image" /opt/zeppelin 775
layer /etc /etc 755
bind "$dns" /dns
rm -f "$root"/etc/{hosts,nsswitch.conf,passwd}
ln -s /dns/hosts "$root/etc/hosts"
printf '%s: files\n' hosts passwd group >"$root/etc/nsswitch.conf"
echo "zeppelin:x:$user::/opt/zeppelin:/bin/false" >"$root/etc/passwd"
while (($#)); do
  bind "$1" "$2"
  shift 2
done

exec chroot "--userspec=$user" "--groups=$fs_group" "$root" env -C /opt/zeppelin bin/zeppelin.sh
