<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!-- Content of the archive. The modes are fixed, so that they do not depend on the umask. -->
<assembly xmlns="http://maven.apache.org/ASSEMBLY/2.2.0"
          xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
          xsi:schemaLocation="http://maven.apache.org/ASSEMBLY/2.2.0 http://maven.apache.org/xsd/assembly-2.2.0.xsd">
  <id>bin</id>
  <formats>
    <format>tar.gz</format>
  </formats>
  <baseDirectory>${archive}</baseDirectory>
  <dependencySets>
    <dependencySet>
      <outputDirectory>lib</outputDirectory>
      <useProjectArtifact>false</useProjectArtifact>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </dependencySet>
  </dependencySets>
  <files>
    <file>
      <!-- For interpreter processes. The ending .jar would put it on the class path of servers. -->
      <source>../zeppelin-cluster/target/process/zeppelin-cluster-${project.version}-process.jar</source>
      <outputDirectory>lib</outputDirectory>
      <destName>zeppelin-cluster.process</destName>
      <fileMode>0644</fileMode>
    </file>
    <file>
      <source>target/${archive}.cdx.json</source>
      <destName>sbom.cdx.json</destName>
      <fileMode>0644</fileMode>
    </file>
  </files>
  <fileSets>
    <fileSet>
      <directory>bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes>
        <include>install.sh</include>
        <include>uninstall.sh</include>
        <include>make-certs.sh</include>
        <include>second-user.sh</include>
        <include>zeppelin-cluster</include>
      </includes>
      <fileMode>0755</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- Functions of these scripts. -->
      <directory>bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes>
        <include>common.sh</include>
        <include>installation.sh</include>
        <include>zeppelin-cluster-server.sh</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <!-- All pages, because they link to each other. -->
      <directory>..</directory>
      <outputDirectory>.</outputDirectory>
      <includes>
        <include>LICENSE</include>
        <include>NOTICE</include>
        <include>*.md</include>
        <include>conf/**</include>
        <include>docs/**</include>
        <include>patches/README.md</include>
      </includes>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
    <fileSet>
      <directory>target/module/META-INF/licenses</directory>
      <outputDirectory>licenses</outputDirectory>
      <fileMode>0644</fileMode>
      <directoryMode>0755</directoryMode>
    </fileSet>
  </fileSets>
</assembly>
