#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Creates the image of interpreter pods, which has no file of the module. Gives the image of the
# servers the small jar and a label of the site in Zeppelin's template.
# usage: plain-image.sh PLAIN IMAGE ZEPPELIN_HOME MODULE

set -euo pipefail

plain=$1 image=$2 zeppelin=$3 module=$4

install -m 644 -- "${module%/*}"/process/*-process.jar "$image/lib/zeppelin-cluster.process"
sed -i 's/^  labels:$/&\n    team: of-the-site/' "$image"/k8s/interpreter/*.yaml

mkdir -p -- "$plain"/{conf,logs,run}
cp -rL -- "$zeppelin/bin" "$plain/"
cp -rl -- "$image/interpreter" "$plain/"
cp -- "$image/conf/log4j.properties" "$plain/conf/"
chmod -R a+rX "$plain"
chmod 775 "$plain"/{logs,run}
