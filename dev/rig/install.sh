# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of dev/rig.sh that fills its cache. Each folder there appears only when it is complete.

cache=${XDG_CACHE_HOME:-$HOME/.cache}/zeppelin-cluster/rig
# The ids of the box begin here.
first_id=200000

# conda-forge's Compose does not accept the version that its buildx reports.
box_packages=(docker.io docker-cli docker-buildx docker-compose containerd runc etcd-server
  containernetworking-plugins iptables conntrack iproute2 busybox-static curl openssl socat procps jq)
base_packages=(tini wget unzip procps python3 python-is-python3)
tool_packages=(kubernetes-server=1.34 kubernetes-node=1.34 kubernetes-client=1.34 'kubernetes-helm>=4' coredns)

# A change of the packages leads to another folder.
box_root=$cache/box-$(cksum <<<"${box_packages[*]}" | cut -d ' ' -f 1)
base_root=$cache/base-$(cksum <<<"${base_packages[*]}" | cut -d ' ' -f 1)
tools=$cache/tools-$(cksum <<<"${tool_packages[*]}" | cut -d ' ' -f 1)

# cached FOLDER FUNCTION: the function creates the folder that it is given.
cached() {
  [[ ! -d $1 ]] || return 0
  say "Creating $1 (once)"
  rm -rf -- "$1.new"
  "$2" "$1.new" >&2
  mv -- "$1.new" "$1"
}

# in_root ROOT COMMAND...: no script of a package can see a process of this machine.
in_root() {
  DEBIAN_FRONTEND=noninteractive LC_ALL=C unshare --mount --pid --fork chroot "$@" </dev/null
}

conda() {
  command -v micromamba >/dev/null || fail "micromamba is not on the PATH: install it"
  micromamba create -q -y -p "$1" --override-channels -c conda-forge "${@:2}"
}

create_debian() {
  local mirror
  # On another system than Debian, this is empty, and debootstrap takes its default.
  # shellcheck disable=SC2016 # a variable of apt
  mirror=$(apt-get indextargets --no-release-info --format '$(REPO_URI)' | sed -n '\|/debian/$|p' | sed -n 1p)
  unshare --mount --pid --fork debootstrap --variant=minbase trixie "$1" ${mirror:+"$mirror"} </dev/null
  printf '#!/bin/sh\nexit 101\n' | install /dev/stdin "$1/usr/sbin/policy-rc.d"
  echo force-unsafe-io >"$1/etc/dpkg/dpkg.cfg.d/unsafe-io"
  echo 'APT::Install-Recommends "false";' >"$1/etc/apt/apt.conf.d/no-recommends"
  in_root "$1" apt-get clean
}

# debian_with ROOT PACKAGE...
debian_with() {
  cached "$cache/debian" create_debian
  cp -a -- "$cache/debian" "$1"
  cp -L /etc/resolv.conf "$1/etc/"
  in_root "$1" apt-get update -q
  in_root "$1" apt-get install -q -y "${@:2}"
  in_root "$1" apt-get clean
}

create_box() {
  local owner
  debian_with "$1" "${box_packages[@]}"
  in_root "$1" useradd --uid 1000 --groups docker user
  rm -rf -- "$1"/var/lib/apt/lists/*
  for owner in $(find "$1" -printf '%U:%G\n' | sort -u); do
    find "$1" -uid "${owner%:*}" -gid "${owner#*:}" \
      -exec chown -h "$((first_id + ${owner%:*})):$((first_id + ${owner#*:}))" {} +
  done
}

# What Zeppelin's image has beside Zeppelin. The box has no network, so apt gets a local source
# with the package that our Dockerfile installs.
create_base() {
  local file
  debian_with "$1" "${base_packages[@]}"
  in_root "$1" apt-get install -q -y --download-only openssh-client
  mkdir -- "$1/srv/packages"
  mv -- "$1"/var/cache/apt/archives/*.deb "$1/srv/packages/"
  for file in "$1"/srv/packages/*.deb; do
    dpkg-deb --field "$file"
    printf '%s\n' "Filename: ./${file##*/}" "Size: $(stat -c %s -- "$file")" \
      "SHA256: $(sha256sum <"$file" | cut -d ' ' -f 1)" ''
  done >"$1/srv/packages/Packages"
  echo 'deb [trusted=yes] file:/srv/packages ./' >"$1/etc/apt/sources.list"
  in_root "$1" apt-get clean
  # Debian has no Java 11 any more.
  conda "$1/java" openjdk=11
  mkdir -- "$1/usr/lib/jvm"
  mv -- "$1/java/lib/jvm" "$1/usr/lib/jvm/java-11"
  ln -s ../lib/jvm/java-11/bin/java "$1/usr/bin/java"
  rm -rf -- "$1"/{java,usr/lib/jvm/java-11/{jmods,lib/src.zip},var/lib/apt/lists/*}
  chmod 664 "$1/etc/passwd"
}

create_tools() {
  conda "$1" "${tool_packages[@]}"
}

install_programs() {
  command -v debootstrap >/dev/null && command -v socat >/dev/null && return
  apt-get update -q
  DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends \
    debootstrap debian-archive-keyring socat
}

# install_parts box|base|tools...
install_parts() {
  local part
  local -A folders=([box]=$box_root [base]=$base_root [tools]=$tools)
  mkdir -p -- "$cache"
  {
    flock 3
    install_programs >&2
    for part in "$@"; do
      cached "${folders[$part]}" "create_$part"
    done
  } 3>"$cache/lock"
}
