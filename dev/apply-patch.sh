#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Adds the profile 'cluster' to the poms of a Zeppelin source, or removes it.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/apply-patch.sh [--reverse] ZEPPELIN_SOURCE

  ZEPPELIN_SOURCE  root folder of a Zeppelin source; it need not be a git checkout
  --reverse        remove the patch

If one file cannot be changed, no file is changed.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/poms.sh
source "$root/dev/poms.sh"

server_script=zeppelin-cluster-server.sh
source=''
reverse=false
work=''
replaced=()

# The files that the patch changes.
files=()

read_patch() {
  local file
  while IFS= read -r file; do
    # The sources in Maven Central lack bin and this module, which only one of the patches needs.
    [[ $file != zeppelin-distribution/* && $file != bin/* || -d $source/zeppelin-distribution ||
      $1 == */zeppelin-distribution.patch ]] || continue
    files+=("$file")
  done < <(sed -n 's:^+++ b/::p' "$1")
}

# Fails if a file is missing, or already has the requested state.
check_state() {
  local file patched done=()
  for file in "${files[@]}"; do
    file=$source/$file
    [[ -f $file && ! -L $file ]] ||
      fail "there is no file $file: name the root folder of a complete Zeppelin source"
    patched=false
    ! grep -qF -e org.apache.zeppelin.clustering -e '{cluster.archive}' -e "$server_script" "$file" ||
      patched=true
    [[ $patched == "$reverse" ]] || done+=("$file")
  done
  ((${#done[@]})) || return 0
  ((${#done[@]} == ${#files[@]})) ||
    fail "${done[0]} is already $($reverse && printf unpatched || printf patched), but other" \
      "files are not: restore ${files[*]} of the release and try again"
  ! $reverse || fail "$source does not have the patch: there is nothing to remove"
  fail "$source already has the patch: build it with -Pcluster, or remove the patch with --reverse"
}

# Changes copies of the files, and replaces the originals only if all copies are correct.
change() {
  local patch=$1 i file direction=()
  ! $reverse || direction=(--reverse)
  work=$(mktemp -d "$source/.apply-patch.XXXXXX") ||
    fail "no folder can be created in $source: check that you have write access"
  for i in "${!files[@]}"; do
    file=${files[i]}
    mkdir -p -- "$(dirname -- "$work/new/$file")" "$(dirname -- "$work/old/$file")"
    cp -p -- "$source/$file" "$work/new/$file"
    cp -p -- "$source/$file" "$work/old/$file"
  done
  # Inside a checkout, git would search the files from the root of the checkout.
  (cd "$work/new" && GIT_CEILING_DIRECTORIES=$work git -c core.autocrlf=false apply --unidiff-zero \
    --whitespace=nowarn "${files[@]/#/--include=}" ${direction[@]+"${direction[@]}"} "$patch") ||
    fail "$patch does not fit the files above, and nothing was changed: see 'If the patch does" \
      "not fit' in patches/README.md"
  file=$work/new/bin/common.sh
  $reverse || [[ ! -f $file || $(grep -B 2 -F "$server_script" "$file") == *zeppelin-env.sh* ]] ||
    fail "$patch does not fit bin/common.sh, and nothing was changed: see 'If the patch does not" \
      "fit' in patches/README.md"
  for file in "${files[@]}"; do
    chmod --reference="$source/$file" "$work/new/$file"
  done
  for file in "${files[@]}"; do
    replaced+=("$file")
    mv -f -- "$work/new/$file" "$source/$file" ||
      fail "$source/$file cannot be replaced: check that you have write access. Nothing was changed"
  done
  replaced=()
}

# Restores the originals unless all files were replaced.
clean_up() {
  [[ -n $work ]] || return 0
  local file
  for file in ${replaced[@]+"${replaced[@]}"}; do
    cmp -s "$work/old/$file" "$source/$file" || mv -f -- "$work/old/$file" "$source/$file"
  done
  rm -rf -- "$work"
}

# The Maven and the JDK that build the module are too new for Zeppelin: Maven 3.10 refuses its poms,
# and its Scala does not run on JDK 25.
print_commands() {
  local maven=./mvnw jdk=17
  [[ -f $source/mvnw ]] || maven=/path/to/maven-3.9/bin/mvn
  ! grep -q '<java.version>1\.8<' "$source/pom.xml" || jdk=11
  printf '  cd %q\n' "$source"
  printf '  JAVA_HOME=/path/to/jdk-%s %s clean package -DskipTests -Pbuild-distr,cluster\n' "$jdk" "$maven"
}

main() {
  while (($#)); do
    case $1 in
      -h | --help)
        usage
        exit 0
        ;;
      --reverse) reverse=true ;;
      -*) fail "option '$1' is unknown: see dev/apply-patch.sh --help" ;;
      *)
        [[ -z $source ]] || fail "only one source is possible, but $source and $1 are given"
        source=$1
        ;;
    esac
    shift
  done
  [[ -n $source ]] || { usage >&2 && exit 2; }
  command -v git >/dev/null || fail "git is not on the PATH: install it"
  local patch
  [[ -d $source ]] || fail "there is no folder $source: name the root folder of a Zeppelin source"
  source=$(cd -- "$source" && pwd -P)
  patch=$root/patches/$(dependent_module "$source").patch
  read_patch "$patch"
  check_state
  trap clean_up EXIT
  change "$patch"
  if $reverse; then
    say "${patch#"$root"/} is removed from $source"
  else
    say "${patch#"$root"/} is applied to $source. After 'mvn -DskipTests install' in $root," \
      "build Zeppelin with these commands, and add your other profiles:"
    print_commands >&2
  fi
}

main "$@"
