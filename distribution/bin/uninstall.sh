#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Removes a module that install.sh has installed.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: uninstall.sh [OPTION]... ZEPPELIN_HOME

Restores the Zeppelin in ZEPPELIN_HOME to its state before install.sh. Later changes of
zeppelin-env.sh and the data of the cluster are kept. If there are such data, Zeppelin's own
settings from install.sh stay in effect, because the data need them: the key of the credentials,
for example. The lines of shiro.ini that need the module become comments.

  --conf DIR         Zeppelin's conf folder (default: the folder that install.sh used)
  --export DIR       first write the notes with their history, the settings and the credentials of
                     the stopped server to DIR, for a Zeppelin without the module
USAGE
}

# shellcheck source=distribution/bin/installation.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/installation.sh"

conf_option=''
export_option=''

mode() {
  # shellcheck disable=SC2012 # the mode is the first field
  ls -ld -- "$1" | cut -c 1-10
}

# True if nobody has changed zeppelin-env.sh since install.sh.
unchanged() {
  if [[ -f $before ]]; then
    [[ $(mode "$before") == "$(mode "$env")" ]] && with_line "$before" | cmp -s - "$env"
  else
    printf '%s\n' "$line" | cmp -s - "$env"
  fi
}

restore_env() {
  if has_mark; then
    if ! unchanged; then
      cp -p -- "$env" "$env$new"
      without_mark "$env" >"$env$new"
      touch -r "$env" "$env$new"
      mv -f -- "$env$new" "$env"
    elif [[ -f $before ]]; then
      # The backup is the original file, with its times and attributes.
      mv -f -- "$before" "$env"
    else
      rm -f -- "$env"
    fi
  fi
  rm -f -- "$before"
}

# Zeppelin does not start while shiro.ini names a class of the module.
disable_shiro_lines() {
  local file names class='org\.apache\.zeppelin\.clustering\.'
  file=$(follow "$conf/shiro.ini")
  [[ -f $file ]] || return 0
  names=$(sed -nE "s/^[[:space:]]*([A-Za-z0-9_]+)[[:space:]]*=[[:space:]]*$class.*/\1/p" "$file" |
    paste -s -d '|' -)
  [[ -n $names ]] || return 0
  cp -p -- "$file" "$file$new"
  sed -E "s/^[[:space:]]*(($names)[[:space:].=]|[^#;]*=[[:space:]]*[$]($names)[[:space:]]*\$)/#&/" \
    "$file" >"$file$new"
  mv -f -- "$file$new" "$file"
  say "The lines of $file that need the module are comments now"
}

# Prints zeppelin.cluster.dir. Fails if only zeppelin-site.xml has it.
data_dir() {
  local data=cluster text
  text=$(grep -s "' # zeppelin\.cluster\.dir\$" "$ours") || true
  if [[ $text =~ =\'(.*)\'\ # ]]; then
    data=${BASH_REMATCH[1]//"'\\''"/"'"}
  elif grep -qs 'zeppelin\.cluster\.dir' "$conf/zeppelin-site.xml"; then
    return 1
  fi
  [[ $data == /* ]] || data=$home/$data
  printf '%s' "$data"
}

export_data() {
  local data
  data=$(data_dir) || fail "zeppelin.cluster.dir is set in $conf/zeppelin-site.xml: run" \
    "'zeppelin-cluster export', then this script without --export (nothing was changed)"
  ZEPPELIN_CONF_DIR=$conf "$(dirname -- "${BASH_SOURCE[0]}")/zeppelin-cluster" export \
    --zeppelin "$home" -- "$data" "$export_option" ||
    fail "the export is not complete, so the module is still installed: correct the error above," \
      "or run this script without --export"
}

# Prints where the data of the cluster is, if there is any.
say_data() {
  local data outdated
  outdated="Do not delete it, it has the notes. Those in zeppelin.notebook.dir can be out of date, and"
  outdated+=" lack the newer revisions. Before you restart Zeppelin, follow"
  outdated+=" 'Back to a plain Zeppelin' in docs/installation.md:"
  [[ -n $export_option ]] || outdated+=" 'zeppelin-cluster export' writes the notes with their history, and"
  outdated+=" 'zeppelin-cluster restore' puts the export in place"
  if ! data=$(data_dir); then
    say "The data of the cluster is kept in zeppelin.cluster.dir (see $conf/zeppelin-site.xml)." \
      "If it contains the directory notes: $outdated"
    return
  fi
  if [[ -d $data/notes ]]; then
    say "The data of the cluster is kept in $data. $outdated"
  elif [[ -d $data ]]; then
    say "The data of the cluster is kept in $data: move it aside before you start a new cluster"
  fi
}

# True if the server has data, and install.sh has stored settings that are not the module's.
needs_settings() {
  local data
  [[ -f $ours ]] && { [[ -s $options ]] || grep -q "^  JAVA_OPTS+=.*' # " "$ours"; } || return 1
  ! data=$(data_dir) || [[ -d $data ]]
}

# Takes the agent and the module's settings out of the file that install.sh has written.
keep_settings() {
  cp -p -- "$ours" "$ours$new"
  sed -e "/' # zeppelin\.cluster\./d" -e 's/^\(zeppelin_cluster_agent=\).*/\1/' "$ours" >"$ours$new"
  mv -f -- "$ours$new" "$ours"
  rm -f -- "$before"
}

main() {
  local zeppelin='' kept='' named=false foreign name data restart=': restart Zeppelin if it is running'
  if (($# == 0)); then
    usage >&2
    exit 2
  fi
  while (($#)); do
    [[ ! $1 =~ ^--(conf|export)= ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
    case $1 in
      -h | --help)
        usage
        exit 0
        ;;
      --conf)
        [[ -n ${2:-} ]] || fail "$1 needs a value"
        conf_option=$2 && shift
        ;;
      --export)
        [[ -n ${2:-} ]] || fail "$1 needs a value"
        export_option=$2 && shift
        ;;
      -*) fail "option '$1' is unknown: see '$0 --help'" ;;
      *)
        ! $named || fail "only one ZEPPELIN_HOME is possible, but $zeppelin and $1 are given"
        zeppelin=$1 named=true
        ;;
    esac
    shift
  done
  $named || fail "ZEPPELIN_HOME is missing: see '$0 --help'"
  open_home "$zeppelin" "$conf_option"
  foreign=$(foreign_jars)
  # Also without the marker, because conf may have been copied from another Zeppelin.
  if [[ ! -f $marker && ! -f $ours ]] && ! has_mark; then
    [[ -z $foreign ]] ||
      fail "${foreign//$'\n'/ } was not installed by install.sh: remove it by hand" \
        "(nothing was changed)"
    [[ -z $export_option ]] || export_data
    [[ ! -w $lib || ! -w $conf ]] || sweep
    say "The module is not installed in $home: nothing to take out"
    return
  fi
  require_writable
  [[ -z $export_option ]] || export_data
  done=false
  trap '$done || say "${0##*/}: incomplete: correct the error above and run it again"' EXIT
  data=$(say_data 2>&1)
  # In reverse order, so that Zeppelin never refers to a missing file. The marker is deleted last,
  # so that an interrupted run can be repeated.
  disable_shiro_lines
  if needs_settings; then
    keep_settings
    kept="Zeppelin's own settings from install.sh are kept in $ours, which a line in $env reads"
    [[ ! -s $options ]] || kept+=". The secret ones are in $options"
  else
    restore_env
    rm -f -- "$ours" "$options"
  fi
  rm -f -- "$process_jar"
  for name in ${jars[@]+"${jars[@]}"}; do
    rm -f -- "$lib/$name"
  done
  sweep
  rm -f -- "$marker"
  done=true
  # A restart before the restore would serve outdated notes.
  [[ $data != *'Before you restart Zeppelin'* ]] || restart=''
  say "zeppelin-cluster is removed from $home$restart"
  [[ -z $kept ]] || say "$kept"
  [[ -z $data ]] || say "$data"
  [[ -z $foreign ]] || say "${foreign//$'\n'/ } was not installed by install.sh and is kept"
}

main "$@"
