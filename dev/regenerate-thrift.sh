#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Generates the Java classes of the wire protocol again, after a change of a .thrift file.
# With --check, changes nothing, and fails if the classes in the repository differ.

set -euo pipefail

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

# The newest compiler in conda-forge. Its classes also work with the newer libthrift of pom.xml. They
# do not limit the depth of their own recursion, so no struct may contain itself.
wanted=0.22.0
installed=${XDG_CACHE_HOME:-$HOME/.cache}/zeppelin-cluster/thrift
sources=$root/zeppelin-cluster-thrift/src/main/thrift
target=$root/zeppelin-cluster-thrift/src/main/java

[[ $# == 0 || $* == --check ]] || fail "usage: dev/regenerate-thrift.sh [--check]"

has_compiler() {
  [[ $(thrift --version 2>/dev/null) == "Thrift version $wanted" ]]
}

has_compiler || PATH=$installed/bin:$PATH
if ! has_compiler; then
  command -v micromamba >/dev/null ||
    fail "other releases generate different code: put the Thrift compiler $wanted on the PATH," \
      "or micromamba, with which this script installs it from conda-forge"
  micromamba create -q -y -p "$installed" --override-channels -c conda-forge \
    "thrift-compiler=$wanted" >&2 || fail "micromamba cannot install the compiler: see its error"
  hash -r
fi

fresh=$(mktemp -d)
trap 'rm -rf -- "$fresh"' EXIT
for source in "$sources"/*.thrift; do
  [[ -f $source ]] || fail "there is no .thrift file in $sources"
  thrift -r --gen java:private_members,generated_annotations=suppress -I "$sources" \
    -out "$fresh" "$source" || fail "thrift cannot compile $source: see its error above"
done

if (($#)); then
  diff -rq -- "$fresh" "$target" >&2 ||
    fail "the generated classes do not match the .thrift files: run dev/regenerate-thrift.sh," \
      "and commit its result"
  exit
fi

# The folder has only generated classes. They are replaced after all were generated.
rm -rf -- "$target"
mkdir -- "$target"
cp -R -- "$fresh/." "$target/"
say "generated $(find "$target" -name '*.java' | wc -l) classes in ${target#"$root/"}"
