#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Lets a Zeppelin start its interpreter processes as another user of the operating system.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: second-user.sh [OPTION]... ZEPPELIN_HOME PRIVATE...

Creates the user "paragraphs", and lets Zeppelin start all interpreter processes as this user,
through sudo. Run it as root on each machine, and again for each new release of Zeppelin.

PRIVATE are the files and folders that only the server may read: the secret or key,
zeppelin.cluster.dir, and those of logs, notes, the search index, recovery and backups.

  --conf DIR     Zeppelin's conf folder (default: ZEPPELIN_HOME/conf)
  --server USER  the user of the server (default: zeppelin)
USAGE
}

fail() {
  printf '%s: %s\n' "${0##*/}" "$*" >&2
  exit 1
}

conf='' server=zeppelin
while [[ ${1:-} == -* ]]; do
  case $1 in
    -h | --help) usage && exit 0 ;;
    --conf) conf=${2:-} ;;
    --server) server=${2:-} ;;
    *) fail "option '$1' is unknown: see '$0 --help'" ;;
  esac
  [[ -n ${2:-} ]] || fail "$1 needs a value"
  shift 2
done
if (($# < 2)); then
  usage >&2
  exit 2
fi
[[ -f $1/bin/interpreter.sh ]] || fail "$1 is not a Zeppelin release: it has no bin/interpreter.sh"
home=$(cd -- "$1" && pwd)
conf=${conf:-$home/conf}
shift
[[ $home =~ ^[A-Za-z0-9_./+-]+$ ]] ||
  fail "Zeppelin cannot run a script in $home: use a path without spaces and special characters"
if [[ ! $server =~ ^[A-Za-z_][A-Za-z0-9_.-]*$ ]] || ! id -- "$server" >/dev/null 2>&1; then
  fail "there is no user '$server': name the user of the server with --server"
fi
for path in "$conf/log4j.properties" "$@"; do
  [[ -e $path ]] || fail "$path does not exist: correct the path, or create it"
done
[[ -x /usr/bin/sudo ]] || fail "/usr/bin/sudo does not exist: install the package sudo"
((EUID == 0)) || fail "only root can create a user: run this script with sudo"

umask 022
id paragraphs >/dev/null 2>&1 || useradd --system --user-group --create-home paragraphs
install -m 440 /dev/stdin /etc/sudoers.d/zeppelin <<END
Defaults:$server !secure_path
$server ALL=(paragraphs) NOPASSWD:SETENV: ALL
END

chown -- "$server" "$conf" "$@"
chmod -- go= "$conf" "$@"
install -D -m 644 -t "$home/conf-paragraphs" -- "$conf"/log4j*.properties

# An administrator can have added variables.
[[ -e $home/bin/paragraphs.sh ]] || install -m 755 /dev/stdin "$home/bin/paragraphs.sh" <<'END'
#!/bin/bash
cd || exit
export ZEPPELIN_CONF_DIR=$ZEPPELIN_HOME/conf-paragraphs ZEPPELIN_LOG_DIR=$HOME/logs
# Otherwise, Zeppelin searches private directories for these files, and fails.
export ZEPPELIN_WAR=none ZEPPELIN_ANGULAR_WAR=none
# The process downloads its dependencies. The last argument is the name of the interpreter.
exec "$ZEPPELIN_HOME/bin/interpreter.sh" "$@" -l "$HOME/local-repo/${!#}"
END

runner="/usr/bin/sudo -n -E -H -u paragraphs $home/bin/paragraphs.sh"
grep -qsF -- "$runner" "$conf/zeppelin-env.sh" || cat >>"$conf/zeppelin-env.sh" <<END

export ZEPPELIN_INTERPRETER_REMOTE_RUNNER="$runner"
export ZEPPELIN_CLUSTER_INTERPRETER_CONF_ENVIRONMENT=false
END
printf '%s\n' "Restart the server and then all interpreters, and run doctor as $server"
