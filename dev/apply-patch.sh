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

source=''
reverse=false
work=''
replaced=()

# The files of the patch, and their git object ids without and with the patch.
files=()
without=()
with=()

# Prints the patch file for the version in the root pom of the source.
find_patch() {
  [[ -f $source/pom.xml ]] ||
    fail "$source has no pom.xml: name the root folder of a source"
  local release patch known=()
  release=$(pom_version "$source/pom.xml")
  patch=$root/patches/zeppelin-$release.patch
  if [[ -z $release || $release == */* || ! -f $patch ]]; then
    for patch in "$root"/patches/zeppelin-*.patch; do
      patch=${patch##*/zeppelin-}
      known+=("${patch%.patch}")
    done
    fail "there is no patch for version '$release' of $source/pom.xml: use one of ${known[*]}," \
      "or create a patch (see patches/README.md)"
  fi
  printf '%s' "$patch"
}

read_patch() {
  local line ids
  while IFS= read -r line; do
    case $line in
      'index '*)
        ids=${line#index }
        ids=${ids%% *}
        ;;
      '+++ b/'*)
        # The sources in Maven Central lack this module.
        [[ $line != '+++ b/zeppelin-distribution/'* || -d $source/zeppelin-distribution ]] || continue
        files+=("${line#+++ b/}")
        without+=("${ids%%..*}")
        with+=("${ids##*..}")
        ;;
    esac
  done <"$1"
}

# Fails unless all files have the content that the patch expects.
check_state() {
  local i file id wanted done=()
  for i in "${!files[@]}"; do
    file=$source/${files[i]}
    [[ -f $file && ! -L $file ]] ||
      fail "there is no file $file: name the root folder of a complete Zeppelin source"
    id=$(object_id "$file")
    wanted=$(id_before "$i")
    if [[ $id == "$(id_after "$i")" ]]; then
      done+=("$file")
    elif [[ $id != "$wanted" ]]; then
      fail "$file was changed: its git object id is $id, but $1 needs $wanted. Restore the" \
        "file of the release$(! $reverse || printf ' with the patch') and try again"
    fi
  done
  ((${#done[@]})) || return 0
  ((${#done[@]} == ${#files[@]})) ||
    fail "${done[0]} is already $($reverse && printf unpatched || printf patched), but other" \
      "files are not: restore ${files[*]} of the release and try again"
  ! $reverse || fail "$source does not have the patch: there is nothing to remove"
  fail "$source already has the patch: build it with -Pcluster, or remove the patch with --reverse"
}

# id_before I, id_after I: the object id of a file before and after the requested change.
id_before() {
  $reverse && printf '%s' "${with[$1]}" || printf '%s' "${without[$1]}"
}

id_after() {
  $reverse && printf '%s' "${without[$1]}" || printf '%s' "${with[$1]}"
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
  (cd "$work/new" && GIT_CEILING_DIRECTORIES=$work git apply --unidiff-zero --whitespace=nowarn \
    "${files[@]/#/--include=}" ${direction[@]+"${direction[@]}"} "$patch") ||
    fail "git cannot apply $patch: see above"
  for i in "${!files[@]}"; do
    file=${files[i]}
    [[ $(object_id "$work/new/$file") == "$(id_after "$i")" ]] ||
      fail "$patch does not give the expected $file: check whether your git settings change line" \
        "ends or white space"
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
  patch=$(find_patch)
  read_patch "$patch"
  check_state "${patch#"$root"/}"
  trap clean_up EXIT
  change "$patch"
  if $reverse; then
    say "${patch#"$root"/} is removed from $source"
  else
    say "${patch#"$root"/} is applied to $source: build it with -Pcluster"
  fi
}

main "$@"
