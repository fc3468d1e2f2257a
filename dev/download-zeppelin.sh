#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Downloads an official binary release of Zeppelin, for dev/demo.sh.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/download-zeppelin.sh VERSION

Downloads zeppelin-VERSION-bin-all.tgz from Apache, checks its SHA-512, unpacks it, and prints its
folder. An interrupted download continues. The release stays in ~/.cache/zeppelin-cluster (or below
XDG_CACHE_HOME), so later calls need no network.

ZEPPELIN_MIRRORS replaces Apache's servers: URLs that have the folder zeppelin-VERSION, separated by
spaces.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

case $#:${1:-} in
  1:-h | 1:--help) usage && exit 0 ;;
  1:*) version=$1 ;;
  *) usage >&2 && exit 2 ;;
esac
[[ $version =~ ^[0-9]+\.[0-9]+\.[0-9]+$ ]] ||
  fail "'$version' is no version of Zeppelin: give one such as 0.12.1"

# The first server has only the latest releases, and the second one is slow.
apache='https://downloads.apache.org/zeppelin https://archive.apache.org/dist/zeppelin'
read -r -a mirrors <<<"${ZEPPELIN_MIRRORS:-$apache}"
name=zeppelin-$version-bin-all
release=${XDG_CACHE_HOME:-$HOME/.cache}/zeppelin-cluster/$name

get() {
  curl --fail --location --connect-timeout 20 --speed-limit 1 --speed-time 60 "$@"
}

# True if the archive has the checksum in this text, as sha512sum or "gpg --print-md" writes it.
has_checksum() {
  local sum published=${1//[[:space:]]/}
  [[ -f $release.tgz ]] && sum=$(sha512sum <"$release.tgz") && [[ ${published,,} == *"${sum%% *}"* ]]
}

download() {
  local mirror url published
  for mirror in "${mirrors[@]}"; do
    url=${mirror%/}/zeppelin-$version/$name.tgz
    published=$(get --silent --show-error --url "$url.sha512") || continue
    ! has_checksum "$published" || return 0
    say "Downloading $url"
    get --progress-bar --continue-at - --output "$release.tgz" --url "$url" ||
      fail "the download failed: run the command again to continue it, or first delete" \
        "$release.tgz to start anew"
    ! has_checksum "$published" || return 0
    rm -- "$release.tgz"
    fail "$url does not have its published SHA-512, so the download was deleted: try again"
  done
  fail "cannot get Zeppelin $version from ${mirrors[*]}: check the version and the network, or" \
    "unpack a release yourself and give its folder"
}

for program in curl sha512sum tar flock; do
  command -v "$program" >/dev/null || fail "the download needs the program $program: install it"
done
mkdir -p -- "${release%/*}"
exec 9>"$release.lock"
flock --nonblock 9 || { say 'Waiting for another download of this release' && flock 9; }
if [[ ! -d $release ]]; then
  download
  say "SHA-512 is correct. Unpacking to $release"
  rm -rf -- "$release.part"
  mkdir -- "$release.part"
  tar -xzf "$release.tgz" --no-same-owner --strip-components=1 -C "$release.part"
  mv -- "$release.part" "$release"
  rm -- "$release.tgz"
fi
printf '%s\n' "$release"
