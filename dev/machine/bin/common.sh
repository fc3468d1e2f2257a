# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Reads zeppelin-env.sh. The settings of install.sh apply only through a script with this name.

export ZEPPELIN_CONF_DIR=${ZEPPELIN_CONF_DIR:-$ZEPPELIN_HOME/conf}
export ZEPPELIN_IDENT_STRING=${ZEPPELIN_IDENT_STRING:-zeppelin}
# shellcheck source=/dev/null
[[ ! -f $ZEPPELIN_CONF_DIR/zeppelin-env.sh ]] || source "$ZEPPELIN_CONF_DIR/zeppelin-env.sh"
