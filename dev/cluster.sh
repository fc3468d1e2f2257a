#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs a cluster of Zeppelin servers on this machine, for trials and tests.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/cluster.sh COMMAND [OPTION]...

  up            start the servers and wait until they answer
  down          stop the servers and the interpreter processes that they started
  status        show the servers
  start N       start server N again after kill or stop
  stop N        stop server N (SIGTERM) and wait until it has ended; its interpreter processes end
                too, unless it was drained
  drain N       move the notes and interpreter processes of server N to other servers, and wait
                until it has none; then it can be stopped without an effect on users
  undrain N     make server N available for work again
  add           start another server and add it to the cluster
  remove N      remove server N from the cluster; it must be drained or stopped
  lead N        make server N the leader
  kill N        kill server N (SIGKILL); its interpreter processes keep running
  pause N       suspend server N (SIGSTOP)
  resume N      continue server N (SIGCONT)
  logs N        show the end of server N's log

after "up --machines":
  unplug N      lose all packets from and to machine N; no sender gets an error
  plug N        deliver them again
  power-off N   end all processes of machine N; it sends no further packet, not even a reset
  boot N        start machine N and its server after power-off, with its disk and an empty /tmp
  fsync N MILLIS|hang     delay each fsync on machine N, until 0 or the next boot; needs gcc
  memory N MIB|unlimited  limit the memory of machine N, also after a boot; needs cgroup v1
  run N TEXT    run TEXT with bash on machine N, as the user of the server
With --hadoop, N can be "hadoop" for unplug, plug and run.

for every command:
  --dir DIR        folder for all files of this cluster (default: target/cluster)
for up:
  --servers N      number of servers (default: 3; with --plain 1)
  --port P         server n listens on http://localhost:(P+n-1) (default: 18080);
                   its Raft port is P+1000+n-1, its service port P+2000+n-1
  --zeppelin DIR   unpacked binary release, which is not changed (default: Zeppelin 0.10.0,
                   assembled from the Maven repository); a release that was built with -Pcluster
                   contains the module and runs without a -javaagent
  --shiro FILE     shiro.ini, for servers with logins
  --set KEY=VALUE  setting for all servers, as in zeppelin-site.xml; may be repeated;
                   N:KEY=VALUE is for server N only
  --interpreter DIR  additional interpreter; replaces an interpreter of Zeppelin whose folder has
                   the same name
  --module N:JAR   build of the module for server N, such as an older release; may be repeated
                   (default: the build of this repository)
  --storage DIR    the servers get the client and the keys for the S3 server or HDFS that
                   dev/storage.sh has started in DIR; not with --machines
  --plain          without the module and its settings
  --hosts A,B,...  server 1 listens on and announces address A, server 2 address B, and so on
                   (default: 127.0.0.1 for all)
  --names A,B      with --hosts: the host name of server n is An, and that of its interpreter
                   processes is Bn; each JVM must be able to resolve them (default: the address)
  --netns NAME     server n and its interpreter processes run in the network namespace NAMEn of
                   ip-netns(8)
  --machines       server n runs on a simulated machine with the address 198.18.S.n, and its own
                   network, process table, host name, /etc/hosts, /tmp and ordinary user; needs
                   root. Its disk /var/lib/zeppelin is DIR/nN. Put files that settings name into
                   DIR/shared, which has the same path on all machines
  --cpu PERCENT    with --machines: each machine gets this share of one core; needs cgroup v1
  --debian-hosts   with --machines: the servers are named machine1 and so on, /etc/hosts maps the own
                   name to 127.0.1.1, and each machine has a bridge with the same address, as with
                   Docker. zeppelin.cluster.bind and ZEPPELIN_LOCAL_IP are not set
  --hadoop         with --machines: an empty HDFS and YARN run on the further machine "hadoop", which
                   cannot see the files of the servers. Its disk is DIR/hadoop. All machines have
                   Hadoop's client, and the Spark of SPARK_HOME. Needs --zeppelin with its plugins,
                   and Java 17 in SERVER_JAVA_HOME
  --kerberos       with --hadoop: that machine has a KDC, and YARN checks ACLs. The servers get the
                   keytab of the principal zeppelin, which may impersonate all users
  --subnet S       with --machines: 0 to 255 (default: that of the earlier cluster, or a free one)
  --fresh          first delete the files of an earlier cluster in DIR
for up and start, --env also for boot (a later start does not remember them; both may be repeated):
  --env NAME=VALUE  environment variable of the servers, which inherit no ZEPPELIN_ variable
  --cgroup DIR      the servers and their interpreter processes run in this control group
for start, without --machines:
  --zeppelin DIR   another release of Zeppelin, for this start only
for down:
  --kill           kill all processes (SIGKILL); without it, the last servers wait 10 s for a majority
for status:
  --json           print a list of {"n","url","pid","cluster","state"}
for drain:
  --restart-processes  end idle interpreter processes; without it, other servers manage them
  --wait SECONDS       maximum time to wait (default: 900)
for logs:
  --follow         keep showing new lines

SERVER_JAVA_HOME names the JDK of the servers (default: JAVA_HOME). It needs Java 11 or newer.
ZEPPELIN_MEM (default -Xmx512m) and ZEPPELIN_JAVA_OPTS set the JVM options of the servers.
ZEPPELIN_INTP_MEM (default -Xmx256m) and ZEPPELIN_INTP_JAVA_OPTS set those of the interpreter
processes. {n} in the two _OPTS is replaced by the number of the server.
If CLUSTER_TURNS names a file, up, start, boot and add lock it, so that one start runs at a time.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
require_linux
# shellcheck source=dev/machine/servers.sh
source "$root/dev/machine/servers.sh"
# shellcheck source=dev/machine/hadoop.sh
source "$root/dev/machine/hadoop.sh"

own_home=$root/dev/home/target/zeppelin

dir=$root/target/cluster
servers=''
port=18080
zeppelin=''
shiro=''
more_interpreters=()
modules=()
plain=false
hosts=''
debian_hosts=false
cpu=''
names=''
netns=''
machines=false
hadoop=false
kerberos=false
subnet=''
storage=''
fresh=false
json=false
kill=false
follow=false
processes=stay
wait_seconds=900
set_options=()
variables=()
cgroups=()
start_seconds=180

# ---- The files of a cluster: DIR/cluster (options of "up"), DIR/module, DIR/interpreter,
# DIR/notebook (with --plain, or for a copy) and DIR/nN (all other files of server N).
# With --machines also DIR/machines (their state), DIR/archive and DIR/shared; with --hadoop also
# DIR/hadoop.

server_dir() {
  printf '%s/n%d' "$dir" "$1"
}

http_port() {
  printf '%d' $((port + $1 - 1))
}

raft_port() {
  printf '%d' $((port + 1000 + $1 - 1))
}

service_port() {
  printf '%d' $((port + 2000 + $1 - 1))
}

# Prints the address on which server N listens.
address() {
  if $machines; then
    printf '198.18.%d.%d' "$subnet" "$1"
    return
  fi
  local all
  IFS=, read -r -a all <<<"$hosts"
  printf '%s' "${all[$1 - 1]:-127.0.0.1}"
}

# Prints the host name of server N for other servers.
host() {
  if [[ -n $names ]]; then
    printf '%s%d' "${names%,*}" "$1"
  elif $debian_hosts; then
    printf 'machine%d' "$1"
  elif [[ -n $hosts ]] || $machines; then
    address "$1"
  else
    printf localhost
  fi
}

# Prints the host name that the interpreter processes of server N announce.
process_host() {
  if [[ -n $names ]]; then
    printf '%s%d' "${names#*,}" "$1"
  else
    address "$1"
  fi
}

save_cluster() {
  printf '%s\n' "servers=$servers" "port=$port" "zeppelin=$zeppelin" "plain=$plain" \
    "hosts=$hosts" "names=$names" "netns=$netns" >"$dir/cluster"
  ! $machines || printf 'subnet=%d\n' "$subnet" >>"$dir/cluster"
  ! $debian_hosts || printf 'debian_hosts=true\n' >>"$dir/cluster"
  ! $hadoop || printf 'hadoop=true\n' >>"$dir/cluster"
  ! $kerberos || printf 'kerberos=true\n' >>"$dir/cluster"
  [[ -z $storage ]] || printf 'storage=%s\n' "$storage" >>"$dir/cluster"
}

load_cluster() {
  [[ -f $dir/cluster ]] ||
    fail "there is no cluster in $dir: start one with 'up', or give its folder with --dir"
  local key value
  while IFS='=' read -r key value; do
    case $key in
      servers) servers=$value ;;
      port) port=$value ;;
      zeppelin) zeppelin=$value ;;
      plain) plain=$value ;;
      hosts) hosts=$value ;;
      names) names=$value ;;
      netns) netns=$value ;;
      debian_hosts) debian_hosts=true ;;
      hadoop) hadoop=true ;;
      kerberos) kerberos=true ;;
      storage) storage=$value ;;
      subnet) machines=true subnet=$value ;;
      *) fail "$dir/cluster has an unknown entry '$key': delete $dir" ;;
    esac
  done <"$dir/cluster"
}

# ---- Processes. A pid can be reused, so it is stored with the start time of the process.

# process_field PID start|state: prints the start time (after boot) or the state letter. Fails if
# the process has ended.
process_field() {
  local stat='' fields
  # If the process ends after the file was opened, reading fails.
  { IFS= read -r stat <"/proc/$1/stat"; } 2>/dev/null || [[ -n $stat ]] || return 1
  # The program name, in parentheses, can contain any characters.
  read -r -a fields <<<"${stat##*) }"
  # A zombie has ended.
  [[ ${fields[0]} != Z ]] || return 1
  case $2 in
    state) printf '%s' "${fields[0]}" ;;
    start) printf '%s' "${fields[19]}" ;;
  esac
}

# Prints the pid of server N; fails if it does not run.
server_pid() {
  local file pid start
  file=$(server_dir "$1")/pid
  [[ -f $file ]] || return 1
  read -r pid start <"$file"
  [[ $(process_field "$pid" start) == "$start" ]] || return 1
  printf '%d' "$pid"
}

# Prints the pids of the interpreter processes of this cluster.
interpreter_pids() {
  local file argument ours main
  for file in /proc/[0-9]*/cmdline; do
    ours=false main=false
    while IFS= read -r -d '' argument; do
      case $argument in
        "-Dzeppelin.cluster.dev=$dir") ours=true ;;
        org.apache.zeppelin.interpreter.remote.RemoteInterpreterServer) main=true ;;
      esac
    done 2>/dev/null <"$file" || true
    if $ours && $main; then
      file=${file#/proc/}
      printf '%d\n' "${file%/cmdline}"
    fi
  done
}

# await_end SECONDS PID...: waits until the processes have ended. Fails after SECONDS.
await_end() {
  local deadline=$((SECONDS + $1)) pid
  shift
  for pid in "$@"; do
    # The other threads of a zombie keep its ports until they have ended too.
    while process_field "$pid" state >/dev/null ||
      grep -qsE '^Threads:\s+([2-9]|[0-9]{2,})$' "/proc/$pid/status"; do
      ((SECONDS < deadline)) || return 1
      sleep 0.1
    done
  done
}

# end_processes SECONDS PID...: sends SIGTERM, and SIGKILL after SECONDS.
end_processes() {
  local seconds=$1 pid
  shift
  (($#)) || return 0
  kill -TERM "$@" 2>/dev/null || true
  # A paused process handles SIGTERM only after SIGCONT.
  kill -CONT "$@" 2>/dev/null || true
  if ! await_end "$seconds" "$@"; then
    for pid in "$@"; do
      process_field "$pid" state >/dev/null || continue
      say "process $pid did not end within $seconds s: killing it"
      kill -KILL "$pid" 2>/dev/null || true
    done
    await_killed "$@"
  fi
}

await_killed() {
  await_end 10 "$@" || fail "some of the processes $* do not end: check their state with 'ps'"
}

# Like end_processes, or with SIGKILL at once for "down --kill".
stop_processes() {
  if $kill; then
    shift
    (($#)) || return 0
    kill -KILL "$@" 2>/dev/null || true
    await_killed "$@"
  else
    end_processes "$@"
  fi
}

# ---- Ports.

# port_taken ADDRESS PORT
port_taken() {
  (exec 3<>"/dev/tcp/$1/$2") 2>/dev/null
}

# True if server N answers requests, also if it requires a login.
answers() {
  is_reachable "$1" || return 1
  # With TLS or a context path, only the port is checked.
  if grep -qsE '>zeppelin\.(ssl|server\.context\.path)<' "$(server_dir "$1")/conf/zeppelin-site.xml"; then
    port_taken "$(address "$1")" "$(http_port "$1")"
    return
  fi
  (
    exec 3<>"/dev/tcp/$(address "$1")/$(http_port "$1")" || exit 1
    printf 'GET /api/version HTTP/1.0\r\nHost: %s:%d\r\n\r\n' "$(host "$1")" \
      "$(http_port "$1")" >&3
    IFS= read -r -t 2 line <&3 || exit 1
    # A server that lacks the logins of the others has started, and refuses everything.
    [[ $line =~ ^HTTP/1\.[01]\ (2|30|401|403) ]] || timeout 2 grep -q 'has no conf/shiro.ini' <&3
  ) 2>/dev/null
}

server_state() {
  local pid
  if ! is_reachable "$1"; then
    machine state "$1"
  elif ! pid=$(server_pid "$1"); then
    printf stopped
  elif [[ $(process_field "$pid" state) == [Tt] ]]; then
    printf paused
  elif answers "$1"; then
    printf running
  else
    printf starting
  fi
}

# ---- Settings.

declare -A settings=()

escape_xml() {
  local text=$1
  text=${text//&/\&amp;}
  text=${text//</\&lt;}
  text=${text//>/\&gt;}
  printf '%s' "$text"
}

# Writes the settings of server N.
write_site() {
  local n=$1 here option key addresses='' i
  here=$(server_dir "$n")
  ! $machines || here=$machine_disk
  settings=(
    [zeppelin.server.addr]=$(address "$n")
    [zeppelin.server.port]=$(http_port "$n")
    [zeppelin.war.tempdir]=$here/webapps
    [zeppelin.notebook.dir]=$dir/notebook
    [zeppelin.search.index.path]=$here/search
    [zeppelin.interpreter.dir]=$dir/interpreter
    [zeppelin.interpreter.localRepo]=$here/local-repo
    [zeppelin.dep.localrepo]=$here/dep-repo
    [zeppelin.recovery.dir]=$here/recovery
    [zeppelin.config.fs.dir]=$here/conf
  )
  settings[zeppelin.war]=$(find_war 'zeppelin-web-[0-9]*.war')
  settings[zeppelin.angular.war]=$(find_war 'zeppelin-web-angular*.war')
  if $machines; then
    for key in zeppelin.war zeppelin.angular.war; do
      settings[$key]=$machine_home/${settings[$key]##*/}
    done
    settings[zeppelin.interpreter.dir]=$machine_home/interpreter
    # By default, newer releases accept browsers from localhost only.
    settings[zeppelin.server.allowed.origins]='*'
    # Outside of loopback, a server does not start without authentication.
    $plain || [[ ${set_options[*]-} =~ zeppelin\.cluster\.(insecure|tls\.) ]] ||
      settings[zeppelin.cluster.secret.file]=$(machine_keys "$n")/secret
  fi
  if $kerberos; then
    settings[zeppelin.server.kerberos.principal]=zeppelin@ZEPPELIN.TEST
    settings[zeppelin.server.kerberos.keytab]=$dir/shared/zeppelin.keytab
  fi
  if ! $plain; then
    for ((i = 1; i <= servers; i++)); do
      addresses+=${addresses:+,}$(host "$i"):$(raft_port "$i")
    done
    settings[zeppelin.cluster.addr]=$addresses
    settings[zeppelin.cluster.server]=$(host "$n"):$(raft_port "$n")
    settings[zeppelin.cluster.service.port]=$(service_port "$n")
    settings[zeppelin.cluster.dir]=$here/raft
    $debian_hosts || settings[zeppelin.cluster.bind]=$(address "$n")
    # All servers share this machine, so there is no less busy one to wait for.
    settings[zeppelin.cluster.placement.threshold.cpu]=1
    settings[zeppelin.cluster.placement.threshold.memory]=1
  fi
  for option in ${set_options[@]+"${set_options[@]}"}; do
    key=${option%%=*}
    case $key in
      "$n":*) key=${key#*:} ;;
      *:*) continue ;;
    esac
    settings[$key]=${option#*=}
  done
  if ! $plain && [[ ${settings[zeppelin.cluster.notes.remote.copy]:-} != true &&
    ${settings[zeppelin.notebook.dir]} == "$dir/notebook" ]]; then
    settings[zeppelin.notebook.dir]=$here/notebook
  fi
  {
    printf '<?xml version="1.0" encoding="UTF-8"?>\n<configuration>\n'
    while IFS= read -r key; do
      printf '  <property>\n    <name>%s</name>\n    <value>%s</value>\n  </property>\n' \
        "$(escape_xml "$key")" "$(escape_xml "${settings[$key]}")"
    done < <(printf '%s\n' "${!settings[@]}" | LC_ALL=C sort)
    printf '</configuration>\n'
  } >"$(server_dir "$n")/conf/zeppelin-site.xml"
}

# Prints variables that give the paragraphs of server N the default home and no further folder,
# also if it has notes from before, unless its settings decide that.
default_folders() {
  local conf=$dir/n$1/conf
  [[ ! -f $conf/shiro.ini ]] ||
    grep -qsE 'zeppelin\.cluster\.interpreter\.(home|folders)' "$conf/zeppelin-site.xml" ||
    printf 'ZEPPELIN_CLUSTER_INTERPRETER_%s=none\n' HOME FOLDERS
}

# Prints the web interface of the release, or a page that says that it has none.
find_war() {
  local found=''
  found=$(find -L "$zeppelin" -maxdepth 1 -name "$1" | LC_ALL=C sort | head -n 1)
  printf '%s' "${found:-$root/dev/home/src/main/zeppelin/war}"
}

prepare_server() {
  local n=$1 here file
  here=$(server_dir "$n")
  mkdir -p -- "$here"/{conf,logs,run,tmp,webapps,local-repo,recovery}
  for file in "$zeppelin"/conf/{log4j{,2,_yarn_cluster}.properties,interpreter-list}; do
    [[ ! -f $file ]] || cp -- "$file" "$here/conf/"
  done
  [[ -f $here/conf/log4j.properties ]] ||
    cp -- "$root/dev/home/src/main/zeppelin/conf/log4j.properties" "$here/conf/"
  rm -f -- "$here/conf/shiro.ini"
  [[ -z $shiro ]] || cp -- "$shiro" "$here/conf/shiro.ini"
  write_site "$n"
  ! $machines || boot_machine "$n"
}

# ---- Start of the servers.

# True if the Zeppelin was built with -Pcluster. Its classes then contain the hooks, and its lib the
# module. A module that distribution/bin/install.sh or a user has added needs the agent.
is_built_in() {
  [[ ! -e $zeppelin/lib/zeppelin-cluster.installed ]] &&
    ! grep -qs 'javaagent.*zeppelin-cluster' "$zeppelin/conf/zeppelin-env.sh" &&
    compgen -G "$zeppelin/lib/zeppelin-cluster-[0-9]*.jar" >/dev/null
}

# Copies a jar of the module into a folder, with the small jar for processes if that is beside it.
copy_module() {
  local small
  small=$(dirname -- "$1")/zeppelin-cluster.process
  cp -- "$1" "$2/zeppelin-cluster.jar"
  [[ ! -f $small ]] || cp -- "$small" "$2/"
}

start_server() {
  if $machines; then
    start_on_machine "$1"
    return
  fi
  local n=$1 here java class_path log options=() variable pid within=() module group
  here=$(server_dir "$n")
  java=$(java_home)
  log=$here/logs/zeppelin.log
  class_path="$here/conf:$zeppelin/lib/*"
  [[ ! -d $zeppelin/lib/interpreter ]] || class_path+=":$zeppelin/lib/interpreter/*"
  class_path+=":$zeppelin/*"
  [[ -z $storage || ! -d $storage/lib ]] || class_path+=":$storage/lib/*"
  read -r -a options <<<"${ZEPPELIN_MEM:--Xmx512m} ${ZEPPELIN_JAVA_OPTS:-}"
  options=("${options[@]//'{n}'/$n}")
  module=$dir/module/$n/zeppelin-cluster.jar
  [[ -f $module ]] || module=$dir/module/zeppelin-cluster.jar
  $plain || is_built_in || options+=("-javaagent:$module")
  options+=(
    -Dfile.encoding=UTF-8
    "-Djava.io.tmpdir=$here/tmp"
    "-Dlog4j.configuration=file:$here/conf/log4j.properties"
    "-Dzeppelin.log.file=$log"
  )
  [[ -z $netns ]] || within=(nsenter "--net=/run/netns/$netns$n")
  ((${#variables[@]} == 0)) || within+=(env "${variables[@]}")
  (
    cd "$here"
    for group in ${cgroups[@]+"${cgroups[@]}"}; do
      printf '%d\n' "$BASHPID" >"$group/cgroup.procs"
    done
    local intp_mem=${ZEPPELIN_INTP_MEM:--Xmx256m} intp_options=${ZEPPELIN_INTP_JAVA_OPTS:-}
    intp_options=${intp_options//'{n}'/$n}
    # Variables of the caller would override zeppelin-site.xml.
    for variable in $(compgen -e ZEPPELIN_ || true); do
      unset "$variable"
    done
    unset CI CLASSPATH
    # Confined processes keep their files in the home of the server.
    if [[ -f $here/conf/shiro.ini ]]; then
      mkdir -p -- "$here/home"
      export HOME=$here/home
      for variable in $(default_folders "$n"); do
        export "${variable?}"
      done
    fi
    if [[ -n $storage ]]; then
      for variable in $(compgen -e AWS_ || true); do
        unset "$variable"
      done
      while IFS= read -r variable; do
        export "${variable//'{port}'/$(http_port "$n")}"
      done <"$storage/environment"
    fi
    export JAVA_HOME=$java PATH=$java/bin:$PATH
    export ZEPPELIN_HOME=$zeppelin ZEPPELIN_CONF_DIR=$here/conf ZEPPELIN_LOG_DIR=$here/logs
    export ZEPPELIN_PID_DIR=$here/run ZEPPELIN_IDENT_STRING=n$n
    ZEPPELIN_LOCAL_IP=$(process_host "$n")
    export ZEPPELIN_LOCAL_IP
    export ZEPPELIN_WAR_TEMPDIR=$here/webapps
    export ZEPPELIN_INTP_JAVA_OPTS="-Dzeppelin.cluster.dev=$dir $intp_options"
    export ZEPPELIN_INTP_MEM=$intp_mem
    exec ${within[@]+"${within[@]}"} setsid "$java/bin/java" "${options[@]}" -cp "$class_path" \
      org.apache.zeppelin.server.ZeppelinServer </dev/null >>"$here/logs/console.log" 2>&1
  ) &
  pid=$!
  printf '%d %s\n' "$pid" "$(process_field "$pid" start || printf 0)" >"$here/pid"
}

# await_servers N...: waits until all these servers answer. Asks only one at a time, because each
# question creates processes, and the servers need the processors.
await_servers() {
  local began=$SECONDS told=0 n waiting=("$@") pids=()
  for n in "$@"; do
    pids[n]=$(server_pid "$n") || pids[n]=none
  done
  while true; do
    while ((${#waiting[@]})) && answers "${waiting[0]}"; do
      waiting=("${waiting[@]:1}")
    done
    for n in "$@"; do
      process_field "${pids[n]}" state >/dev/null && continue
      explain "$n"
      say "server $n ended during its start: see its log above"
      return 1
    done
    ((${#waiting[@]})) || break
    if ((SECONDS - began >= start_seconds)); then
      explain "${waiting[0]}"
      say "server ${waiting[*]} did not answer within $start_seconds s: see its log above"
      return 1
    fi
    if ((SECONDS - began >= told + 5)); then
      told=$((SECONDS - began))
      say "  $told s: waiting for server ${waiting[*]}"
    fi
    sleep 0.4
  done
  say "servers are up after $((SECONDS - began)) s"
}

# Shows the end of the logs of server N.
explain() {
  local here file
  here=$(server_dir "$1")
  for file in "$here/logs/zeppelin.log" "$here/logs/console.log"; do
    [[ -s $file ]] || continue
    say "---- the end of $file"
    tail -n 40 -- "$file" >&2
  done
}

# ---- Commands.

can_confine() {
  ! bwrap --unshare-user --dev-bind / / true 2>/dev/null || return 0
  # Landlock cannot close the folders of a server in /tmp.
  [[ ! $dir =~ ^(/var)?/tmp/ && ! $root =~ ^(/var)?/tmp/ ]] &&
    setpriv --no-new-privs perl -e 'exit(syscall(444, 0, 0, 1) < 3)' 2>/dev/null
}

up() {
  local n key
  [[ $dir != *[[:space:]]* ]] ||
    fail "--dir $dir: interpreter processes cannot start in a folder with a space in its path:" \
      "choose another one"
  [[ -z $shiro || -f $shiro ]] || fail "--shiro $shiro: there is no such file"
  [[ -z $zeppelin ]] || use_release "$zeppelin"
  if [[ -z $servers ]]; then
    servers=3
    ! $plain || servers=1
  fi
  is_number servers "$servers" 1 99
  is_number port "$port" 1024 63000
  if $machines; then
    [[ -z $hosts$names$netns${cgroups[*]-} ]] ||
      fail "machines have their own addresses and groups: omit --hosts, --names, --netns and --cgroup"
    "$root/dev/machine.sh" check
  elif [[ -n $subnet ]]; then
    fail "--subnet $subnet: it needs --machines"
  elif $debian_hosts; then
    fail "--debian-hosts: it needs --machines"
  elif [[ -n $cpu ]]; then
    fail "--cpu: it needs --machines"
  elif $hadoop; then
    fail "--hadoop: it needs --machines"
  fi
  [[ -z $storage || ( -f $storage/environment && $machines == false ) ]] ||
    fail "--storage $storage: it needs the folder of 'dev/storage.sh up', and no --machines"
  if $hadoop; then
    [[ -f $zeppelin/bin/zeppelin-daemon.sh ]] ||
      fail "--hadoop needs a binary release of Zeppelin: give its folder with --zeppelin"
    install_hadoop
  elif $kerberos; then
    fail "--kerberos: it needs --hadoop"
  fi
  local named=()
  [[ -z $hosts ]] || IFS=, read -r -a named <<<"$hosts"
  [[ -z $hosts ]] || ((${#named[@]} == servers)) ||
    fail "--hosts $hosts: give one address for each of the $servers servers"
  [[ -z $names || ( -n $hosts && $names == ?*,?* ) ]] ||
    fail "--names $names: it should be A,B, and it needs --hosts"
  for key in ${set_options[@]+"${set_options[@]}"}; do
    [[ $key == ?*=* ]] || fail "--set $key: it should be KEY=VALUE"
  done
  for key in ${modules[@]+"${modules[@]}"}; do
    [[ $key =~ ^[1-9][0-9]?: ]] || fail "--module $key: it should be N:JAR"
    [[ -f ${key#*:} ]] || fail "--module $key: there is no such file"
  done
  if [[ -n $shiro ]] && ! $plain && ! can_confine; then
    say "skipped confinement: this machine has no bubblewrap with user namespaces, and Landlock does not do"
    set_options=(zeppelin.cluster.interpreter.confine=false ${set_options[@]+"${set_options[@]}"})
  fi
  mkdir -p -- "$dir"
  dir=$(cd -- "$dir" && pwd)
  prepare_dir
  $machines || require_free_ports
  # Also needed with --zeppelin, for the sample interpreter.
  [[ -x $own_home/bin/interpreter.sh && -d $own_home/interpreter/sample ]] ||
    maven 'Assembling Zeppelin 0.10.0' -pl dev/sample-interpreter,dev/home
  zeppelin=${zeppelin:-$own_home}
  mkdir -p -- "$dir/notebook" "$dir/module"
  # Zeppelin stores notes in git. Plain servers fail if they create the repository at the same time.
  if $plain && [[ ! -e $dir/notebook/.git ]] && command -v git >/dev/null; then
    git init -q -b master "$dir/notebook"
  fi
  link_interpreters "$dir/interpreter"
  if ! $plain && ! is_built_in; then
    local jar module
    find_module
    if [[ -z $module ]]; then
      maven 'Building the module'
      find_module
    fi
    [[ -n $module ]] ||
      fail "the build did not create zeppelin-cluster/target/zeppelin-cluster-VERSION.jar"
    # A copy, because a build would replace the jar that the running servers use.
    rm -rf -- "$dir"/module/*
    copy_module "$module" "$dir/module"
    for jar in ${modules[@]+"${modules[@]}"}; do
      mkdir -- "$dir/module/${jar%%:*}"
      copy_module "${jar#*:}" "$dir/module/${jar%%:*}"
    done
  fi
  if $machines; then
    prepare_machines
    trap 'remove_machines "$subnet"' EXIT
  fi
  save_cluster
  printf '%s\n' ${set_options[@]+"${set_options[@]}"} >"$dir/options"
  say "Starting $servers servers in $dir"
  # set +e: otherwise bash would exit when one of the servers ends.
  trap 'set +e; down; exit 130' INT TERM
  ! $hadoop || start_hadoop
  local all=()
  for ((n = 1; n <= servers; n++)); do
    prepare_server "$n"
    start_server "$n"
    all+=("$n")
  done
  if ! await_servers "${all[@]}" || { $hadoop && ! await_hadoop; }; then
    down
    exit 1
  fi
  trap - INT TERM EXIT
  status
}

# link_interpreters DIR: fills DIR with Zeppelin's interpreters, the sample one and --interpreter.
link_interpreters() {
  rm -rf -- "$1"
  mkdir -- "$1"
  local folder
  for folder in "$zeppelin"/interpreter/*/ "$own_home/interpreter/sample/"; do
    [[ ! -d $folder ]] || ln -sfn -- "${folder%/}" "$1/"
  done
  for folder in ${more_interpreters[@]+"${more_interpreters[@]}"}; do
    [[ -f $folder/interpreter-setting.json ]] || compgen -G "$folder/*.jar" >/dev/null ||
      fail "--interpreter $folder: the folder contains no interpreter"
    folder=$(cd -- "$folder" && pwd)
    ln -sfn -- "$folder" "$1/${folder##*/}"
  done
}

# change_release N DIR: the next start of server N uses this Zeppelin.
change_release() {
  ! $machines || fail "a machine keeps its release of Zeppelin: omit --zeppelin"
  use_release "$2"
  link_interpreters "$(server_dir "$1")/interpreter"
  variables+=(
    "ZEPPELIN_INTERPRETER_DIR=$(server_dir "$1")/interpreter"
    "ZEPPELIN_WAR=$(find_war 'zeppelin-web-[0-9]*.war')"
    "ZEPPELIN_ANGULAR_WAR=$(find_war 'zeppelin-web-angular*.war')"
  )
}

use_release() {
  [[ -d $1/lib && -f $1/bin/interpreter.sh ]] ||
    fail "--zeppelin $1 is not a Zeppelin release: it has no lib or no bin/interpreter.sh"
  zeppelin=$(cd -- "$1" && pwd)
}

# Fails if DIR contains a running cluster, or files of a cluster with other options.
prepare_dir() {
  [[ -f $dir/cluster ]] || return 0
  local wanted=$servers:$port:$plain key value n had='' had_subnet=''
  while IFS='=' read -r key value; do
    case $key in
      servers) had=$value ;;
      port | plain) had+=:$value ;;
      subnet) had_subnet=$value ;;
    esac
  done <"$dir/cluster"
  for ((n = 1; n <= ${had%%:*}; n++)); do
    ! server_pid "$n" >/dev/null ||
      fail "server $n of the cluster in $dir is running: stop it with 'down', or use another --dir"
  done
  [[ -z $had_subnet ]] || remove_machines "$had_subnet"
  if $fresh; then
    rm -rf -- "$dir"/n[0-9]* "$dir"/{notebook,interpreter,module,cluster,options}
    [[ -z $had_subnet ]] || rm -rf -- "$dir"/{machines,archive,hadoop}
  else
    # The ids of the servers contain their addresses.
    ! $machines || subnet=${subnet:-${had_subnet:-new}}
    [[ $subnet == "$had_subnet" ]] ||
      fail "$dir has a cluster with other addresses: give --machines and --subnet as before, or" \
        "delete it with --fresh"
    [[ $had == "$wanted" ]] ||
      fail "$dir has a cluster with servers:port:plain $had, not $wanted: delete it with --fresh," \
        "or choose another --dir"
  fi
}

require_free_ports() {
  local n p taken=()
  for ((n = 1; n <= servers; n++)); do
    local ports=("$(http_port "$n")")
    $plain || ports+=("$(raft_port "$n")" "$(service_port "$n")")
    for p in "${ports[@]}"; do
      ! port_taken "$(address "$n")" "$p" || taken+=("$p")
    done
  done
  ((${#taken[@]} == 0)) ||
    fail "another program uses port ${taken[*]}: stop it, or choose other ports with --port"
}

down() {
  local n pid pids=() interpreters=()
  for ((n = 1; n <= servers; n++)); do
    ! pid=$(server_pid "$n") || pids+=("$pid")
  done
  ((${#pids[@]} == 0)) || say "Stopping ${#pids[@]} servers"
  stop_processes 20 ${pids[@]+"${pids[@]}"}
  mapfile -t interpreters < <(interpreter_pids)
  ((${#interpreters[@]} == 0)) || say "Stopping ${#interpreters[@]} interpreter processes"
  stop_processes 5 ${interpreters[@]+"${interpreters[@]}"}
  for ((n = 1; n <= servers; n++)); do
    rm -f -- "$(server_dir "$n")/pid"
  done
  ! $machines || remove_machines "$subnet"
}

status() {
  local n url pid cluster state separator=''
  ! $json || printf '['
  for ((n = 1; n <= servers; n++)); do
    url=$(host "$n")
    [[ -z $names && $machines == false ]] || url=$(address "$n")
    url=http://$url:$(http_port "$n")
    pid=$(server_pid "$n") || pid=''
    cluster=''
    $plain || cluster=$(host "$n"):$(raft_port "$n")
    state=$(server_state "$n")
    if $json; then
      # Nothing needs escaping: all values are numbers, addresses or constants.
      printf '%s{"n":%d,"url":"%s","pid":%s,"cluster":%s,"state":"%s"}' "$separator" "$n" "$url" \
        "${pid:-null}" "$([[ -z $cluster ]] && printf null || printf '"%s"' "$cluster")" "$state"
      separator=','
    else
      printf 'server %d  %s  %-8s  pid %-8s %s\n' "$n" "$url" "$state" "${pid:--}" \
        "${cluster:+cluster $cluster}"
    fi
  done
  ! $json || printf ']\n'
}

# signal SIGNAL N: sends a signal to server N.
signal() {
  local pid
  pid=$(server_pid "$2") || fail "server $2 is not running: see 'status'"
  kill "-$1" "$pid"
  if [[ $1 == KILL ]]; then
    await_end 10 "$pid" || fail "process $pid of server $2 does not end: check its state with 'ps'"
  fi
}

# manage N COMMAND [ARGUMENT]...: runs the command line of the module. Asks server N only if no other
# one answers.
manage() {
  local last=$1 n urls=''
  shift
  for ((n = 1; n <= servers; n++)); do
    ((n == last)) || ! answers "$n" || urls+=http://$(address "$n"):$(http_port "$n"),
  done
  urls+=http://$(address "$last"):$(http_port "$last")
  ZEPPELIN_CLUSTER_URL=$urls "$root/distribution/bin/zeppelin-cluster" "$@" >/dev/null
}

# Prints the id of server N in the cluster.
id() {
  printf '%s:%d' "$(host "$1")" "$(raft_port "$1")"
}

add() {
  local n file option
  [[ -z $hosts ]] || fail "a cluster with --hosts cannot grow: give all addresses to 'up'"
  n=$((servers + 1))
  local p taken=()
  for p in "$(http_port "$n")" "$(raft_port "$n")" "$(service_port "$n")"; do
    $machines || ! port_taken "$(address "$n")" "$p" || taken+=("$p")
  done
  ((${#taken[@]} == 0)) || fail "another program uses port ${taken[*]}: stop it"
  servers=$n
  while IFS= read -r option; do
    [[ -z $option ]] || set_options+=("$option")
  done <"$dir/options"
  file=$dir/n1/conf/shiro.ini
  [[ ! -f $file ]] || shiro=$file
  prepare_server "$n"
  save_cluster
  start_server "$n"
  say "Adding server $n, $(id "$n")"
  local deadline=$((SECONDS + start_seconds))
  until port_taken "$(address "$n")" "$(raft_port "$n")"; do
    if ((SECONDS >= deadline)) || ! server_pid "$n" >/dev/null; then
      explain "$n"
      fail "server $n does not start: see its log above"
    fi
    sleep 0.2
  done
  manage "$n" add "$(id "$n")"
  await_servers "$n"
}

stop_server() {
  local pid
  pid=$(server_pid "$1") || fail "server $1 is not running: see 'status'"
  kill -TERM "$pid"
  await_end 60 "$pid" || fail "process $pid of server $1 did not end within 60 s: see 'logs'"
}

start_again() {
  ! $machines || [[ -z ${cgroups[*]-} ]] || fail "machines have their own groups: omit --cgroup"
  is_reachable "$1" || fail "machine $1 is $(machine state "$1"): use 'boot' or 'plug'"
  ! server_pid "$1" >/dev/null || fail "server $1 is already running: see 'status'"
  # After a kill, the ports stay in use until the last thread of the process has ended.
  local deadline=$((SECONDS + 5))
  while port_taken "$(address "$1")" "$(http_port "$1")"; do
    ((SECONDS < deadline)) ||
      fail "another program uses port $(http_port "$1") of server $1: stop it"
    sleep 0.1
  done
  start_server "$1"
  await_servers "$1"
}

logs() {
  local file
  file=$(server_dir "$1")/logs/zeppelin.log
  [[ -f $file ]] || fail "server $1 has no log $file yet: see 'status'"
  say "---- $file"
  if $follow; then
    exec tail -n 100 -F -- "$file"
  fi
  tail -n 100 -- "$file"
}

is_number() {
  [[ $2 =~ ^[1-9][0-9]{0,4}$ ]] || fail "$1 is '$2': it must be a whole number"
  (($2 >= $3 && $2 <= $4)) ||
    fail "$1 is '$2': it must be a whole number from $3 to $4"
}

main() {
  local command=${1:-} n='' value=''
  if [[ -n ${CLUSTER_TURNS:-} && $command =~ ^(up|start|boot|add)$ ]]; then
    # --close: the servers must not inherit the lock.
    exec flock --close "$CLUSTER_TURNS" env -u CLUSTER_TURNS "$BASH" "${BASH_SOURCE[0]}" "$@"
  fi
  case $command in
    up | down | status | start | stop | drain | undrain | add | remove | lead | kill | pause | resume | logs) shift ;;
    unplug | plug | power-off | boot | fsync | memory | run) shift ;;
    -h | --help | help)
      usage
      exit 0
      ;;
    *)
      usage >&2
      exit 2
      ;;
  esac
  [[ -r /proc/self/stat ]] || fail "/proc is not readable: this script needs Linux"
  while (($#)); do
    case $command:$1 in
      drain:--wait | *:--dir | up:--servers | up:--port | up:--zeppelin | up:--shiro | up:--set | \
        up:--hosts | up:--names | up:--netns | up:--interpreter | up:--module | \
        up:--subnet | boot:--env | up:--env | start:--env | up:--cgroup | start:--cgroup | \
        start:--zeppelin | up:--storage | up:--cpu)
        (($# > 1)) || fail "$1 needs a value"
        ;;
    esac
    case $command:$1 in
      *:--dir) dir=$2 && shift ;;
      up:--servers) servers=$2 && shift ;;
      up:--port) port=$2 && shift ;;
      up:--zeppelin) zeppelin=$2 && shift ;;
      start:--zeppelin) value=$2 && shift ;;
      up:--shiro) shiro=$2 && shift ;;
      up:--interpreter) more_interpreters+=("$2") && shift ;;
      up:--module) modules+=("$2") && shift ;;
      up:--set) set_options+=("$2") && shift ;;
      up:--storage) storage=$(realpath -m -- "$2") && shift ;;
      up:--plain) plain=true ;;
      up:--hosts) hosts=$2 && shift ;;
      up:--names) names=$2 && shift ;;
      up:--netns) netns=$2 && shift ;;
      up:--machines) machines=true ;;
      up:--hadoop) hadoop=true ;;
      up:--kerberos) kerberos=true ;;
      up:--cpu) cpu=$2 && shift ;;
      up:--debian-hosts) debian_hosts=true ;;
      up:--subnet)
        [[ $2 == 0 ]] || is_number --subnet "$2" 0 255
        subnet=$2 && shift
        ;;
      up:--fresh) fresh=true ;;
      up:--env | start:--env | boot:--env)
        [[ $2 == [A-Za-z_]*=* ]] || fail "--env $2: it should be NAME=VALUE"
        variables+=("$2") && shift
        ;;
      up:--cgroup | start:--cgroup)
        [[ -w $2/cgroup.procs ]] || fail "--cgroup $2: it is no control group that you may enter"
        cgroups+=("$(cd -- "$2" && pwd)") && shift
        ;;
      down:--kill) kill=true ;;
      status:--json) json=true ;;
      logs:--follow) follow=true ;;
      drain:--restart-processes) processes=restart ;;
      drain:--wait)
        [[ $2 =~ ^[1-9][0-9]{0,5}$ ]] || fail "--wait is '$2': it must be a number of seconds"
        wait_seconds=$2 && shift
        ;;
      fsync:[0-9]* | memory:[0-9]* | run:[0-9]* | run:hadoop)
        [[ -z $n && $# -gt 1 && $2 != --* ]] ||
          fail "$command takes one server and one value: see 'dev/cluster.sh help'"
        n=$1 value=$2 && shift
        ;;
      unplug:[0-9]* | plug:[0-9]* | power-off:[0-9]* | boot:[0-9]* | unplug:hadoop | plug:hadoop | \
        stop:[0-9]* | remove:[0-9]* | lead:[0-9]* | drain:[0-9]* | undrain:[0-9]* | start:[0-9]* | kill:[0-9]* | pause:[0-9]* | resume:[0-9]* | logs:[0-9]*)
        [[ -z $n ]] || fail "$command takes one server, but $n and $1 are given"
        n=$1
        ;;
      *) fail "unknown option '$1' for $command: see 'dev/cluster.sh help'" ;;
    esac
    shift
  done
  # Interpreter processes are identified by this path, so it must always be the same.
  [[ $dir == /* ]] || dir=$PWD/$dir
  [[ ! -d $dir ]] || dir=$(cd -- "$dir" && pwd)
  if [[ $command == up ]]; then
    up
    return
  fi
  load_cluster
  case $command in
    unplug | plug | power-off | boot | fsync | memory | run)
      $machines || fail "$command needs machines: start the cluster with 'up --machines'"
      ;&
    start | stop | drain | undrain | remove | lead | kill | pause | resume | logs)
      [[ -n $n ]] || fail "$command needs the number of a server"
      [[ $n == hadoop && $hadoop == true ]] || is_number "the server" "$n" 1 "$servers"
      ;;
  esac
  case $command in
    down) down ;;
    status) status ;;
    start)
      [[ -z $value ]] || change_release "$n" "$value"
      start_again "$n"
      ;;
    stop) stop_server "$n" ;;
    drain) manage "$n" drain "$(id "$n")" --processes "$processes" --wait --timeout "$wait_seconds" ;;
    undrain | remove | lead) manage "$n" "$command" "$(id "$n")" ;;
    add) add ;;
    kill) signal KILL "$n" ;;
    pause) signal STOP "$n" ;;
    resume) signal CONT "$n" ;;
    logs) logs "$n" ;;
    unplug | plug | power-off) machine "$command" "$n" ;;
    fsync | memory) machine "$command" "$n" "$value" ;;
    run) on_machine "$n" bash -c "$value" ;;
    boot)
      boot_machine "$n"
      start_again "$n"
      ;;
  esac
}

main "$@"
