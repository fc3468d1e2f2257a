<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <parent>
    <groupId>org.apache.zeppelin.clustering</groupId>
    <artifactId>zeppelin-cluster-parent</artifactId>
    <version>0.2.0</version>
  </parent>
  <artifactId>system-tests</artifactId>
  <name>system-tests</name>
  <description>
    Tests the module on real Zeppelin servers, which load the jar as it ships.
  </description>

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
        <artifactId>maven-failsafe-plugin</artifactId>
        <configuration>
          <includes>
            <include>${test.servers}</include>
          </includes>
          <forkCount>${test.server.forks}</forkCount>
          <reuseForks>false</reuseForks>
          <properties>
            <listener>org.apache.zeppelin.clustering.real.OpenClusters,org.apache.zeppelin.clustering.real.ClassSummary</listener>
          </properties>
          <systemPropertyVariables>
            <cluster.jar>${project.basedir}/../zeppelin-cluster/target/zeppelin-cluster-${project.version}.jar</cluster.jar>
            <zeppelin.home>${project.basedir}/../dev/home/target/zeppelin</zeppelin.home>
            <!-- With the usual timeouts, servers on a busy machine elect leaders again and again. -->
            <cluster.settings>zeppelin.cluster.election.timeout.min.ms=2000,zeppelin.cluster.election.timeout.max.ms=4000,zeppelin.cluster.notes.storage=${test.storage}</cluster.settings>
            <cluster.turns>${project.build.directory}/turns.lock</cluster.turns>
            <cluster.logs>${project.build.directory}/failed</cluster.logs>
            <cluster.summary>${project.build.directory}/summary</cluster.summary>
            <test.limit.seconds>${test.limit.seconds}</test.limit.seconds>
            <!-- In seconds. Zeppelin closes idle connections after 30 s, and a POST that uses one at that moment fails. -->
            <jdk.httpclient.keepalive.timeout>20</jdk.httpclient.keepalive.timeout>
            <cluster.script>${project.basedir}/../dev/cluster.sh</cluster.script>
          </systemPropertyVariables>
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
