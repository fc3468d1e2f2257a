#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Creates the files of a release from a git tag.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/release.sh TAG

Creates in target/release: the archives of the binaries and of the source, their checksums, the list
of libraries for scanners (CycloneDX), and the changes of this release as notes.md. Builds the tag in
two folders, and fails if the binaries differ.

The tag is v and the version in pom.xml, such as v0.2.0. The working tree must be clean. Runs no
tests: see CONTRIBUTING.md.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/poms.sh
source "$root/dev/poms.sh"

# build FOLDER: builds the tag in a new clone.
build() {
  git clone --quiet --config advice.detachedHead=false --branch "$tag" -- "$repository" "$1"
  # maven builds in $root.
  local root=$1
  maven "Building $tag in $1"
}

# Fails if the tag is not ready for a release.
check_tag() {
  [[ -z $(git -C "$root" status --porcelain) ]] ||
    fail "the working tree has changes that would not be in the release: commit or remove them"
  git -C "$root" rev-parse --quiet --verify "refs/tags/$tag^{commit}" >/dev/null ||
    fail "there is no tag '$tag': create it with 'git tag -a $tag'"
  git -C "$root" show "$tag:pom.xml" >"$work/pom.xml"
  version=$(pom_version "$work/pom.xml")
  [[ $version != *-SNAPSHOT ]] ||
    fail "pom.xml of $tag has the version $version: set the version of the release, and tag that"
  [[ $tag == "v$version" ]] ||
    fail "pom.xml of $tag has the version $version: its tag must be v$version"
  git -C "$root" show "$tag:CHANGELOG.md" |
    awk -v title="## $version (" '/^## / { ours = index($0, title) == 1 } ours' >"$work/notes.md"
  grep -Eq '^## .* \([0-9]{4}-[0-9]{2}-[0-9]{2}\)$' "$work/notes.md" ||
    fail "CHANGELOG.md of $tag has no line '## $version (YYYY-MM-DD)': add the date, and tag that"
}

main() {
  [[ ${1:-} != -h && ${1:-} != --help ]] || { usage && exit 0; }
  (($# == 1)) || { usage >&2 && exit 2; }
  command -v git >/dev/null || fail "git is not on the PATH: install it"
  local tag=$1 repository=$root release=$root/target/release version name built
  work=$(mktemp -d)
  trap 'rm -rf -- "$work"' EXIT
  check_tag
  name=zeppelin-cluster-$version
  built=distribution/target/$name-bin.tar.gz
  build "$work/first"
  build "$work/second/$name"
  cmp -- "$work/first/$built" "$work/second/$name/$built" ||
    fail "two builds of $tag differ: compare their archives with diffoscope, and correct the build"
  rm -rf -- "$release"
  mkdir -p -- "$release"
  cp -- "$work/first/$built" "$work/first/$built.sha512" "$work/notes.md" \
    "$work/first/distribution/target/$name.cdx.json" "$release/"
  git -C "$root" archive --prefix="$name/" "$tag" | gzip -n >"$release/$name-src.tar.gz"
  (cd "$release" && sha512sum "$name-src.tar.gz" >"$name-src.tar.gz.sha512" &&
    sha512sum --check --quiet -- *.sha512)
  say "the release is in ${release#"$root"/}:"
  ls -- "$release" >&2
}

main "$@"
