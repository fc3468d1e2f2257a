#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs a server in the foreground. For the Zeppelin from the Maven repository, which has no scripts.

export ZEPPELIN_HOME=${ZEPPELIN_HOME:-${BASH_SOURCE[0]%/bin/*}}
# shellcheck source=dev/machine/bin/common.sh
source "$ZEPPELIN_HOME/bin/common.sh"

read -r -d '' -a options <<<"${JAVA_OPTS:-} ${ZEPPELIN_JAVA_OPTS:-} ${ZEPPELIN_MEM:-}"
exec "$JAVA_HOME/bin/java" "${options[@]}" -Dfile.encoding=UTF-8 \
  "-Dlog4j.configuration=file:$ZEPPELIN_CONF_DIR/log4j.properties" \
  "-Dzeppelin.log.file=${ZEPPELIN_LOG_DIR:-logs}/zeppelin-$ZEPPELIN_IDENT_STRING-$HOSTNAME.log" \
  -cp "$ZEPPELIN_CONF_DIR:$ZEPPELIN_HOME/lib/*:$ZEPPELIN_HOME/lib/interpreter/*:$ZEPPELIN_HOME/*" \
  org.apache.zeppelin.server.ZeppelinServer
