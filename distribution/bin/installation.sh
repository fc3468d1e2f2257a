# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Functions of install.sh and uninstall.sh, and the files that they write:
#
#   lib/zeppelin-cluster-VERSION.jar           the module
#   lib/zeppelin-cluster.process               the small jar that interpreter processes load
#   lib/zeppelin-cluster.installed             list of the installed jars, and the conf folder
#   conf/zeppelin-cluster-env.sh               -javaagent and settings
#   conf/zeppelin-cluster.options              secret settings, which no command line may show
#   conf/zeppelin-env.sh                       file of the user, with one added line
#   conf/zeppelin-env.sh.before-zeppelin-cluster   backup of the file of the user

# shellcheck source=distribution/bin/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

# With CDPATH, cd prints the new folder.
unset CDPATH

# Identifies the added line in zeppelin-env.sh.
mark='# zeppelin-cluster: install.sh added this line, uninstall.sh removes it'
# The path is relative to zeppelin-env.sh, so that conf can be moved, copied or linked.
# shellcheck disable=SC2016,SC2034 # expanded when Zeppelin reads it; used by the scripts
line='. "$(dirname -- "${BASH_SOURCE[0]}")/zeppelin-cluster-env.sh" '$mark

# Suffixes of temporary files. They do not end with .jar, because lib/* is a class path.
new=.zeppelin-cluster-new
old=.zeppelin-cluster-old

# open_home HOME [CONF]: checks the folder and finds the installed files of the module.
open_home() {
  [[ -d $1 ]] || fail "$1: there is no such folder: name the folder to which Zeppelin was unpacked"
  home=$(cd -- "$1" && pwd -P) || fail "$1 is not accessible: run this script as its owner"
  [[ -d $home/lib && -f $home/bin/common.sh && -f $home/bin/interpreter.sh ]] ||
    fail "$1 is no binary release of Zeppelin (lib, bin/common.sh or bin/interpreter.sh is" \
      "missing): name the folder to which a release was unpacked"
  lib=$home/lib
  marker=$lib/zeppelin-cluster.installed
  # shellcheck disable=SC2034 # used by the scripts
  process_jar=$lib/zeppelin-cluster.process
  jars=() recorded_conf=''
  [[ ! -f $marker ]] || read_marker
  if [[ -n ${2:-} ]]; then
    [[ -d $2 ]] || fail "--conf $2: there is no such folder: create it or name another one"
    conf=$(cd -- "$2" && pwd -P) || fail "--conf $2 is not accessible: run this script as its owner"
  else
    conf=${recorded_conf:-$home/conf}
    [[ -d $conf ]] || fail "there is no folder $conf: name Zeppelin's conf folder with --conf"
    conf=$(cd -- "$conf" && pwd -P) || fail "$conf is not accessible: run this script as its owner"
  fi
  if [[ -n $recorded_conf && $recorded_conf != "$conf" ]] &&
    [[ -f $recorded_conf/zeppelin-cluster-env.sh ]]; then
    fail "the module is installed with --conf $recorded_conf: use that, or uninstall it first"
  fi
  ours=$conf/zeppelin-cluster-env.sh
  # shellcheck disable=SC2034 # used by the scripts
  options=$conf/zeppelin-cluster.options
  # If zeppelin-env.sh is a link, its target is changed.
  env=$(follow "$conf/zeppelin-env.sh")
  # shellcheck disable=SC2034 # used by the scripts
  before=$env.before-zeppelin-cluster
}

read_marker() {
  local key value
  while IFS='=' read -r key value; do
    case $key:$value in
      jar:*/*) fail "$marker lists a jar '$value' outside of lib: remove this line" ;;
      jar:zeppelin-cluster-*.jar) jars+=("$value") ;;
      # Relative to ZEPPELIN_HOME, which may have been moved.
      conf:/*) recorded_conf=$value ;;
      conf:?*) recorded_conf=$home/$value ;;
      *) fail "$marker has an unknown line '$key=$value': use the release that wrote it" ;;
    esac
  done <"$marker"
}

# Prints the target of a chain of links, even if it does not exist.
follow() {
  local file=$1 target steps=0
  while [[ -L $file ]]; do
    ((++steps < 40)) || fail "$1 is part of a cycle of links: correct it"
    target=$(readlink -- "$file")
    [[ $target == /* ]] || target=${file%/*}/$target
    file=$target
  done
  printf '%s' "$file"
}

# Prints the jars of the module that install.sh has not installed.
foreign_jars() {
  local jar known
  for jar in "$lib"/zeppelin-cluster*.jar; do
    [[ -e $jar || -L $jar ]] || continue
    for known in ${jars[@]+"${jars[@]}"}; do
      [[ ${jar##*/} != "$known" ]] || continue 2
    done
    printf '%s\n' "$jar"
  done
}

has_mark() {
  [[ -f $env ]] && grep -qF -- "$mark" "$env"
}

# Prints a file without the added line. A missing newline at its end stays missing.
without_mark() {
  local text
  while IFS= read -r text; do
    [[ $text == *"$mark"* ]] || printf '%s\n' "$text"
  done <"$1"
  [[ $text == *"$mark"* ]] || printf '%s' "$text"
}

# Prints a file with the added line at its end.
with_line() {
  local text
  text=$(tail -c 2 -- "$1" && printf x)
  cat -- "$1"
  case $text in
    x | *[!\\]$'\n'x | $'\n'x) ;;
    # After a backslash at the end, the next line would belong to the same command.
    *\\$'\n'x) printf '\n' ;;
    *\\x) printf '\n\n' ;;
    *) printf '\n' ;;
  esac
  printf '%s\n' "$line"
}

require_writable() {
  local folder
  for folder in "$lib" "$conf" "${env%/*}"; do
    [[ -w $folder ]] || fail "$folder cannot be written to: run this script as the owner of $home"
  done
}

# Deletes the temporary files of a script that was killed.
sweep() {
  rm -f -- "$lib"/zeppelin-cluster*"$new" "$lib"/zeppelin-cluster*"$old" \
    "$ours$new" "$ours$old" "$options$new" "$options$old" "$env$new" "$env$old"
}
