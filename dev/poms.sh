# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# Functions for the scripts that read or change Zeppelin's poms.

# Prints the version of the pom's own project, not of its parent or of a dependency.
pom_version() {
  sed -n '/<parent>/,/<\/parent>/d; s:^ *<version>\(.*\)</version> *$:\1:p' "$1" | head -n 1
}

# Prints the folder whose pom gets the dependency on the module in this Zeppelin source. -Pcluster
# disables the default profiles of that pom; using-source-tree has no effect on the server.
dependent_module() {
  local pom=$1/zeppelin-server/pom.xml
  [[ -f $pom ]] || fail "there is no file $pom: name the root folder of a complete Zeppelin source"
  awk '/<id>/ { id = $0 }
    /<activeByDefault> *true/ && id !~ />using-source-tree</ { needed = 1 }
    END { print needed ? "zeppelin-distribution" : "zeppelin-server" }' "$pom"
}
