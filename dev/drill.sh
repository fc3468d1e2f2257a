#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Rehearses installation, upgrade, disaster, backup and the way back, on this machine.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/drill.sh [--zeppelin DIR] [--from COMMIT]

A used plain Zeppelin becomes three servers. They are worked on and upgraded, lose two machines, are
recovered under other host names, backed up, restored elsewhere, and exported to a plain Zeppelin.
After each step, all notes, revisions, permissions, settings, credentials and schedules are compared
with what went in. This takes about five minutes. The exit status is 0 if nothing differs.

  --zeppelin DIR   unpacked binary release, which is not changed (default: Zeppelin 0.10.0, assembled
                   from the Maven repository)
  --from COMMIT    install the module of this commit, 0.5.0 or later, and upgrade it to this build
                   (default: the last release)
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

zeppelin=''
first=''
while (($#)); do
  case $1 in
    -h | --help) usage && exit 0 ;;
    --zeppelin)
      [[ -d ${2:-}/lib ]] || fail "--zeppelin needs a release of Zeppelin, with a folder lib"
      zeppelin=$(cd -- "$2" && pwd)
      ;;
    --from) first=$("$root/dev/released-jar.sh" "${2:-}") ;;
    *) fail "unknown option '$1': see --help" ;;
  esac
  shift 2
done

command -v mvn >/dev/null || fail "mvn is not on the PATH: install Maven 3.6.3 or later"
cd -- "$root"
exec mvn -q -B verify -Pfull -Dit.test=DrillIT "-Dcluster.zeppelin=$zeppelin" "-Ddrill.first=$first"
