<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.apache.zeppelin.clustering</groupId>
    <artifactId>zeppelin-cluster-parent</artifactId>
    <version>0.7.0-SNAPSHOT</version>
  </parent>
  <artifactId>zeppelin-cluster-distribution</artifactId>
  <packaging>pom</packaging>
  <name>zeppelin-cluster: archive</name>
  <description>
    Packs the module with its scripts, settings, documentation and licences in
    target/zeppelin-cluster-VERSION-bin.tar.gz.
  </description>

  <properties>
    <archive>zeppelin-cluster-${project.version}</archive>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- The jar contains its libraries. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <!-- Plugins of the same phase run in this order. -->
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>licenses</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includes>META-INF/licenses/**,META-INF/maven/**</includes>
              <outputDirectory>${project.build.directory}/module</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-assembly-plugin</artifactId>
        <executions>
          <execution>
            <id>archive</id>
            <phase>package</phase>
            <goals>
              <goal>single</goal>
            </goals>
            <configuration>
              <descriptors>
                <descriptor>archive.xml</descriptor>
              </descriptors>
              <finalName>${archive}</finalName>
              <overrideUid>0</overrideUid>
              <overrideUserName>root</overrideUserName>
              <overrideGid>0</overrideGid>
              <overrideGroupName>root</overrideGroupName>
              <tarLongFileMode>posix</tarLongFileMode>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <!-- Converts the jar's lists of libraries to CycloneDX. The CycloneDX plugin sees only
                 the dependencies in poms, and that of ratis-thirdparty-misc names none. -->
            <id>sbom</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <property name="lists" location="${project.build.directory}/module/META-INF"/>
                <!-- No list has JCTools, which is inside Netty. -->
                <loadproperties srcFile="${lists}/maven/org.jctools/jctools-core/pom.properties" prefix="jctools"/>
                <concat destfile="${project.build.directory}/${archive}.cdx.json" encoding="UTF-8" fixlastline="true" eol="lf">
                  <header filtering="false" trimleading="true">{"bomFormat": "CycloneDX", "specVersion": "1.5", "version": 1,
                    "metadata": {"component": {"type": "library", "group": "${project.groupId}", "name": "zeppelin-cluster", "version": "${project.version}"}},
                    "components": [
                  </header>
                  <fileset dir="${lists}/licenses" includes="*.txt,ratis-thirdparty-misc-jar/META-INF/DEPENDENCIES"/>
                  <string value=" org.jctools:jctools-core:${jctools.version}"/>
                  <filterchain>
                    <tokenfilter>
                      <containsregex pattern=".*[ (]([\w.-]+):([\w.-]+):(?:[a-z]+:)?(\d[\w.-]*).*" replace='{"type": "library", "group": "\1", "name": "\2", "version": "\3", "purl": "pkg:maven/\1/\2@\3"},'/>
                    </tokenfilter>
                    <sortfilter/>
                    <uniqfilter/>
                    <tokenfilter>
                      <filetokenizer/>
                      <replaceregex pattern=",(\s*)\z" replace="]}\1"/>
                    </tokenfilter>
                  </filterchain>
                </concat>
              </target>
            </configuration>
          </execution>
          <execution>
            <id>checksum</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <!-- In the format of sha512sum. -->
                <checksum file="${project.build.directory}/${archive}-bin.tar.gz" algorithm="SHA-512" fileext=".sha512" pattern="{0}  {1}" forceoverwrite="true"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
