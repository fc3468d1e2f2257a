<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>

  <groupId>org.apache.zeppelin.clustering</groupId>
  <artifactId>zeppelin-cluster-parent</artifactId>
  <version>0.7.0-SNAPSHOT</version>
  <packaging>pom</packaging>
  <name>zeppelin-cluster (parent)</name>
  <description>Turns several Apache Zeppelin servers into one cluster.</description>
  <licenses>
    <license>
      <name>Apache-2.0</name>
      <url>https://www.apache.org/licenses/LICENSE-2.0.txt</url>
    </license>
  </licenses>

  <modules>
    <module>zeppelin-cluster-thrift</module>
    <module>dev/sample-interpreter</module>
    <module>dev/home</module>
    <module>dev/spark</module>
    <module>zeppelin-cluster-hooks</module>
    <module>zeppelin-cluster-web</module>
    <module>zeppelin-cluster</module>
    <module>distribution</module>
    <module>system-tests</module>
  </modules>

  <properties>
    <project.build.sourceEncoding>UTF-8</project.build.sourceEncoding>
    <!-- Time of all files in jars and archives, so that two builds give the same bytes. The command
         versions:set changes it. -->
    <project.build.outputTimestamp>2027-01-08T00:00:00Z</project.build.outputTimestamp>
    <!-- The jar runs in Zeppelin's JVM. Zeppelin's image has Java 11, and Hadoop 3.3 and Spark 3.5
         do not work on Java 25. -->
    <maven.compiler.release>11</maven.compiler.release>
    <maven.compiler.testRelease>25</maven.compiler.testRelease>
    <!-- Versions of Zeppelin, libraries and plugins. -->
    <zeppelin.version>0.10.0</zeppelin.version>
    <!-- The first release with a published zeppelin-interpreter-shaded. -->
    <zeppelin.interpreter.version>0.10.1</zeppelin.interpreter.version>
    <!-- Only for tests. -->
    <spark.version>4.3.0</spark.version>
    <spark.scala.version>2.13</spark.scala.version>
    <!-- Read the Javadoc of the package metadata.raft before an upgrade. -->
    <ratis.version>3.3.0</ratis.version>
    <!-- Newer than the release that Ratis names, for the security fixes of Netty. -->
    <ratis.thirdparty.version>1.1.2</ratis.thirdparty.version>
    <guava.version>33.8.0-jre</guava.version>
    <commons-io.version>2.22.0</commons-io.version>
    <commons-text.version>1.15.0</commons-text.version>
    <commons-lang3.version>3.22.0</commons-lang3.version>
    <commons-codec.version>1.23.0</commons-codec.version>
    <!-- JGit 7 needs Java 17. -->
    <jgit.version>6.10.1.202505221210-r</jgit.version>
    <javaewah.version>1.3.1</javaewah.version>
    <thrift.version>0.25.0</thrift.version>
    <bytebuddy.version>1.18.18-jdk5</bytebuddy.version>
    <picocli.version>4.7.7</picocli.version>
    <ayza.version>10.1.2</ayza.version>
    <bouncycastle.version>1.87</bouncycastle.version>
    <slf4j.version>1.7.30</slf4j.version>
    <junit.version>4.13.2</junit.version>
    <mockito.version>5.25.0</mockito.version>
    <plugin.antrun>3.2.0</plugin.antrun>
    <plugin.assembly>3.8.0</plugin.assembly>
    <plugin.clean>3.5.0</plugin.clean>
    <plugin.compiler>3.16.0</plugin.compiler>
    <plugin.dependency>3.11.0</plugin.dependency>
    <plugin.deploy>3.2.0</plugin.deploy>
    <plugin.enforcer>3.8.0</plugin.enforcer>
    <plugin.enforcer.extra>1.15.0</plugin.enforcer.extra>
    <plugin.failsafe>3.7.0</plugin.failsafe>
    <plugin.install>3.2.0</plugin.install>
    <plugin.jar>3.5.1</plugin.jar>
    <plugin.license>2.11.1</plugin.license>
    <plugin.resources>3.5.0</plugin.resources>
    <plugin.shade>3.6.2</plugin.shade>
    <plugin.site>3.22.0</plugin.site>
    <plugin.spotless>3.12.0</plugin.spotless>
    <!-- Spotless fails with 1.37, and release 2 has another style, which changes most files. -->
    <google-java-format.version>1.36.1</google-java-format.version>
    <!-- Number of test JVMs at the same time, for a machine with two cores. Tests mostly wait. If
         three JVMs start real servers, a server can lose its lease briefly, and a test fails. -->
    <test.forks>3</test.forks>
    <test.server.forks>2</test.server.forks>
    <!-- The longest ones, TranscriptIT and StoppedServersIT, run early. -->
    <failsafe.runOrder>reversealphabetical</failsafe.runOrder>
    <!-- A JVM of tests is ended after this time; 0 is no limit. With real servers, each class has a
         JVM of its own. -->
    <test.limit.seconds>900</test.limit.seconds>
    <!-- Options of the test JVMs. The C2 compiler took more processor time than it saved.
         Without nodelay, each answer of the JDK's HTTP server waits 40 ms. Tests block threads of
         the common pool, which has only one on two cores since JDK 25. -->
    <argLine>-XX:TieredStopAtLevel=1 -XX:ReservedCodeCacheSize=240m -Dsun.net.httpserver.nodelay=true -Djava.util.concurrent.ForkJoinPool.common.parallelism=32</argLine>
    <!-- Without the profile "full", a build runs the tests that answer within minutes. -->
    <test.excluded>org.apache.zeppelin.clustering.Slow</test.excluded>
    <test.included/>
    <maven.test.skip>false</maven.test.skip>
    <!-- Further JVM options, and JUnit listeners, for the tests of a module. -->
    <test.options/>
    <test.listeners/>
    <test.servers>**/SharedNotesIT.java</test.servers>
  </properties>

  <profiles>
    <profile>
      <!-- Each JDK adds kinds of warnings. They must not fail the build of a user. -->
      <id>no-warnings</id>
      <activation>
        <jdk>25</jdk>
      </activation>
      <properties>
        <maven.compiler.failOnWarning>true</maven.compiler.failOnWarning>
      </properties>
    </profile>
    <profile>
      <id>tests-need-linux</id>
      <activation>
        <property>
          <name>!skipTests</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-enforcer-plugin</artifactId>
            <executions>
              <execution>
                <id>linux</id>
                <goals>
                  <goal>enforce</goal>
                </goals>
                <configuration>
                  <rules>
                    <requireOS>
                      <name>linux</name>
                      <message>The tests need Linux, but this is ${os.name}. Use a virtual machine or a container, or build only the archive: mvn -DskipTests package</message>
                    </requireOS>
                  </rules>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
    </profile>
    <profile>
      <id>full</id>
      <properties>
        <test.excluded/>
        <test.limit.seconds>1500</test.limit.seconds>
        <test.servers>**/*IT.java</test.servers>
      </properties>
    </profile>
    <profile>
      <!-- With -Dit.test=NAME, only this test on real servers runs. -->
      <id>one-system-test</id>
      <activation>
        <property>
          <name>it.test</name>
        </property>
      </activation>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-surefire-plugin</artifactId>
            <configuration>
              <skipTests>true</skipTests>
            </configuration>
          </plugin>
        </plugins>
      </build>
    </profile>
  </profiles>

  <dependencyManagement>
    <dependencies>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-server</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-grpc</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-client</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <!-- Ratis loads an implementation of its metrics at its start, and fails without one. -->
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-metrics-default</artifactId>
        <version>${ratis.version}</version>
      </dependency>
      <dependency>
        <groupId>org.apache.ratis</groupId>
        <artifactId>ratis-thirdparty-misc</artifactId>
        <version>${ratis.thirdparty.version}</version>
      </dependency>
      <dependency>
        <groupId>net.bytebuddy</groupId>
        <artifactId>byte-buddy</artifactId>
        <version>${bytebuddy.version}</version>
      </dependency>
      <dependency>
        <groupId>info.picocli</groupId>
        <artifactId>picocli</artifactId>
        <version>${picocli.version}</version>
      </dependency>
      <dependency>
        <!-- Key and trust managers whose content can be replaced while they are in use. -->
        <groupId>io.github.hakky54</groupId>
        <artifactId>ayza</artifactId>
        <version>${ayza.version}</version>
      </dependency>
      <dependency>
        <!-- Reads PEM files and signs certificates. -->
        <groupId>org.bouncycastle</groupId>
        <artifactId>bcpkix-jdk18on</artifactId>
        <version>${bouncycastle.version}</version>
      </dependency>
      <dependency>
        <groupId>org.slf4j</groupId>
        <artifactId>slf4j-api</artifactId>
        <version>${slf4j.version}</version>
      </dependency>
      <dependency>
        <groupId>junit</groupId>
        <artifactId>junit</artifactId>
        <version>${junit.version}</version>
      </dependency>
      <dependency>
        <groupId>org.mockito</groupId>
        <artifactId>mockito-core</artifactId>
        <version>${mockito.version}</version>
      </dependency>
    </dependencies>
  </dependencyManagement>

  <build>
    <pluginManagement>
      <plugins>
        <plugin>
          <artifactId>maven-antrun-plugin</artifactId>
          <version>${plugin.antrun}</version>
          <executions>
            <execution>
              <!-- Each build writes the jars again. A jar with the same bytes gets its former time,
                   or Maven would compile the modules that use it. A module with a shaded jar lists
                   this plugin after the one that shades. -->
              <id>keep-the-time-of-unchanged-jars</id>
              <phase>package</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <mkdir dir="${project.build.directory}/former"/>
                  <copy todir="${project.build.directory}/former" overwrite="true" preservelastmodified="true">
                    <fileset dir="${project.build.directory}" includes="zeppelin-*.jar,tests/*.jar">
                      <different targetdir="${project.build.directory}/former"/>
                    </fileset>
                  </copy>
                  <touch>
                    <fileset dir="${project.build.directory}/former" includes="**/*.jar">
                      <present targetdir="${project.build.directory}"/>
                    </fileset>
                    <globmapper from="*" to="${project.build.directory}/*"/>
                  </touch>
                </target>
              </configuration>
            </execution>
            <execution>
              <!-- Compiles the classes with @ForJava11 again. A module with such classes sets the
                   phase. -->
              <id>test-classes-for-java-11</id>
              <phase>none</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <skip>${maven.test.skip}</skip>
                <target>
                  <delete dir="${project.build.directory}/java11"/>
                  <mkdir dir="${project.build.directory}/java11"/>
                  <javac srcdir="${project.build.testSourceDirectory}" sourcepath="" destdir="${project.build.directory}/java11" release="11" debug="true" encoding="UTF-8" classpathref="maven.test.classpath" includeantruntime="false">
                    <containsregexp expression="^@ForJava11$"/>
                    <compilerarg value="-proc:none"/>
                  </javac>
                  <copy todir="${project.build.testOutputDirectory}" overwrite="true">
                    <fileset dir="${project.build.directory}/java11">
                      <different targetdir="${project.build.testOutputDirectory}"/>
                    </fileset>
                  </copy>
                </target>
              </configuration>
            </execution>
            <execution>
              <!-- With this file, .ci/run starts single test classes side by side, without a build
                   for each. A module with tests sets the phase. -->
              <id>options-of-test-jvm</id>
              <phase>none</phase>
              <goals>
                <goal>run</goal>
              </goals>
              <configuration>
                <target>
                  <pathconvert property="test.class.path" refid="maven.test.classpath"/>
                  <echo file="${project.build.directory}/test-jvm.options">
                    -ea ${argLine} ${test.options} "-Dtest.listeners=${test.listeners}"
                    "-Dbasedir=${project.basedir}" -cp "${test.class.path}"
                  </echo>
                </target>
              </configuration>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <artifactId>maven-assembly-plugin</artifactId>
          <version>${plugin.assembly}</version>
        </plugin>
        <plugin>
          <artifactId>maven-clean-plugin</artifactId>
          <version>${plugin.clean}</version>
        </plugin>
        <plugin>
          <artifactId>maven-compiler-plugin</artifactId>
          <version>${plugin.compiler}</version>
          <configuration>
            <showWarnings>true</showWarnings>
            <compilerArgs>
              <!-- Zeppelin's jars refer to missing annotations (classfile) and jars (path). -->
              <arg>-Xlint:all,-processing,-classfile,-path,-serial</arg>
            </compilerArgs>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-dependency-plugin</artifactId>
          <version>${plugin.dependency}</version>
        </plugin>
        <plugin>
          <artifactId>maven-deploy-plugin</artifactId>
          <version>${plugin.deploy}</version>
        </plugin>
        <plugin>
          <artifactId>maven-failsafe-plugin</artifactId>
          <version>${plugin.failsafe}</version>
          <configuration>
            <forkedProcessTimeoutInSeconds>${test.limit.seconds}</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-surefire-plugin</artifactId>
          <version>${plugin.failsafe}</version>
          <configuration>
            <forkedProcessTimeoutInSeconds>${test.limit.seconds}</forkedProcessTimeoutInSeconds>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-install-plugin</artifactId>
          <version>${plugin.install}</version>
        </plugin>
        <plugin>
          <artifactId>maven-jar-plugin</artifactId>
          <version>${plugin.jar}</version>
          <configuration>
            <!-- Otherwise a second build would shade the shaded jar, and get other bytes. -->
            <forceCreation>true</forceCreation>
          </configuration>
        </plugin>
        <plugin>
          <artifactId>maven-resources-plugin</artifactId>
          <version>${plugin.resources}</version>
        </plugin>
        <plugin>
          <artifactId>maven-shade-plugin</artifactId>
          <version>${plugin.shade}</version>
        </plugin>
        <plugin>
          <artifactId>maven-site-plugin</artifactId>
          <version>${plugin.site}</version>
        </plugin>
        <plugin>
          <!-- Lists the licences of the libraries in the jar. Fails if one is not permitted. -->
          <groupId>org.codehaus.mojo</groupId>
          <artifactId>license-maven-plugin</artifactId>
          <version>${plugin.license}</version>
          <configuration>
            <outputDirectory>${project.build.outputDirectory}/META-INF/licenses</outputDirectory>
            <thirdPartyFilename>${project.artifactId}.txt</thirdPartyFilename>
            <excludedScopes>provided,test,system</excludedScopes>
            <excludedGroups>^org\.apache\.zeppelin</excludedGroups>
            <failOnMissing>true</failOnMissing>
            <failOnBlacklist>true</failOnBlacklist>
            <licenseMerges>
              <licenseMerge>Apache-2.0|Apache License, Version 2.0|The Apache License, Version 2.0|The Apache Software License, version 2.0|The Apache Software License, Version 2.0|Apache License Version 2.0|Apache 2</licenseMerge>
              <licenseMerge>Bouncy Castle Licence (MIT)|Bouncy Castle Licence</licenseMerge>
            </licenseMerges>
            <includedLicenses>
              <includedLicense>Apache-2.0</includedLicense>
              <includedLicense>BSD-3-Clause</includedLicense>
              <includedLicense>Bouncy Castle Licence (MIT)</includedLicense>
            </includedLicenses>
          </configuration>
          <executions>
            <execution>
              <id>list-licenses</id>
              <phase>process-resources</phase>
              <goals>
                <goal>add-third-party</goal>
              </goals>
            </execution>
          </executions>
        </plugin>
        <plugin>
          <!-- For dev/lint.sh. In the build, its check took as long as the compiler. -->
          <groupId>com.diffplug.spotless</groupId>
          <artifactId>spotless-maven-plugin</artifactId>
          <version>${plugin.spotless}</version>
          <configuration>
            <java>
              <includes>
                <include>src/main/java/**/*.java</include>
                <include>src/test/java/**/*.java</include>
              </includes>
              <excludes>
                <!-- Generated by the Thrift compiler. -->
                <exclude>src/main/java/**/wire/*.java</exclude>
              </excludes>
              <googleJavaFormat>
                <version>${google-java-format.version}</version>
              </googleJavaFormat>
            </java>
          </configuration>
        </plugin>
      </plugins>
    </pluginManagement>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <!-- For dev/lint.sh. -->
            <id>class-path</id>
            <phase>prepare-package</phase>
            <goals>
              <goal>build-classpath</goal>
            </goals>
            <configuration>
              <includeScope>compile</includeScope>
              <outputFile>${project.build.directory}/classpath.txt</outputFile>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-enforcer-plugin</artifactId>
        <version>${plugin.enforcer}</version>
        <dependencies>
          <dependency>
            <groupId>org.codehaus.mojo</groupId>
            <artifactId>extra-enforcer-rules</artifactId>
            <version>${plugin.enforcer.extra}</version>
          </dependency>
        </dependencies>
        <executions>
          <execution>
            <goals>
              <goal>enforce</goal>
            </goals>
            <configuration>
              <rules>
                <requireMavenVersion>
                  <version>[3.10,)</version>
                </requireMavenVersion>
                <requireJavaVersion>
                  <version>[25,)</version>
                  <message>Build with JDK 25 or newer (the jar itself runs on 11).</message>
                </requireJavaVersion>
                <!-- Checks the libraries in the jar, but not Zeppelin's own (provided). -->
                <dependencyConvergence>
                  <excludedScopes>
                    <scope>provided</scope>
                    <scope>test</scope>
                  </excludedScopes>
                </dependencyConvergence>
                <banDuplicateClasses>
                  <scopes>
                    <scope>compile</scope>
                    <scope>runtime</scope>
                  </scopes>
                  <findAllDuplicates>true</findAllDuplicates>
                  <ignoreClasses>
                    <ignoreClass>module-info</ignoreClass>
                    <ignoreClass>META-INF.*</ignoreClass>
                  </ignoreClasses>
                </banDuplicateClasses>
              </rules>
            </configuration>
          </execution>
        </executions>
      </plugin>
    </plugins>
  </build>
</project>
