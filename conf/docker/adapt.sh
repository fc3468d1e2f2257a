#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Adapts the logging and the start script in an image of Zeppelin. The Dockerfile runs it.
# usage: adapt.sh ZEPPELIN_HOME

# The variables in single quotes are for log4j.
# shellcheck disable=SC2016

set -euo pipefail

home=${1:?usage: adapt.sh ZEPPELIN_HOME}
log4j=$home/conf/log4j.properties

# The official image logs only to standard output, but the log view reads files.
if ! grep -q '^[^#]*\${zeppelin.log.file}\s*$' "$log4j"; then
  sed -i '/^log4j.rootLogger/s/\s*$/, view/' "$log4j"
  cat >>"$log4j" <<'LINES'

log4j.appender.view = org.apache.log4j.RollingFileAppender
log4j.appender.view.File = ${zeppelin.log.file}
log4j.appender.view.MaxFileSize = 10MB
log4j.appender.view.MaxBackupIndex = 1
log4j.appender.view.layout = org.apache.log4j.PatternLayout
log4j.appender.view.layout.ConversionPattern = %5p [%d] ({%t} %c{1}) - %m%n
LINES
fi

# Only a JVM with -Dzeppelin.audit.logger=DEBUG,audit opens the audit log.
if ! grep -q '^log4j.logger.zeppelin.audit' "$log4j"; then
  sed -e '/^#/d' \
    -e 's/^\(log4j.logger.zeppelin.audit = \).*/\1${zeppelin.audit.logger}/' \
    -e 's/^log4j.appender.audit.File = /&${zeppelin.audit.file}\nzeppelin.audit.file = /' \
    "$(dirname -- "$0")/../log4j-audit.properties" >>"$log4j"
fi

# Zeppelin searches its whole home for the web applications, before it reads zeppelin-env.sh. In a
# container, an unreadable directory such as a volume's lost+found would end the script.
sed -i '/_WAR=\$(find /s/")$/" 2>\/dev\/null || true)/' "$home/bin/common.sh"
