#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Prints the path of the module's jar of a commit of this repository. The first call for a commit
# builds the jar, and keeps it in target/released.

set -euo pipefail

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

[[ $# == 1 && $1 =~ ^[0-9a-f]{8,40}$ ]] || fail "usage: dev/released-jar.sh COMMIT"
commit=$1
cache=$root/target/released
jar=$cache/$commit.jar

if [[ ! -f $jar ]]; then
  git -C "$root" cat-file -e "$commit^{commit}" ||
    fail "this clone has no commit $commit: check the id, or run 'git fetch --unshallow'"
  mkdir -p -- "$cache"
  sources=$(mktemp -d -- "$cache/$commit.XXXXXX")
  trap 'rm -rf -- "$sources"' EXIT
  git -C "$root" archive "$commit" | tar -x -C "$sources"
  # The functions of common.sh work in the folder root.
  root=$sources
  maven "Building commit $commit" -pl zeppelin-cluster -am \
    -Dmaven.test.skip -Dspotless.check.skip -Denforcer.skip
  find_module
  [[ -n $module ]] || fail "the build of commit $commit did not create the module's jar"
  mv -- "$module" "$jar"
fi
printf '%s\n' "$jar"
