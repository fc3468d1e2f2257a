#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Drains the server of this pod, and waits until the cluster can do without it. Removes no member.
# usage: pre-stop.sh DRAIN_FILE stay|restart

set -eu

echo "$2" >"$1.new"
mv "$1.new" "$1"
# Proxies need a moment to take the pod out of the Service.
sleep 2
# The server deletes the file. The grace period of the pod limits the wait.
while [ -e "$1" ]; do
  sleep 1
done
