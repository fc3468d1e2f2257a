#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Types the procedures of the manual on simulated machines.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/drill.sh [--zeppelin DIR] [--from COMMIT] [--only CASE]

A used plain Zeppelin becomes three servers on simulated machines. They go through the procedures of
the manual, from the upgrade to the way back. After each, all notes, revisions, permissions, settings,
credentials and schedules are compared with what went in. The exit status is 0 if nothing differs.
This takes about 15 minutes, and needs root, sshd, systemd and a mounted cgroup v2.

  --only CASE      only this case of DrillIT, such as disksAreRolledBack, on a new cluster
  --zeppelin DIR   unpacked binary release, which is not changed (default: Zeppelin 0.10.0, assembled
                   from the Maven repository)
  --from COMMIT    install the module of this commit, 0.6.0 or later, and upgrade it to this build
                   (default: the last release)
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

zeppelin=''
first=''
only=''
while (($#)); do
  case $1 in
    -h | --help) usage && exit 0 ;;
    --zeppelin)
      [[ -d ${2:-}/lib ]] || fail "--zeppelin needs a release of Zeppelin, with a folder lib"
      zeppelin=$(cd -- "$2" && pwd)
      ;;
    --only)
      [[ -n ${2:-} ]] || fail "--only needs the name of a case"
      only="#$2"
      ;;
    --from) first=$("$root/dev/released-jar.sh" "${2:-}") ;;
    *) fail "unknown option '$1': see --help" ;;
  esac
  shift 2
done

command -v mvn >/dev/null || fail "mvn is not on the PATH: install Maven 3.10 or later"
# Without these, the test would be skipped, and pass.
"$root/dev/machine.sh" check
if [[ ! -x /usr/sbin/sshd || ! -x /lib/systemd/systemd ]] || ! findmnt -t cgroup2 >/dev/null; then
  fail "the machines need sshd, systemd and a mounted cgroup v2: install openssh-server and systemd"
fi
cd -- "$root"
exec mvn -q -B verify -Pfull -Dtest.limit.seconds=2100 "-Dit.test=DrillIT$only" \
  "-Dcluster.zeppelin=$zeppelin" "-Ddrill.first=$first"
