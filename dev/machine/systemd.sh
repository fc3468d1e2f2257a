#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Becomes systemd. Only for 'dev/machine.sh systemd', which runs it on a machine, in further namespaces.

set -euo pipefail

(($$ == 1)) && [[ -d /run/faults ]] || exit 2
units=$1
# This /proc is still that of the machine.
read -r pid _ </proc/self/stat
printf '%d\n' "$pid" >/run/systemd.pid

# systemd gets no device, kernel setting or control group of the host, and cannot mount any.
umount --lazy /proc
mount -t proc proc /proc
mount --bind -o ro /proc/sys /proc/sys
umount --lazy /sys /dev
mount --rbind /run /run
for folder in /sys /dev /dev/shm /run/lock; do
  mkdir -p "$folder"
  mount -t tmpfs none "$folder"
done
mkdir -p /sys/fs/cgroup /run/base /run/none /var/tmp
mount -t cgroup2 none /sys/fs/cgroup
for device in null:3 zero:5 random:8 urandom:9; do
  mknod -m 666 "/dev/${device%:*}" c 1 "${device#*:}"
done
ln -s /proc/self/fd /dev/fd
touch /tmp/systemd.log
ln -s /tmp/systemd.log /dev/kmsg
for folder in /usr /bin /sbin /lib; do
  mount -o remount,bind,ro "$folder"
done

# Of the host's units, only those that order a shutdown.
cp /lib/systemd/system/{network,network-online,shutdown,final,poweroff,umount}.target \
  /lib/systemd/system/systemd-poweroff.service /run/base
for target in sysinit basic; do
  printf '[Unit]\nDefaultDependencies=no\n' >"/run/base/$target.target"
done
exec setpriv --bounding-set=-all,+chown,+dac_override,+fowner,+kill,+setuid,+setgid,+setpcap,+net_admin \
  env -i container=machine "SYSTEMD_UNIT_PATH=$units:/run/base" SYSTEMD_GENERATOR_PATH=/run/none \
  SYSTEMD_ENVIRONMENT_GENERATOR_PATH=/run/none /lib/systemd/systemd --system --unit=basic.target \
  --log-target=kmsg --show-status=no
