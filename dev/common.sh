# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Functions for the scripts in this folder, besides those of the scripts that the archive has.

# shellcheck source=distribution/bin/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/../distribution/bin/common.sh"

# Root folder of the repository.
root=${root%/distribution}

require_linux() {
  [[ $(uname -s) == Linux ]] ||
    fail "the servers need Linux, but this is $(uname -s): use a virtual machine or a container"
}

# Builds the packages with Maven and shows progress: maven MESSAGE [ARGUMENT]...
maven() {
  command -v mvn >/dev/null || fail "mvn is not on the PATH: install Maven 3.10 or later"
  say "$1 (the first time takes several minutes, because Maven downloads libraries)"
  shift
  local began=$SECONDS pid
  (cd "$root" && exec mvn -q -B -DskipTests "$@" package) >&2 &
  pid=$!
  # Ctrl-C does not reach a background process.
  trap 'kill "$pid" 2>/dev/null || true; exit 130' INT TERM
  while kill -0 "$pid" 2>/dev/null; do
    sleep 1
    (((SECONDS - began) % 10)) || say "  $((SECONDS - began)) s: Maven is running"
  done
  trap - INT TERM
  wait "$pid" || fail "Maven failed: see its error above"
}

# Prints the folder of the servers' JDK.
java_home() {
  local home=${SERVER_JAVA_HOME:-${JAVA_HOME:-}} java
  java=$(command -v "${home:+$home/bin/}java") ||
    fail "${home:+$home/bin/}java not found: install a JDK, or set SERVER_JAVA_HOME"
  java=$(readlink -f -- "$java")
  printf '%s' "${java%/bin/java}"
}
