#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Creates a certificate authority for tests, and certificates for servers.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: make-certs.sh DIR HOST...

Creates a certificate authority in DIR, unless it exists. Creates a key and a certificate for each
HOST, which is a name or an address as in zeppelin.cluster.addr. Certificates are valid for a year.

  DIR/authority.pem       zeppelin.cluster.tls.authority, on every server
  DIR/authority-key.pem   private key of the authority: do not copy it to any server
  DIR/HOST.pem            zeppelin.cluster.tls.certificate, on that server
  DIR/HOST-key.pem        zeppelin.cluster.tls.key, on that server

  --days N                days for which certificates are valid (default: 365; 0: expired)
  --stores PASSWORD-FILE  also create DIR/HOST.p12 and DIR/authority.p12, Java key stores with the
                          password in that file

This authority is for tests. In production, use the authority of your organisation.
USAGE
}

# shellcheck source=distribution/bin/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"

days=365
stores=''
rest=()
while (($#)); do
  case $1 in
    -h | --help)
      usage
      exit 0
      ;;
    --days | --stores)
      (($# > 1)) || fail "$1 needs a value"
      if [[ $1 == --days ]]; then
        days=$2
      else
        stores=$2
      fi
      shift
      ;;
    -*) fail "unknown option '$1': see --help" ;;
    *) rest+=("$1") ;;
  esac
  shift
done
((${#rest[@]} > 1)) || {
  usage >&2
  exit 2
}
[[ $days =~ ^[0-9]{1,4}$ ]] || fail "--days is '$days': it must be a whole number"
[[ -z $stores || -r $stores ]] || fail "--stores $stores: there is no such file"
command -v openssl >/dev/null || fail "openssl is not on the PATH: install it"

dir=${rest[0]}
hosts=("${rest[@]:1}")
umask 077
mkdir -p -- "$dir"

# All TLS libraries support this curve.
key() {
  openssl genpkey -quiet -algorithm EC -pkeyopt ec_paramgen_curve:P-256 -out "$1"
}

if [[ ! -f $dir/authority.pem ]]; then
  key "$dir/authority-key.pem"
  openssl req -x509 -new -key "$dir/authority-key.pem" -subj '/CN=zeppelin-cluster test authority' \
    -days 3650 -addext 'basicConstraints=critical,CA:TRUE' \
    -addext 'keyUsage=critical,keyCertSign,cRLSign' -out "$dir/authority.pem"
fi

for host in "${hosts[@]}"; do
  kind=DNS
  if [[ $host =~ ^[0-9.]+$ || $host == *:* ]]; then
    kind=IP
  fi
  key "$dir/$host-key.pem"
  openssl req -new -key "$dir/$host-key.pem" -subj "/CN=$host" -out "$dir/request.pem"
  cat >"$dir/extensions" <<EXTENSIONS
basicConstraints=critical,CA:FALSE
keyUsage=critical,digitalSignature
extendedKeyUsage=serverAuth,clientAuth
subjectAltName=$kind:$host
EXTENSIONS
  openssl x509 -req -in "$dir/request.pem" -CA "$dir/authority.pem" \
    -CAkey "$dir/authority-key.pem" -days "$days" -extfile "$dir/extensions" \
    -out "$dir/$host.pem" 2>/dev/null
  rm -f -- "$dir/request.pem" "$dir/extensions"
  if [[ -n $stores ]]; then
    openssl pkcs12 -export -in "$dir/$host.pem" -inkey "$dir/$host-key.pem" -name "$host" \
      -passout "file:$stores" -out "$dir/$host.p12"
  fi
done
if [[ -n $stores ]]; then
  rm -f -- "$dir/authority.p12"
  keytool -importcert -noprompt -alias authority -file "$dir/authority.pem" -storetype PKCS12 \
    -storepass:file "$stores" -keystore "$dir/authority.p12" 2>/dev/null
fi
say "The authority and the certificates for ${hosts[*]} are in $dir"
