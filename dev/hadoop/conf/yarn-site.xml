<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<configuration>
  <property><name>yarn.resourcemanager.hostname</name><value>hadoop</value></property>
  <property><name>yarn.nodemanager.hostname</name><value>hadoop</value></property>
  <property><name>yarn.nodemanager.local-dirs</name><value>/var/lib/hadoop/local</value></property>
  <property><name>yarn.nodemanager.log-dirs</name><value>/var/lib/hadoop/logs</value></property>
  <property><name>yarn.application.classpath</name><value>/opt/hadoop/conf,/opt/hadoop/lib/*</value></property>
  <property><name>yarn.nodemanager.env-whitelist</name><value>JAVA_HOME,PATH,LANG,HADOOP_CONF_DIR</value></property>
  <!-- YARN only counts with these sizes. One application can take the whole node. -->
  <property><name>yarn.nodemanager.resource.memory-mb</name><value>16384</value></property>
  <property><name>yarn.nodemanager.resource.cpu-vcores</name><value>32</value></property>
  <property><name>yarn.scheduler.maximum-allocation-mb</name><value>16384</value></property>
  <property><name>yarn.scheduler.minimum-allocation-mb</name><value>128</value></property>
  <property><name>yarn.nodemanager.pmem-check-enabled</name><value>false</value></property>
  <property><name>yarn.nodemanager.vmem-check-enabled</name><value>false</value></property>
  <property><name>yarn.nodemanager.container-monitor.enabled</name><value>false</value></property>
  <property><name>yarn.nodemanager.disk-health-checker.enable</name><value>false</value></property>
  <!-- Containers are assigned at a heartbeat. -->
  <property><name>yarn.resourcemanager.nodemanagers.heartbeat-interval-ms</name><value>250</value></property>
</configuration>
