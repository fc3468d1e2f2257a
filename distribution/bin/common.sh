# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Functions for the scripts in this folder.

# Root folder of the unpacked archive. In the repository, it is the folder distribution.
root=$(cd -- "$(dirname -- "${BASH_SOURCE[0]}")/.." && pwd)

say() {
  printf '%s\n' "$*" >&2
}

fail() {
  say "${0##*/}: $*"
  exit 1
}

# require_java JAVA REMEDY: fails if this Java is too old for the module.
require_java() {
  local old='version "(1\.[0-9]|9|10)[."+]'
  # Unlike -version, this option starts no JVM.
  [[ ! $("$1" -fullversion 2>&1 </dev/null) =~ $old ]] ||
    fail "the module needs Java 11 or newer, but $1 is Java ${BASH_REMATCH[1]#1.}: $2"
}

# Sets module to the jar in the unpacked archive, or else to the build of this repository. Sets it to
# an empty text if there is neither.
find_module() {
  local jar builds=()
  for jar in {"$root"/lib,"${root%/distribution}"/zeppelin-cluster/target}/zeppelin-cluster-*.jar; do
    case $jar in
      *-sources.jar | *-javadoc.jar | *-tests.jar) ;;
      *) [[ ! -f $jar ]] || builds+=("$jar") ;;
    esac
  done
  ((${#builds[@]} < 2)) ||
    fail "several versions of the module exist (${builds[*]}): delete all but one"
  # shellcheck disable=SC2034 # used by the scripts
  module=${builds[0]:-}
}
