<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<configuration>
  <property><name>dfs.replication</name><value>1</value></property>
  <property><name>dfs.namenode.name.dir</name><value>/var/lib/hadoop/name</value></property>
  <property><name>dfs.datanode.data.dir</name><value>/var/lib/hadoop/data</value></property>
  <property><name>dfs.namenode.http-address</name><value>hadoop:9870</value></property>
  <property><name>dfs.datanode.address</name><value>hadoop:9866</value></property>
  <property><name>dfs.datanode.http.address</name><value>hadoop:9864</value></property>
  <property><name>dfs.datanode.ipc.address</name><value>hadoop:9867</value></property>
  <!-- In seconds. The DataNode deletes the blocks of a deleted file at a heartbeat. -->
  <property><name>dfs.heartbeat.interval</name><value>1</value></property>
</configuration>
