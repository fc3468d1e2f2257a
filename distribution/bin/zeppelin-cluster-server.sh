# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Prepares the JVM of a server with zeppelin-cluster. Zeppelin's scripts read this after the user's
# settings: install.sh copies it into zeppelin-cluster-env.sh, and a build with -Pcluster has it in bin.

# Scripts of the server read this file through bin/common.sh. interpreter.sh does so too; the shell
# of an impersonated process does not.
zeppelin_cluster_script=${BASH_SOURCE[${#BASH_SOURCE[@]} - 1]##*/}
zeppelin_cluster_server=false
case $zeppelin_cluster_script in
  *interpreter.sh | *-service.sh | upgrade-note.sh) ;;
  *) [[ " ${BASH_SOURCE[*]##*/} " != *' common.sh '* ]] || zeppelin_cluster_server=true ;;
esac

# Zeppelin searches its whole home for the web applications, also where paragraphs can write.
case ${ZEPPELIN_WAR:-} in *$'\n'* | */confined/* | */paragraphs/*)
  ZEPPELIN_WAR=$(find "$ZEPPELIN_HOME/" -maxdepth 1 -name 'zeppelin-web-[0-9]*.war') ;;
esac
case ${ZEPPELIN_ANGULAR_WAR:-} in *$'\n'* | */confined/* | */paragraphs/*)
  ZEPPELIN_ANGULAR_WAR=$(find "$ZEPPELIN_HOME/" -maxdepth 1 -name 'zeppelin-web-angular*.war') ;;
esac

# A member loads classes from its working directory, so it leaves one where paragraphs may write. The
# paragraphs of a Zeppelin without zeppelin.cluster.addr need that directory.
if $zeppelin_cluster_server && [[ -e $ZEPPELIN_CONF_DIR/shiro.ini && $zeppelin_cluster_script != common.sh ]] &&
  { [[ -n ${ZEPPELIN_CLUSTER_ADDR:-} || "${JAVA_OPTS:-} ${ZEPPELIN_JAVA_OPTS:-}" == *-Dzeppelin.cluster.addr=* ]] ||
    grep -qs '^  export ZEPPELIN_CLUSTER_ADDR=' "$ZEPPELIN_CONF_DIR/zeppelin-cluster-env.sh" ||
    { tr -d '[:space:]' <"$ZEPPELIN_CONF_DIR/zeppelin-site.xml"; } 2>/dev/null | sed 's|</name><value></value>||g' |
    grep -F '>zeppelin.cluster.addr</name>' >/dev/null; }; then
  for zeppelin_cluster_name in ZEPPELIN_{HOME,CONF_DIR,LOG_DIR,PID_DIR,WAR,ANGULAR_WAR} JAVA_HOME; do
    [[ ${!zeppelin_cluster_name:-/} == /* ]] ||
      export "$zeppelin_cluster_name=$PWD/${!zeppelin_cluster_name}"
  done
  export ZEPPELIN_STARTED_IN=${ZEPPELIN_STARTED_IN:-$PWD}
  cd -- "$ZEPPELIN_HOME" || cd / || true
fi

# With logins, a paragraph must not attach to this JVM, nor read its options or its crash report.
zeppelin_cluster_closed=' -XX:+DisableAttachMechanism -XX:+PerfDisableSharedMem -XX:-CreateCoredumpOnCrash'
zeppelin_cluster_closed+=" -XX:ErrorFile=${ZEPPELIN_LOG_DIR:-}/hs_err_pid%p.log"
# Netty in the module uses native libraries and Unsafe, of which Java 24 and later warn.
zeppelin_cluster_native=' --enable-native-access=ALL-UNNAMED -Dsun.misc.unsafe.memory.access=allow'
# An interpreter process inherits the environment of its server.
if [[ -n ${JAVA_OPTS:-} ]]; then
  JAVA_OPTS=${JAVA_OPTS//"$zeppelin_cluster_closed"/}
  JAVA_OPTS=${JAVA_OPTS//"$zeppelin_cluster_native"/}
fi
if $zeppelin_cluster_server; then
  [[ ! -e $ZEPPELIN_CONF_DIR/shiro.ini ]] || JAVA_OPTS=${JAVA_OPTS:-}$zeppelin_cluster_closed
  # Java 11 refuses the option, so it is left out if a line after that of install.sh can select another Java.
  if [[ $("${JAVA_HOME:+$JAVA_HOME/bin/}java" -fullversion 2>&1 </dev/null) =~ version\ \"(2[4-9]|[3-9][0-9]) ]] &&
    ! sed -n '/zeppelin-cluster-env/,$ { /zeppelin-cluster-env/d; p; }' "$ZEPPELIN_CONF_DIR/zeppelin-env.sh" 2>/dev/null |
    grep -E '^([^#]*[[:space:];&|])?(JAVA_HOME=|PATH=|\. |source )' >/dev/null; then
    JAVA_OPTS=${JAVA_OPTS:-}$zeppelin_cluster_native
  fi
fi

# A confined process has other directories, whatever the user's settings say.
if [[ -n ${ZEPPELIN_CLUSTER_PROCESS_LOGS:-} ]]; then
  # shellcheck disable=SC2034 # used by interpreter.sh
  ZEPPELIN_LOG_DIR=$ZEPPELIN_CLUSTER_PROCESS_LOGS ZEPPELIN_PID_DIR=$ZEPPELIN_CLUSTER_PROCESS_LOGS
  ZEPPELIN_INTP_JAVA_OPTS=${ZEPPELIN_INTP_JAVA_OPTS:-}${ZEPPELIN_CLUSTER_PROCESS_OPTS:-}
fi
unset zeppelin_cluster_{closed,name,native,script}
