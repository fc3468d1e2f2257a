# shellcheck shell=bash
# SPDX-License-Identifier: Apache-2.0
#
# The part of dev/cluster.sh that runs HDFS and YARN on a further machine, and gives the machines of
# the servers their clients.
# shellcheck disable=SC2154,SC2034 # dev/cluster.sh sets and reads the variables

hadoop_source=$root/dev/hadoop
# The path of DIR/hadoop on that machine.
hadoop_disk=/var/lib/hadoop
hadoop_variables=(
  HADOOP_CONF_DIR=/opt/hadoop/conf SPARK_CONF_DIR=/opt/hadoop/conf SPARK_HOME=/opt/spark
)

# Servers have at most the number 99.
hadoop_address() {
  address 100
}

install_hadoop() {
  command -v curl >/dev/null || fail "--hadoop needs curl: install it"
  ! $kerberos || PATH=/usr/bin:/usr/sbin type -P kinit krb5kdc kadmin.local >/dev/null ||
    fail "--kerberos needs MIT Kerberos in /usr: install krb5-user, krb5-kdc and krb5-admin-server"
  [[ -z ${SPARK_HOME:-} || -x $SPARK_HOME/bin/spark-submit ]] ||
    fail "SPARK_HOME=$SPARK_HOME has no bin/spark-submit: correct or unset it"
  [[ -f $hadoop_source/target/complete ]] && return
  maven 'Downloading Hadoop' -f "$hadoop_source/pom.xml"
  touch -- "$hadoop_source/target/complete"
}

# Sets hadoop_mounts to the options of "machine boot" that install Hadoop's client and Spark.
find_hadoop_mounts() {
  hadoop_mounts=(
    --bind "$hadoop_source/target/lib" /opt/hadoop/lib --bind "$dir/hadoop/conf" /opt/hadoop/conf
    --bind "$hadoop_source/hadoop" /opt/bin/hadoop
  )
  [[ ! -d $dir/hadoop/spark ]] || hadoop_mounts+=(--layer "$dir/hadoop/spark/" /opt/spark)
  ! $kerberos || hadoop_mounts+=(--bind "$hadoop_source/kerberos/krb5.conf" /etc/krb5.conf)
}

# Creates the realm, and gives the servers their keytab.
start_kdc() {
  local said
  # shellcheck disable=SC2016 # expanded on the machine
  said=$(on_machine hadoop KRB5_KDC_PROFILE=/etc/krb5.conf sh -ec '
    mkdir -m 700 kdc
    kdb5_util create -s -P "$(head -c 24 /dev/urandom | base64)"
    for principal in hadoop/hadoop zeppelin; do
      kadmin.local add_principal -randkey "$principal"
      kadmin.local ktadd -k "kdc/${principal%/*}.keytab" "$principal"
    done
    krb5kdc' </dev/null 2>&1) || fail "cannot start the KDC: $said"
  mv -- "$dir/hadoop/kdc/zeppelin.keytab" "$dir/shared/"
}

# Starts an empty Hadoop. Its machine sees neither Zeppelin nor the files of the servers.
start_hadoop() {
  local here=$dir/hadoop i java file
  java=$(java_home)
  rm -rf -- "$here"
  # The web servers of HDFS need these folders on the class path.
  mkdir -p -- "$here"/{logs,tmp,node/webapps/{hdfs,datanode,static}}
  cp -r -- "$hadoop_source/conf" "$here/"
  ! $kerberos || for file in "$here"/conf/*.xml; do
    grep '<property>' "$hadoop_source/kerberos/settings.xml" |
      sed -i '/<configuration>/r /dev/stdin' "$file"
  done
  cp -- "$hadoop_source"/{Node.java,log4j.properties} "$here/node/"
  chown -R "$(machine_user)" "$here"
  [[ -z ${SPARK_HOME:-} ]] || ln -s -- "$(realpath -- "$SPARK_HOME")" "$here/spark"
  find_hadoop_mounts
  [[ ! -x /usr/bin/python3 ]] || hadoop_mounts+=(--bind /usr/bin/python3 /opt/bin/python)
  JAVA_HOME=$java machine boot hadoop hadoop "$(hadoop_address)" "$(machine_user)" \
    --bind "$here" "$hadoop_disk" --bind "$here/tmp" /tmp "${hadoop_mounts[@]}"
  for ((i = 1; i < 100; i++)); do
    printf '%s machine%d\n' "$(address "$i")" "$i"
  done | machine run-as-root hadoop tee -a /etc/hosts >/dev/null
  ! $kerberos || start_kdc
  # YARN's web servers use a Guice that is older than Java's modules.
  on_machine hadoop setsid --fork sh -c '"$@"; touch ended' sh \
    java -Xmx1g -XX:TieredStopAtLevel=1 -XX:+UseSerialGC --add-opens=java.base/java.lang=ALL-UNNAMED \
    -cp 'node:/opt/hadoop/conf:/opt/hadoop/lib/*' node/Node.java </dev/null >"$here/logs/hadoop.log" 2>&1
}

# hadoop_reports PORT/PATH PATTERN
hadoop_reports() {
  [[ $(curl --silent --noproxy '*' --max-time 5 "http://$(hadoop_address):$1") =~ $2 ]]
}

await_hadoop() {
  local deadline=$((SECONDS + start_seconds))
  until hadoop_reports '8088/ws/v1/cluster/metrics?user.name=hadoop' '"activeNodes":1' &&
    hadoop_reports '9870/jmx?qry=Hadoop:name=FSNamesystemState,*' '"NumLiveDataNodes" : 1'; do
    if [[ -f $dir/hadoop/ended ]] || ((SECONDS >= deadline)); then
      tail -n 40 -- "$dir/hadoop/logs/hadoop.log" >&2
      say "Hadoop did not start: see the end of $dir/hadoop/logs/hadoop.log above"
      return 1
    fi
    sleep 0.4
  done
  say "YARN is at http://$(hadoop_address):8088"
}
