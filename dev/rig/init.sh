#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# The first process of the box. It runs in the new namespaces, and finds its root directory at /mnt.

set -euo pipefail

# pivot_root refuses a mount that the namespace has inherited.
mount --rbind /mnt /mnt
cd /mnt

# This /proc is still that of the host.
read -r pid _ </proc/self/stat
mount -t proc proc proc
mount -t sysfs sysfs sys
mount -t tmpfs -o mode=755 cgroup sys/fs/cgroup
while IFS=: read -r _ controllers _; do
  [[ -n $controllers ]] || continue
  mkdir "sys/fs/cgroup/${controllers#name=}"
  mount -t cgroup -o "${controllers/#name=/none,name=}" cgroup "sys/fs/cgroup/${controllers#name=}"
done </proc/self/cgroup

mount -t tmpfs -o mode=755 run run
mount -t tmpfs -o mode=755 dev dev
for device in null zero full random urandom tty; do
  touch "dev/$device"
  mount --bind "/dev/$device" "dev/$device"
done
mkdir dev/pts dev/shm
mount -t devpts -o newinstance,ptmxmode=666,mode=620,gid=5 devpts dev/pts
mount -t tmpfs shm dev/shm
ln -s pts/ptmx dev/ptmx
ln -s null dev/kmsg
ln -s /proc/self/fd dev/fd
ln -s fd/0 dev/stdin
ln -s fd/1 dev/stdout
ln -s fd/2 dev/stderr

pivot_root . media
hash -r
umount --lazy --no-mtab /media
mount --make-rshared /

# The bridge has no ports, so no packet leaves the box.
address=198.19.0.1
hostname rig
printf '%s\n' '127.0.0.1 localhost' "$address rig" >/etc/hosts
echo "nameserver $address" >/etc/resolv.conf
ip link set lo up
ip link add node type bridge
ip address add "$address/24" dev node
ip link set node up
ip route add default dev node

dockerd >/var/log/dockerd.log 2>&1 &
echo "$pid" >/var/log/init.pid
# With SIGCHLD ignored, orphans leave no zombies. The end of the output releases "up".
exec env --ignore-signal=CHLD sleep infinity >/dev/null 2>&1
