#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Creates what conf/docker/Dockerfile would have in /opt/zeppelin.
# usage: image.sh IMAGE ZEPPELIN_HOME MODULE REPOSITORY

set -euo pipefail

image=$1 zeppelin=$2 module=$3 repository=$4
assembled=$repository/dev/home/target/zeppelin

cp -rL -- "$zeppelin" "$image"
cd "$image"
mkdir -p logs run webapps
cp -r -- "$assembled/interpreter/sample" interpreter/
cp -r -- "$assembled/war" .
# Zeppelin's image logs only to standard output.
sed '/file.File=/d; s/FileAppender/ConsoleAppender/' "$assembled/conf/log4j.properties" \
  >conf/log4j.properties

# The Zeppelin from the Maven repository has no scripts.
[[ -f bin/zeppelin.sh ]] || cp -- "$repository"/dev/machine/bin/* bin/
"$repository/dev/install.sh" --no-verify --jar "$module" "$image"
bash "$repository/conf/docker/adapt.sh" "$image"
chmod -R a+rX .
chmod -R 775 bin logs run conf
