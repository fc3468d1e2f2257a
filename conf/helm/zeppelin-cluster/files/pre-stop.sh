#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Drains the server of this pod, and waits until the cluster can do without it. If the release has
# become too small for this pod, it also waits until the leader has removed the server.
# usage: pre-stop.sh DRAIN_FILE stay|restart

set -eu

file=$1

request() {
  echo "$1" >"$file.new"
  mv "$file.new" "$file"
}

# A pod that stops gets no new list of members, but the Service RELEASE-size-N is visible at once.
is_surplus() {
  size=${SERVER_POD##*-}
  while [ "$size" -ge 3 ]; do
    timeout 5 getent ahosts "${SERVER_POD%-*}-size-$size" | grep -qwF "$ZEPPELIN_LOCAL_IP" && return
    size=$((size - 1))
  done
  return 1
}

# Proxies need a moment to take the pod out of the Service, and DNS to add a name.
sleep 2
# The server deletes the file. The grace period of the pod limits the wait.
if is_surplus; then
  request leave
  while [ -e "$file" ] && is_surplus; do
    sleep 1
  done
  [ -e "$file" ] || exit 0
fi
request "$2"
while [ -e "$file" ]; do
  sleep 1
done
