#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Installs the module in a binary release of Zeppelin.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: install.sh [OPTION]... ZEPPELIN_HOME

Installs the module in the Zeppelin release that was unpacked to ZEPPELIN_HOME, or replaces an
installed version. Changes no file of the release. uninstall.sh restores the folder.
If the server would not start with the resulting settings, nothing is changed.

  --jar FILE         jar of the module (default: the jar in lib beside this folder; in the
                     repository, the jar that 'mvn -DskipTests package' builds)
  --set KEY=VALUE    setting, as in zeppelin-site.xml; may be repeated. Settings of an earlier run
                     stay unless they are set again
  --set-from FILE    settings from a file, one KEY=VALUE in each line; - reads standard input. Use
                     this for passwords and keys: they do not appear on a command line, and only the
                     owner of the conf folder can read them
  --unset KEY        removes a setting of an earlier run; may be repeated
  --conf DIR         Zeppelin's conf folder (default: ZEPPELIN_HOME/conf)
  --no-verify        check neither this Zeppelin nor the settings, as for an image of another machine

In a Zeppelin that was built with -Pcluster, it only stores the settings.
USAGE
}

# shellcheck source=distribution/bin/installation.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/installation.sh"

server_script=$(dirname -- "${BASH_SOURCE[0]}")/zeppelin-cluster-server.sh
jar=''
conf_option=''
conf_variable=${ZEPPELIN_CONF_DIR:-}
verify=true
# True for a Zeppelin that was built with this version of the module.
built_in=false
set_options=()
# Settings of Zeppelin from --set-from.
hidden_options=()
unset_keys=()
key_form='^zeppelin(\.[A-Za-z0-9_-]+)+$'
# A conf folder with the resulting settings, for the check.
trial=''

# ---- The module.

check_module() {
  [[ -f $jar ]] ||
    fail "--jar $jar: there is no such file: use the jar in the archive of a release, or run 'mvn" \
      "-DskipTests package' in the repository"
  [[ -r $jar ]] || fail "--jar $jar cannot be read: run this script as a user who can read it"
  # In a jar, the names of the entries are not compressed.
  LC_ALL=C grep -q 'org/apache/zeppelin/clustering/hooks/Agent\.class' "$jar" ||
    fail "--jar $jar is not the module: use the zeppelin-cluster-VERSION.jar of a release or of" \
      "'mvn -DskipTests package'"
}

# Sets version, from the name of the file or from its manifest.
find_version() {
  local name=${jar##*/}
  version=''
  if [[ $name =~ ^zeppelin-cluster-([0-9].*)\.jar$ ]]; then
    version=${BASH_REMATCH[1]}
  elif command -v unzip >/dev/null; then
    version=$(unzip -p "$jar" META-INF/MANIFEST.MF 2>/dev/null | tr -d '\r' |
      sed -n 's/^Implementation-Version: //p') || true
  fi
  [[ $version =~ ^[0-9][A-Za-z0-9._+-]*$ ]] ||
    fail "the version of $jar is unknown: rename it to zeppelin-cluster-VERSION.jar"
}

# Runs the "verify" command of the module. Skipped without Java.
ask_module() {
  local java=java java_home said
  # Zeppelin reads this file at each start, and it can select another Java.
  java_home=$(
    set +eu
    export ZEPPELIN_HOME=$home ZEPPELIN_CONF_DIR=$conf
    # shellcheck source=/dev/null
    [[ ! -r $conf/zeppelin-env.sh ]] || . "$conf/zeppelin-env.sh" >/dev/null 2>&1 </dev/null
    printf '%s' "${JAVA_HOME:-}"
  )
  [[ -z $java_home ]] || java=$java_home/bin/java
  if ! command -v "$java" >/dev/null; then
    say "$java was not found, so neither Zeppelin nor the settings are checked"
    return
  fi
  require_java "$java" "set JAVA_HOME in $conf/zeppelin-env.sh"
  if ! said=$("$java" -jar "$jar" verify "$home" 2>&1 </dev/null); then
    say "$said"
    fail "the module does not support $home: see above. It was not installed (--no-verify skips" \
      "this check)"
  fi
  ! LC_ALL=C grep -q 'clustering/cli/SettingsCommand\.class' "$jar" || try_settings "$java"
}

# try_settings JAVA: lets the module read the resulting settings, from a temporary conf folder.
try_settings() {
  local file said status=0 keys data=''
  # Paragraphs can change the files of the server's user in /tmp.
  trial=$(mktemp -d "${HOME:-/nonexistent}/.zeppelin-cluster.XXXXXX" 2>/dev/null || mktemp -d)
  trap 'rm -rf -- "$trial"' EXIT
  { [[ ! -f $ours ]] || cat -- "$ours"; } >"$trial/${ours##*/}"
  hidden_settings >"$trial/${options##*/}"
  {
    printf 'ZEPPELIN_CONF_DIR=%s\n' "$(quote "$conf")"
    if [[ ! -f $env ]]; then
      printf '%s\n' "$line"
    elif grep -qxF -- "$line" "$env"; then
      cat -- "$env"
    else
      without_mark "$env" >"$trial/users-env"
      with_line "$trial/users-env"
    fi
    printf '\nZEPPELIN_CONF_DIR=%s\n' "$(quote "$trial")"
  } >"$trial/zeppelin-env.sh"
  for file in "$conf"/*; do
    [[ -e $trial/${file##*/} ]] || ln -s -- "$file" "$trial/"
  done
  read -r -a keys <<<"$(changed_keys)"
  ! is_among zeppelin.cluster.dir ${keys[@]+"${keys[@]}"} ${unset_keys[@]+"${unset_keys[@]}"} ||
    data=$(data_folder "$1")
  write_ours >"$trial/${ours##*/}"
  said=$(ZEPPELIN_CONF_DIR=$trial ZEPPELIN_REAL_CONF_DIR=$conf "$1" -jar "$jar" settings "$home" \
    --check ${keys[@]+"${keys[@]}"} 2>&1 </dev/null) || status=$?
  [[ -z $said ]] || say "${said//"$trial"/"$conf"}"
  [[ $said != *'Paragraphs would not run'* ]] ||
    fail "paragraphs need a change or your decision, so nothing was changed: see above"
  ((status != 3)) || fail "the storage needs your decision, and nothing was changed"
  # An upgrade must work also if the settings are in the environment of a service.
  ((status == 0)) || [[ -f $ours && ${#keys[@]} == 0 && ${#unset_keys[@]} == 0 ]] ||
    fail "the settings are refused, and nothing was changed: correct them with --set or --unset" \
      "(--no-verify skips this check)"
  [[ -z $data || ! -f $data/member || -f $(data_folder "$1")/member ]] ||
    fail "the server would start without its data in $data, so nothing was changed: stop the" \
      "server, and move this folder to the new zeppelin.cluster.dir first"
  rm -rf -- "$trial"
}

# data_folder JAVA: prints zeppelin.cluster.dir with the settings of the temporary conf folder.
data_folder() {
  local data
  data=$(ZEPPELIN_CONF_DIR=$trial "$1" -jar "$jar" settings "$home" 2>/dev/null </dev/null |
    sed -n 's/^zeppelin\.cluster\.dir=\(.*\)  # .*/\1/p') || true
  printf '%s' "${data:-$home/cluster}"
}

# ---- Settings. Each line ends with the key in a comment, so that a later run can replace it.

quote() {
  printf "'%s'" "${1//\'/\'\\\'\'}"
}

# Prints the line of a setting.
setting() {
  local key=${1%%=*} value=${1#*=} name
  case $key in
    zeppelin.cluster.*)
      name=$(printf '%s' "$key" | LC_ALL=C tr 'a-z.' 'A-Z_')
      printf '  export %s=%s # %s' "$name" "$(quote "$value")" "$key"
      ;;
    # The environment variables of Zeppelin's own settings cannot be derived from their keys.
    *) printf '  JAVA_OPTS+=%s # %s' "$(quote " -D$key=$value")" "$key" ;;
  esac
}

trim() {
  local text=${1#"${1%%[![:space:]]*}"}
  printf '%s' "${text%"${text##*[![:space:]]}"}"
}

# Prints a key in the spelling in which it is stored. Those of the module have no case.
key_of() {
  local key lower
  key=$(trim "$1")
  lower=$(printf '%s' "$key" | LC_ALL=C tr 'A-Z_-' 'a-z..')
  [[ $lower != zeppelin.cluster.* ]] || key=$lower
  printf '%s' "$key"
}

# Sets option to KEY=VALUE. Spaces around the value count only in "KEY=VALUE" of Zeppelin's own
# settings, because they can be part of a password.
parse_option() {
  local key value=${1#*=}
  option=$1
  [[ $1 == *=* ]] || return 0
  key=$(key_of "${1%%=*}")
  [[ $key != zeppelin.cluster.* && ${1%%=*} != *[[:space:]] ]] || value=$(trim "$value")
  option=$key=$value
}

# Prints a file in UTF-8, without a byte order mark, and with line feeds. It can be a pipe with
# secrets, so it is read once, and kept in memory.
saved_text() {
  local content text
  content=$(base64 <"$1")
  case $content in
    //[4-7]* | /v[89+/]*) text=$(printf '%s' "$content" | base64 -d | iconv -f UTF-16 -t UTF-8) || return ;;
    *) text=$(printf '%s' "$content" | base64 -d) ;;
  esac
  text=${text#$'\xef\xbb\xbf'} text=${text//$'\r\n'/$'\n'}
  printf '%s' "${text//$'\r'/$'\n'}"
}

# read_settings FILE. Its messages never contain a line of the file, because lines can be secret.
read_settings() {
  local content text option key number=0 file=$1 where LC_ALL=C
  [[ $file != - ]] || file=/dev/stdin
  [[ -r $file && ! -d $file ]] || fail "--set-from $1: the file cannot be read: use another file, or -"
  content=$(saved_text "$file") || fail "--set-from $1: unknown encoding: save the file as UTF-8"
  [[ -n $content ]] || say "--set-from $1: the file is empty, so it sets nothing"
  while IFS= read -r text; do
    where="--set-from $1, line $((++number))"
    [[ ! $text =~ ^[[:space:]]*([#\;!]|$) ]] || continue
    [[ ! $text =~ ^[[:space:]]*export[[:space:]](.*) ]] || text=${BASH_REMATCH[1]}
    parse_option "$text"
    key=${option%%=*}
    [[ $option == *=* ]] || fail "$where: there is no '=': each line should be KEY=VALUE"
    [[ $key =~ $key_form ]] ||
      fail "$where: the text before '=' is no setting of Zeppelin: each line should be KEY=VALUE," \
        "with the dots and the case that the key has in zeppelin-site.xml"
    [[ $option != *[[:cntrl:]]* ]] || fail "$where: the value of $key contains a control character"
    case $key in
      # The module's own settings contain only names of secret files, no secrets.
      zeppelin.cluster.*) set_options+=("$option") ;;
      *)
        hidden_options+=("$option")
        case ${option#*=} in
          '') say "$where: the value of $key is empty" ;;
          [\ \"\']* | *' ' | *' #'*)
            say "$where: the quotes, spaces or comment around the value of $key are part of it"
            ;;
          *[!\ -~]*)
            say "$where: the value of $key has characters outside of ASCII: check it for" \
              "typographic quotes and no-break spaces"
            ;;
        esac
        ;;
    esac
  done < <(printf '%s\n' "$content")
}

# Prints the keys to which this run gives another value, and those that it cannot unset. A stored
# value is not refused again: a running server may rely on it.
changed_keys() {
  local option key
  for option in ${set_options[@]+"${set_options[@]}"}; do
    grep -qsxF -- "$(setting "$option")" "$ours" || printf '%s ' "${option%%=*}"
  done
  for option in ${hidden_options[@]+"${hidden_options[@]}"}; do
    grep -qsxFf <(hidden_setting "$option") -- "$options" || printf '%s ' "${option%%=*}"
  done
  for key in ${unset_keys[@]+"${unset_keys[@]}"}; do
    is_stored "$key" || printf '%s ' "$key"
  done
}

is_stored() {
  grep -qsi -- "' # $1\$" "$ours" || grep -qsF -- "\"-D$1=" "$options"
}

# is_among KEY OPTION...: true if one of the options sets the key.
is_among() {
  local key=$1 option
  shift
  for option in "$@"; do
    [[ ${option%%=*} != "$key" ]] || return 0
  done
  return 1
}

# Prints the JVM options for the options file. Those of earlier runs come first.
hidden_settings() {
  local text key option
  if [[ -f $options ]]; then
    while IFS= read -r text || [[ -n $text ]]; do
      key=${text#'"-D'} key=${key%%=*}
      is_among "$key" ${set_options[@]+"${set_options[@]}"} \
        ${hidden_options[@]+"${hidden_options[@]}"} ${unset_keys[@]+"${unset_keys[@]}"} ||
        printf '%s\n' "$text"
    done <"$options"
  fi
  for option in ${hidden_options[@]+"${hidden_options[@]}"}; do
    hidden_setting "$option"
  done
}

hidden_setting() {
  local value=${1#*=}
  value=${value//\\/\\\\} value=${value//\"/\\\"}
  printf '"-D%s=%s"\n' "${1%%=*}" "$value"
}

check_settings() {
  local option key value
  for option in ${set_options[@]+"${set_options[@]}"}; do
    key=${option%%=*} value=${option#*=}
    case $(printf '%s' "$key" | LC_ALL=C tr '[:upper:]' '[:lower:]') in
      zeppelin.cluster.*) ;;
      *password* | *secret* | *encryptkey* | *accesskey* | *-token)
        fail "--set $key: all users of this machine could read this value on the command line:" \
          "give it with --set-from"
        ;;
    esac
    [[ $option == ?*=* ]] || fail "--set $option: it should be KEY=VALUE"
    [[ $key =~ $key_form ]] ||
      fail "--set $option: '$key' is no setting of Zeppelin: its name must start with zeppelin."
    [[ $value != *[[:cntrl:]]* ]] || fail "--set $key: the value must be one line of text"
    # Zeppelin's scripts split the JVM options at each space.
    [[ $key == zeppelin.cluster.* || $value =~ ^[A-Za-z0-9_./:,@%+=-]*$ ]] ||
      fail "--set $option: this value is possible only in $conf/zeppelin-site.xml: set it there"
  done
  printf '%s\n' ${set_options[@]+"${set_options[@]}"} ${hidden_options[@]+"${hidden_options[@]}"} |
    LC_ALL=C sort -u | cut -d = -f 1 | uniq -d |
    sed 's/$/ is given with several values, and only one counts/' >&2
  for key in ${unset_keys[@]+"${unset_keys[@]}"}; do
    [[ $key =~ $key_form ]] ||
      fail "--unset needs only the name of a setting, which starts with zeppelin."
    ! is_among "$key" ${set_options[@]+"${set_options[@]}"} \
      ${hidden_options[@]+"${hidden_options[@]}"} || fail "$key is both set and unset: choose one"
    is_stored "$key" ||
      say "--unset $key: this script has not set it. 'zeppelin-cluster settings' shows where" \
        "each value is set"
  done
}

# Prints the lines of all settings. Those of earlier runs come first.
settings() {
  local text option inside=false lines=() key i
  if [[ -f $ours ]]; then
    while IFS= read -r text || [[ -n $text ]]; do
      text=${text%$'\r'}
      case $text in
        '  # Settings'*) inside=true ;;
        fi) inside=false ;;
        *)
          $inside || continue
          if [[ $text != *"' # "* ]]; then
            # Edited by hand.
            lines+=("$text")
            continue
          fi
          # Release 0.2.0 has stored keys as they were typed.
          key=$(key_of "${text##*"' # "}")
          is_among "$key" ${hidden_options[@]+"${hidden_options[@]}"} \
            ${unset_keys[@]+"${unset_keys[@]}"} || lines+=("${text%"' # "*}' # $key")
          ;;
      esac
    done <"$ours"
  fi
  for option in ${set_options[@]+"${set_options[@]}"}; do
    key=${option%%=*}
    for ((i = 0; i < ${#lines[@]}; i++)); do
      [[ ${lines[i]} != *"' # $key" ]] || break
    done
    lines[i]=$(setting "$option")
  done
  ((${#lines[@]} == 0)) || printf '%s\n' "${lines[@]}"
}

# ---- Written files.

# Uses JAVA_OPTS, because a later line of the user may replace ZEPPELIN_JAVA_OPTS.
write_ours() {
  cat <<'OURS'
# Written by install.sh of zeppelin-cluster and read by zeppelin-env.sh. To change a setting, run
# install.sh again with --set or --unset. It overwrites this file.

# Java reads this file itself, so that its content does not appear on the command line.
zeppelin_cluster_options=$(cd -- "${BASH_SOURCE[0]%/*}" && pwd)/zeppelin-cluster.options

OURS
  sed '1,/^$/d' "$server_script"
  local agent=" -javaagent:\${ZEPPELIN_HOME:-}/lib/zeppelin-cluster-$version.jar"
  ! $built_in || agent=''
  cat <<OURS

zeppelin_cluster_agent="$agent"
if [[ -n \${JAVA_OPTS:-} ]]; then
  JAVA_OPTS=\${JAVA_OPTS//"\$zeppelin_cluster_agent"/}
  JAVA_OPTS=\${JAVA_OPTS//" @\$zeppelin_cluster_options"/}
fi
# These settings are for the server only. Up to Zeppelin 0.11, an interpreter process would start
# the old cluster mode if it had zeppelin.cluster.addr.
if \$zeppelin_cluster_server; then
  JAVA_OPTS=\${JAVA_OPTS:-}\$zeppelin_cluster_agent
  [[ ! -f \$zeppelin_cluster_options ]] || JAVA_OPTS+=" @\$zeppelin_cluster_options"
  # Settings
OURS
  settings
  cat <<'OURS'
fi
unset zeppelin_cluster_{agent,options,server}
OURS
}

# write_marker JAR...: prints the file that lists the installed files.
write_marker() {
  $built_in || printf 'jar=%s\n' "$@"
  case $conf in
    "$home"/*) printf 'conf=%s\n' "${conf#"$home"/}" ;;
    *) printf 'conf=%s\n' "$conf" ;;
  esac
}

# ---- Steps. If a step fails, the changes of all earlier steps are undone.

done=true
placed=()
kept_before=false

# keep FILE BACKUP: creates a hard link, which preserves all attributes, or else a copy.
keep() {
  ln -f -- "$1" "$2" 2>/dev/null || cp -p -- "$1" "$2"
}

# put FILE: replaces the file by its prepared new version.
put() {
  [[ ! -e $1 ]] || keep "$1" "$1$old"
  placed+=("$1")
  mv -f -- "$1$new" "$1"
}

# put_link NAME FILE: replaces the file by a link to another one in lib, or else by a copy.
put_link() {
  ln -s -- "$1" "$2$new" 2>/dev/null || cp -p -- "$lib/$1" "$2$new"
  put "$2"
}

# drop FILE: deletes the file.
drop() {
  keep "$1" "$1$old"
  placed+=("$1")
  rm -f -- "$1"
}

undo() {
  local i file
  # Do not interrupt this.
  trap '' INT TERM HUP
  set +e
  for ((i = ${#placed[@]} - 1; i >= 0; i--)); do
    file=${placed[i]}
    if [[ -e $file$old ]]; then
      mv -f -- "$file$old" "$file"
    else
      rm -f -- "$file"
    fi
  done
  ! $kept_before || rm -f -- "$before"
  sweep
  say "${0##*/}: failed, and $home is as it was before: correct the error above and try again"
}

finish() {
  local status=$?
  $done || undo
  exit "$status"
}

# Only the user that runs Zeppelin may read the options file. This is the owner of the conf folder.
# In a package, that belongs to root; then it is the owner of the place for the cluster's data.
# If that is root too, the file keeps its owner.
prepare_options() {
  local owned=$conf data
  (umask 077 && : >"$options$new")
  chmod 600 "$options$new"
  if ((EUID == 0)); then
    data=$(ours=$ours$new value_of zeppelin.cluster.dir)
    [[ $data == /* ]] || data=$home/${data:-cluster}
    if [[ -O $conf ]]; then
      owned=$data
      while [[ ! -d $owned/ ]]; do owned=${owned%/*}; done
    fi
    owned+=/
    [[ ! -O $owned || ! -f $options ]] || owned=$options
    chown --reference="$owned" "$options$new"
  fi
  hidden_settings >"$options$new"
}

prepare_env() {
  if [[ ! -e $env ]]; then
    # A backup of a file that was removed meanwhile.
    rm -f -- "$before"
    printf '%s\n' "$line" >"$env$new"
    chmod 644 "$env$new"
    return
  fi
  # Copied to preserve mode and owner.
  cp -p -- "$env" "$env$new"
  if has_mark; then
    # A user has changed our line.
    without_mark "$env" >"$env$old"
    with_line "$env$old" >"$env$new"
    rm -f -- "$env$old"
  else
    with_line "$env" >"$env$new"
    keep "$env" "$before"
    kept_before=true
  fi
  if bash -n "$env" 2>/dev/null && ! bash -n "$env$new" 2>/dev/null; then
    fail "$env ends with an incomplete command: complete it, because the line for the module is" \
      "added after it"
  fi
}

# put_jars NAME
put_jars() {
  local small
  small=$(dirname -- "$jar")/${process_jar##*/}
  cp -- "$jar" "$lib/$1$new"
  chmod 644 "$lib/$1$new"
  put "$lib/$1"
  if [[ -f $small ]]; then
    cp -- "$small" "$process_jar$new"
    chmod 644 "$process_jar$new"
    put "$process_jar"
  else
    # Up to release 0.6.0, processes can load the module in its place.
    put_link "$1" "$process_jar"
    [[ $version == 0.[0-6].* ]] ||
      say "$small is missing, so interpreter processes lose more in a failover: install from the archive"
  fi
}

install_module() {
  local name=zeppelin-cluster-$version.jar previous=''
  trap finish EXIT
  trap 'exit 130' INT TERM HUP
  sweep
  done=false

  # Written first, so that an interrupted installation can be found and continued.
  write_marker "$name" ${jars[@]+"${jars[@]}"} >"$marker$new"
  chmod 644 "$marker$new"
  put "$marker"

  # Same permissions as the user's file.
  if [[ -e $env ]]; then
    cp -p -- "$env" "$ours$new"
  else
    : >"$ours$new"
    chmod 644 "$ours$new"
  fi
  write_ours >"$ours$new"

  if [[ -f $options || ${#hidden_options[@]} -gt 0 ]]; then
    prepare_options
    put "$options"
  fi
  $built_in || put_jars "$name"
  put "$ours"
  # From here on, Zeppelin uses the module.
  if ! { [[ -f $env ]] && grep -qxF -- "$line" "$env"; }; then
    prepare_env
    put "$env"
  fi
  for previous in ${jars[@]+"${jars[@]}"}; do
    [[ $previous != "$name" && -e $lib/$previous ]] || continue
    drop "$lib/$previous"
  done
  write_marker "$name" >"$marker$new"
  chmod 644 "$marker$new"
  mv -f -- "$marker$new" "$marker"
  done=true
  sweep
}

main() {
  local zeppelin='' named=false foreign file option
  if (($# == 0)); then
    usage >&2
    exit 2
  fi
  while (($#)); do
    [[ ! $1 =~ ^--(jar|set|set-from|unset|conf)= ]] || set -- "${1%%=*}" "${1#*=}" "${@:2}"
    case $1 in
      --jar | --set | --set-from | --unset | --conf) [[ -n ${2:-} ]] || fail "$1 needs a value" ;;
    esac
    case $1 in
      -h | --help)
        usage
        exit 0
        ;;
      --jar) jar=$2 && shift ;;
      --set) parse_option "$2" && set_options+=("$option") && shift ;;
      --unset) unset_keys+=("$(key_of "$2")") && shift ;;
      --set-from) read_settings "$2" && shift ;;
      --conf) conf_option=$2 && shift ;;
      --no-verify) verify=false ;;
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
  if [[ -z $jar ]]; then
    find_module
    jar=$module
    [[ -n $jar ]] ||
      fail "$root has no jar of the module: unpack the archive of the release again, or run 'mvn" \
        "-DskipTests package' in the repository"
  fi
  check_module
  find_version
  check_settings
  foreign=$(foreign_jars)
  [[ $foreign != "$lib/zeppelin-cluster-$version.jar" || ! -f $home/bin/${server_script##*/} ]] ||
    built_in=true
  [[ -z $foreign ]] || $built_in ||
    fail "${foreign//$'\n'/ } exists and was not installed by this script. If this Zeppelin was" \
      "built with the module, use its own zeppelin-cluster/bin/install.sh. If the file was added by hand, remove it" \
      "(nothing was changed)"
  for file in "$marker" "$ours" "$options" "$env" "$lib/zeppelin-cluster-$version.jar"; do
    [[ ! -d $file ]] || fail "$file is a folder, but must be a file: remove it"
  done
  [[ ! -e $env || -r $env ]] || fail "$env cannot be read: run this script as the owner of $home"
  require_writable
  ! $verify || ask_module
  install_module
  say "zeppelin-cluster $version is installed in $home: restart Zeppelin to use it"
  [[ ! -f $conf/interpreter.json ]] ||
    say "If this server brings notes into a new cluster, their work is held on this machine, because" \
      "it may need its files and packages: see 'zeppelin-cluster homes --help'"
  [[ ${conf_variable:-$conf} -ef $conf ]] ||
    say "The settings are in $conf, but ZEPPELIN_CONF_DIR names another folder. If Zeppelin starts" \
      "with that, run uninstall.sh, and install again with --conf $conf_variable"
  # Zeppelin's scripts do not quote paths.
  [[ $home != *[[:space:]]* ]] ||
    say "Zeppelin's own scripts fail in a path with a space: start Zeppelin through a link" \
      "without one, such as: ln -s $(quote "$home") /opt/zeppelin"
  [[ $conf == "$home"/* || -e $home/cluster || -z $(find "$home" -prune -user 0) ]] ||
    [[ -n $(value_of zeppelin.cluster.dir) ]] ||
    say "$home belongs to root, so no other user can keep the cluster's data there: name a" \
      "folder of Zeppelin's user, as with --set zeppelin.cluster.dir=/var/lib/zeppelin/cluster"
}

# value_of KEY: prints a setting of the module from this script, or else from zeppelin-site.xml.
value_of() {
  sed -n "s/^  export [A-Z_]*='\(.*\)' # $1\$/\1/p" "$ours" | grep . ||
    { tr -d '[:space:]' <"$conf/zeppelin-site.xml"; } 2>/dev/null |
    sed -n "s|.*<name>$1</name><value>\([^<]*\)<.*|\1|p" || true
}

main "$@"
