#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Records the failover that the README shows.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/record.sh DIR

Starts three servers of the Zeppelin 0.12 that is unpacked in DIR, and opens a note in Chromium. Kills
its server while a paragraph runs and the user types. Writes docs/images/failover.gif, at real speed.
Fails unless the paragraph ends, and the typed code prints its variable.
The logs are in target/recording.

Needs chromedriver, nginx, ffmpeg and python. Run 'mvn -DskipTests package' first.
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

case ${1:-} in
  -h | --help)
    usage
    exit 0
    ;;
esac
[[ $# == 1 && -d $1/interpreter/python ]] ||
  fail "give the folder of a release of Zeppelin with %python: see 'dev/record.sh --help'"
zeppelin=$(cd -- "$1" && pwd)
for program in chromedriver nginx ffmpeg python; do
  PATH=$PATH:/usr/sbin command -v "$program" >/dev/null || fail "$program is not on the PATH: install it"
done
options=$root/system-tests/target/test-jvm.options
[[ -f $options ]] || fail "the tests are not built: run 'mvn -DskipTests package'"

dir=$root/target/recording
rm -rf -- "$dir"
mkdir -p -- "$dir"
"${JAVA_HOME:+$JAVA_HOME/bin/}java" "@$options" "-Dcluster.zeppelin=$zeppelin" \
  org.apache.zeppelin.clustering.real.FailoverRecording "$dir"

# Few colours without dithering keep the file small. The last picture stays for 4 s.
ffmpeg -nostdin -loglevel error -y -f concat -i "$dir/frames.txt" -fps_mode vfr -final_delay 400 \
  -filter_complex 'split[a][b];[a]palettegen=max_colors=128[colours];[b][colours]paletteuse=dither=none' \
  "$root/docs/images/failover.gif"
say "Wrote docs/images/failover.gif."
