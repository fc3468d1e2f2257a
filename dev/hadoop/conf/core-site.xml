<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<configuration>
  <property><name>fs.defaultFS</name><value>hdfs://hadoop:8020</value></property>
  <property><name>hadoop.tmp.dir</name><value>/tmp/hadoop</value></property>
  <property><name>hadoop.proxyuser.zeppelin.hosts</name><value>*</value></property>
  <property><name>hadoop.proxyuser.zeppelin.groups</name><value>*</value></property>
  <property><name>hadoop.proxyuser.zeppelin.users</name><value>*</value></property>
</configuration>
