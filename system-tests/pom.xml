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
  <artifactId>system-tests</artifactId>
  <name>system-tests</name>
  <description>
    Tests the module on real Zeppelin servers, which load the jar as it ships.
  </description>

  <properties>
    <test.listeners>org.apache.zeppelin.clustering.real.OpenClusters</test.listeners>
    <!-- Zeppelin closes idle connections after 30 s, and a POST that uses one at that moment fails.
         The HTTP client therefore keeps them for 20 s. -->
    <test.options>
      "-Dcluster.jar=${project.basedir}/../zeppelin-cluster/target/zeppelin-cluster-${project.version}.jar"
      "-Dcluster.script=${project.basedir}/../dev/cluster.sh"
      "-Dcluster.turns=${project.build.directory}/turns.lock"
      "-Dcluster.logs=${project.build.directory}/failed"
      "-Dzeppelin.home=${project.basedir}/../dev/home/target/zeppelin"
      -Dtest.limit.seconds=${test.limit.seconds}
      -Djdk.httpclient.keepalive.timeout=20 -Dspark.version=${spark.version}
    </test.options>
  </properties>

  <dependencies>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster</artifactId>
      <version>${project.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster</artifactId>
      <version>${project.version}</version>
      <type>test-jar</type>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin</groupId>
      <artifactId>zeppelin-server</artifactId>
      <version>${zeppelin.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <!-- As for the unit tests. -->
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-lang3</artifactId>
      <version>${commons-lang3.version}</version>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <scope>test</scope>
    </dependency>
    <!-- Zeppelin's client API. It needs unirest-java. Its other dependencies are among Zeppelin's
         libraries. -->
    <dependency>
      <groupId>org.apache.zeppelin</groupId>
      <artifactId>zeppelin-client</artifactId>
      <version>0.10.1</version>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.konghq</groupId>
      <artifactId>unirest-java</artifactId>
      <version>3.7.04</version>
      <classifier>standalone</classifier>
      <scope>test</scope>
    </dependency>
    <!-- The Zeppelin that the tests start. As a dependency, it is built first. -->
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-home</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <!-- The Spark that the tests start. The class path does not contain its jars. -->
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>spark-interpreter-sample</artifactId>
      <version>${project.version}</version>
      <type>pom</type>
      <scope>test</scope>
      <exclusions>
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <artifactId>maven-antrun-plugin</artifactId>
        <executions>
          <execution>
            <id>test-classes-for-java-11</id>
            <phase>process-test-classes</phase>
          </execution>
          <execution>
            <id>options-of-test-jvm</id>
            <phase>package</phase>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <argLine>${argLine} ${test.options}</argLine>
        </configuration>
      </plugin>
      <plugin>
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes>
            <include>${test.servers}</include>
          </includes>
          <forkCount>${test.server.forks}</forkCount>
          <reuseForks>false</reuseForks>
          <argLine>${argLine} ${test.options}</argLine>
          <properties>
            <listener>${test.listeners}</listener>
          </properties>
        </configuration>
        <executions>
          <execution>
            <goals>
              <goal>integration-test</goal>
              <goal>verify</goal>
            </goals>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
