#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Builds the manual as a web site with search, and checks its links.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/site.sh

Builds the manual as a web site in target/site. Fails if a link leads to a file or a heading that
does not exist. Links to other sites are not checked. dev/mkdocs.yml has the menu.

Needs MkDocs 1.6 with the theme Material: '.ci/install site' installs both from conda-forge.
The search works only through a web server, such as:

  python3 -m http.server --bind 127.0.0.1 --directory target/site
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

case ${1:-} in
  '') ;;
  -h | --help)
    usage
    exit 0
    ;;
  *) fail "unknown option '$1': see 'dev/site.sh --help'" ;;
esac

PATH=${XDG_CACHE_HOME:-$HOME/.cache}/zeppelin-cluster/site/bin:$PATH
command -v mkdocs >/dev/null || fail "mkdocs is not on the PATH: run '.ci/install site'"

# MkDocs reads one folder, but the pages also link to files outside docs. The copy has the same
# layout as the repository, so the same links work in both.
cd "$root"
sources=target/site-sources
rm -rf -- "$sources"
mkdir -p -- "$sources"
cp -R --parents -- ./*.md LICENSE NOTICE conf docs patches/README.md "$sources"

NO_MKDOCS_2_WARNING=1 mkdocs build --strict --config-file dev/mkdocs.yml ||
  fail "the site has errors: correct what the warnings above name"
say "The site is in target/site."
