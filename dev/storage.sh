#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Runs an S3 server or HDFS on a simulated machine, as the storage of notes in tests.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/storage.sh up s3|hdfs DIR
       dev/storage.sh down DIR

"up" starts an empty storage on a machine that cannot see the files of this host, and prints its
address. It needs root, and hdfs needs Java 17 in SERVER_JAVA_HOME.
DIR is an absolute path for its disk and its log. Give this folder to
'dev/cluster.sh up --storage', together with Zeppelin's settings for the storage.

  s3    SeaweedFS at port 8333, with the bucket "zeppelin"; its program "weed" must be on the PATH,
        or micromamba, which installs it
  hdfs  a NameNode at port 8020, with WebHDFS at port 9870, and a DataNode
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/machine/servers.sh
source "$root/dev/machine/servers.sh"
# shellcheck source=dev/machine/hadoop.sh
source "$root/dev/machine/hadoop.sh"

kerberos=false

find_weed() {
  local cache=${XDG_CACHE_HOME:-$HOME/.cache}/zeppelin-cluster/seaweedfs
  PATH=$PATH:$cache/bin type -P weed && return
  type -P micromamba >/dev/null || fail "the S3 server is missing: install SeaweedFS or micromamba"
  micromamba create -q -y -p "$cache" --override-channels -c conda-forge seaweedfs >&2
  printf '%s/bin/weed' "$cache"
}

# boot [OPTION]...: Hadoop's settings call the machine "hadoop".
boot() {
  local java
  java=$(java_home)
  chown -R "$(machine_user)" "$dir/disk"
  JAVA_HOME=$java machine boot storage hadoop "$address" "$(machine_user)" \
    --bind "$dir/disk" "$hadoop_disk" "$@"
}

launch() {
  machine run storage env -i -C "$hadoop_disk" "PATH=$(java_home)/bin:/usr/bin:/bin:/opt/bin" \
    setsid --fork sh -c '"$@"; touch ended' sh "$@" </dev/null >"$dir/storage.log" 2>&1
}

# await PATTERN PORT/PATH [OPTION]...: repeats a request of curl until its answer matches.
await() {
  until [[ $(curl --silent --include --noproxy '*' --max-time 20 "http://$address:$2" "${@:3}") =~ $1 ]]; do
    if [[ -f $dir/disk/ended ]] || ((SECONDS >= 180)); then
      tail -n 40 -- "$dir/storage.log" >&2
      fail "the storage did not start: see the end of $dir/storage.log above"
    fi
    sleep 0.2
  done
}

start_s3() {
  local weed
  weed=$(find_weed)
  cat >"$dir/disk/users.json" <<'USERS'
{"identities": [
  {"name": "anonymous", "actions": ["Admin"]},
  {"name": "zeppelin", "actions": ["Admin"], "credentials": [{"accessKey": "dummy", "secretKey": "dummy"}]}
]}
USERS
  boot --bind "$weed" /opt/bin/weed
  # With an idle timeout, a busy SeaweedFS closes a connection only minutes after its answer.
  launch weed server -dir=. "-ip=$address" -master.telemetry=false -master.electionTimeout=100ms \
    -master.heartbeatInterval=50ms -master.volumeSizeLimitMB=1000 -volume.max=32 \
    -volume.minFreeSpace=10MiB -s3 -s3.config=users.json -s3.port.iceberg=0 -s3.idleTimeout=0
  await '^HTTP/1.1 (200|409)' 8333/zeppelin --request PUT
  # The first write creates the volumes.
  await '^HTTP/1.1 200' 8333/zeppelin/first --request PUT --data first
  # Without the last one, the plugin could ask the metadata service of a cloud for keys.
  printf '%s\n' AWS_ACCESS_KEY_ID=dummy AWS_SECRET_ACCESS_KEY=dummy \
    'AWS_EXECUTION_ENV=server-{port}' AWS_EC2_METADATA_DISABLED=true >"$dir/environment"
}

start_hdfs() {
  SPARK_HOME='' install_hadoop
  mkdir -p -- "$dir"/disk/node/webapps/{hdfs,datanode,static}
  cp -- "$hadoop_source"/{Node.java,log4j.properties,conf/{core,hdfs}-site.xml} "$dir/disk/node/"
  # Each server has its own user name, by which a relay distinguishes them.
  sed -i '/<configuration>/a <property><name>dfs.permissions.enabled</name><value>false</value></property>' \
    "$dir/disk/node/hdfs-site.xml"
  boot --bind "$hadoop_source/target/lib" /opt/hadoop/lib
  # WebHDFS uses a JAXB that is older than Java's modules.
  launch java -Xmx512m -XX:TieredStopAtLevel=1 -XX:+UseSerialGC \
    --add-opens=java.base/java.lang=ALL-UNNAMED -cp 'node:/opt/hadoop/lib/*' node/Node.java hdfs
  await '"NumLiveDataNodes" : 1' '9870/jmx?qry=Hadoop:name=FSNamesystemState,*'
  printf '%s\n' 'HADOOP_USER_NAME=server-{port}' >"$dir/environment"
  ln -s -- "$hadoop_source/target/lib" "$dir/lib"
}

down() {
  [[ -f $dir/subnet ]] || return 0
  remove_machines "$(<"$dir/subnet")"
  rm -- "$dir/subnet"
}

up() {
  [[ ! -e $dir/disk ]] || fail "$dir already has a storage: use another folder"
  "$root/dev/machine.sh" check
  mkdir -p -- "$dir"/{disk,machines/storage}
  "$root/dev/machine.sh" add-subnet "$dir" >"$dir/subnet"
  trap down EXIT
  address=198.18.$(<"$dir/subnet").100
  "start_$1"
  trap - EXIT
  printf '%s\n' "$address"
}

dir=${!#}
case $* in
  'up s3 /'* | 'up hdfs /'*) up "$2" ;;
  'down /'*) down ;;
  -h | --help | help) usage ;;
  *) usage >&2 && exit 2 ;;
esac
