#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Generates the Java classes of the wire protocol again, after a change of a .thrift file.
# With --check, compares both with their digests from the last generation; that needs no compiler.

set -euo pipefail

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

wanted=0.25.0
sources=$root/zeppelin-cluster-thrift/src/main/thrift
target=$root/zeppelin-cluster-thrift/src/main/java
recorded=$root/zeppelin-cluster-thrift/generated.sha256

digests() (
  cd -- "$root/zeppelin-cluster-thrift"
  find src/main -type f \( -name '*.thrift' -o -path '*/wire/*.java' \) -print0 |
    LC_ALL=C sort -z | xargs -0 sha256sum
)

if [[ $* == --check ]]; then
  difference=$(digests | diff -- "$recorded" -) ||
    fail "the generated classes do not match the .thrift files: run dev/regenerate-thrift.sh, and" \
      "commit its result. Changed since it last ran:" \
      $'\n'"$(awk '/^[<>]/ { print $3 }' <<<"$difference" | sort -u)"
  exit
fi
(($# == 0)) || fail "usage: dev/regenerate-thrift.sh [--check]"

command -v thrift >/dev/null ||
  fail "thrift is not on the PATH: install the Apache Thrift compiler $wanted, the release of libthrift in pom.xml"
version=$(thrift --version)
[[ $version == "Thrift version $wanted" ]] ||
  fail "$(command -v thrift) is '$version', but other releases generate different code: install" \
    "the compiler $wanted, the release of libthrift in pom.xml"

fresh=$(mktemp -d)
trap 'rm -rf -- "$fresh"' EXIT
for source in "$sources"/*.thrift; do
  [[ -f $source ]] || fail "there is no .thrift file in $sources"
  thrift -r --gen java:private_members,generated_annotations=suppress -I "$sources" \
    -out "$fresh" "$source" || fail "thrift cannot compile $source: see its error above"
done

# Replaces the classes only after all were generated. All generated classes are in packages named
# "wire", so that classes that are no longer in the protocol can be deleted without deleting written
# code.
mkdir -p -- "$target"
find "$target" -type d -name wire -prune -exec rm -rf -- {} +
cp -R -- "$fresh/." "$target/"
digests >"$recorded"
say "generated $(find "$target" -name '*.java' | wc -l) classes in ${target#"$root/"}"
