<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- With Kerberos, each of these lines is added to all files of settings. -->
<configuration>
  <property><name>hadoop.security.authentication</name><value>kerberos</value></property>
  <!-- All services share one JVM, and so one login. -->
  <property><name>dfs.namenode.kerberos.principal</name><value>hadoop/hadoop@ZEPPELIN.TEST</value></property>
  <property><name>dfs.namenode.keytab.file</name><value>/var/lib/hadoop/kdc/hadoop.keytab</value></property>
  <property><name>dfs.datanode.kerberos.principal</name><value>hadoop/hadoop@ZEPPELIN.TEST</value></property>
  <property><name>dfs.datanode.keytab.file</name><value>/var/lib/hadoop/kdc/hadoop.keytab</value></property>
  <property><name>yarn.resourcemanager.principal</name><value>hadoop/hadoop@ZEPPELIN.TEST</value></property>
  <property><name>yarn.resourcemanager.keytab</name><value>/var/lib/hadoop/kdc/hadoop.keytab</value></property>
  <property><name>yarn.nodemanager.principal</name><value>hadoop/hadoop@ZEPPELIN.TEST</value></property>
  <property><name>yarn.nodemanager.keytab</name><value>/var/lib/hadoop/kdc/hadoop.keytab</value></property>
  <property><name>dfs.block.access.token.enable</name><value>true</value></property>
  <property><name>ignore.secure.ports.for.testing</name><value>true</value></property>
  <!-- Only its owner and the user hadoop may see the details of an application, or kill it. -->
  <property><name>yarn.acl.enable</name><value>true</value></property>
  <property><name>yarn.admin.acl</name><value>hadoop</value></property>
  <property><name>yarn.scheduler.capacity.root.acl_administer_queue</name><value>hadoop</value></property>
  <!-- The REST API takes the user from the parameter user.name, so tests need no ticket. -->
  <property><name>hadoop.http.filter.initializers</name><value>org.apache.hadoop.security.AuthenticationFilterInitializer</value></property>
</configuration>
