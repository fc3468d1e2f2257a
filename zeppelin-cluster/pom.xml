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
  <artifactId>zeppelin-cluster</artifactId>
  <name>zeppelin-cluster: module</name>
  <description>
    Builds the jar that is installed in Zeppelin's lib and used as -javaagent. The jar contains all
    libraries of the module, in packages that Zeppelin does not use.
  </description>

  <dependencies>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster-thrift</artifactId>
      <version>${project.version}</version>
      <exclusions>
        <!-- The jar contains libthrift, relocated. -->
        <exclusion>
          <groupId>org.apache.thrift</groupId>
          <artifactId>libthrift</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster-hooks</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster-web</artifactId>
      <version>${project.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin.clustering</groupId>
      <artifactId>zeppelin-cluster-web</artifactId>
      <version>${project.version}</version>
      <classifier>jakarta</classifier>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-server</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-grpc</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-client</artifactId>
    </dependency>
    <dependency>
      <groupId>org.apache.ratis</groupId>
      <artifactId>ratis-metrics-default</artifactId>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>net.bytebuddy</groupId>
      <artifactId>byte-buddy</artifactId>
    </dependency>
    <dependency>
      <groupId>info.picocli</groupId>
      <artifactId>picocli</artifactId>
    </dependency>
    <dependency>
      <groupId>io.github.hakky54</groupId>
      <artifactId>ayza</artifactId>
    </dependency>
    <dependency>
      <groupId>org.bouncycastle</groupId>
      <artifactId>bcpkix-jdk18on</artifactId>
    </dependency>
    <!-- Zeppelin has older releases of the next six. The parent pom must not manage their versions,
         because that would also change the Zeppelin of the tests. -->
    <dependency>
      <groupId>com.google.guava</groupId>
      <artifactId>guava</artifactId>
      <version>${guava.version}</version>
      <exclusions>
        <!-- Annotations, and an empty jar. -->
        <exclusion>
          <groupId>org.jspecify</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.errorprone</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.j2objc</groupId>
          <artifactId>*</artifactId>
        </exclusion>
        <exclusion>
          <groupId>com.google.guava</groupId>
          <artifactId>listenablefuture</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>commons-io</groupId>
      <artifactId>commons-io</artifactId>
      <version>${commons-io.version}</version>
    </dependency>
    <dependency>
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-text</artifactId>
      <version>${commons-text.version}</version>
      <exclusions>
        <!-- The jar has only the Levenshtein distance, which does not need it. -->
        <exclusion>
          <groupId>org.apache.commons</groupId>
          <artifactId>commons-lang3</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>org.eclipse.jgit</groupId>
      <artifactId>org.eclipse.jgit</artifactId>
      <version>${jgit.version}</version>
      <exclusions>
        <!-- The next two are newer. -->
        <exclusion>
          <groupId>*</groupId>
          <artifactId>*</artifactId>
        </exclusion>
      </exclusions>
    </dependency>
    <dependency>
      <groupId>com.googlecode.javaewah</groupId>
      <artifactId>JavaEWAH</artifactId>
      <version>${javaewah.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <groupId>commons-codec</groupId>
      <artifactId>commons-codec</artifactId>
      <version>${commons-codec.version}</version>
      <scope>runtime</scope>
    </dependency>
    <dependency>
      <!-- In unit tests, Zeppelin gets our Commons Text, which fails with its Commons Lang. -->
      <groupId>org.apache.commons</groupId>
      <artifactId>commons-lang3</artifactId>
      <version>${commons-lang3.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.slf4j</groupId>
      <artifactId>slf4j-api</artifactId>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>org.apache.zeppelin</groupId>
      <artifactId>zeppelin-server</artifactId>
      <version>${zeppelin.version}</version>
      <scope>provided</scope>
    </dependency>
    <dependency>
      <groupId>junit</groupId>
      <artifactId>junit</artifactId>
      <scope>test</scope>
    </dependency>
    <dependency>
      <groupId>org.mockito</groupId>
      <artifactId>mockito-core</artifactId>
      <scope>test</scope>
    </dependency>
  </dependencies>

  <build>
    <plugins>
      <plugin>
        <groupId>org.codehaus.mojo</groupId>
        <artifactId>license-maven-plugin</artifactId>
      </plugin>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <executions>
          <execution>
            <id>their-licenses</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack-dependencies</goal>
            </goals>
            <configuration>
              <includeArtifactIds>ratis-server,ratis-thirdparty-misc,byte-buddy,guava,commons-io,commons-text,commons-codec,org.eclipse.jgit</includeArtifactIds>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*,META-INF/DEPENDENCIES,about.html</includes>
              <overWriteReleases>true</overWriteReleases>
              <stripVersion>true</stripVersion>
              <useSubDirectoryPerArtifact>true</useSubDirectoryPerArtifact>
              <outputDirectory>${project.build.outputDirectory}/META-INF/licenses</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <!-- The licence of libthrift, which is in the jar of zeppelin-cluster-thrift. -->
            <id>license-of-thrift</id>
            <phase>process-resources</phase>
            <goals>
              <goal>unpack</goal>
            </goals>
            <configuration>
              <includes>META-INF/LICENSE*,META-INF/NOTICE*</includes>
              <artifactItems>
                <artifactItem>
                  <groupId>org.apache.thrift</groupId>
                  <artifactId>libthrift</artifactId>
                  <version>${thrift.version}</version>
                </artifactItem>
              </artifactItems>
              <outputDirectory>${project.build.outputDirectory}/META-INF/licenses/libthrift-jar</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-shade-plugin</artifactId>
        <executions>
          <execution>
            <phase>package</phase>
            <goals>
              <goal>shade</goal>
            </goals>
            <configuration>
              <createDependencyReducedPom>true</createDependencyReducedPom>
              <dependencyReducedPomLocation>${project.build.directory}/reduced-pom.xml</dependencyReducedPomLocation>
              <relocations>
                <relocation>
                  <!-- Prevents Java deserialization in all libraries: see NoObjectStream. -->
                  <pattern>java.io.ObjectInputStream</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.metadata.raft.NoObjectStream</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>nl.altindag</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.ayza</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.bouncycastle</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.bouncycastle</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>net.bytebuddy</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.bytebuddy</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>picocli</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.picocli</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.common</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.guava</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.google.thirdparty</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.guava.thirdparty</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.io</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.commons.io</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.text</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.commons.text</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.apache.commons.codec</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.commons.codec</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>org.eclipse.jgit</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.jgit</shadedPattern>
                </relocation>
                <relocation>
                  <pattern>com.googlecode.javaewah</pattern>
                  <shadedPattern>org.apache.zeppelin.clustering.shaded.javaewah</shadedPattern>
                </relocation>
              </relocations>
              <filters>
                <filter>
                  <!-- Excludes invalid signatures, and large parts that are not used. -->
                  <artifact>org.bouncycastle:*</artifact>
                  <excludes>
                    <exclude>org/bouncycastle/pqc/**</exclude>
                    <exclude>org/bouncycastle/jcajce/provider/**</exclude>
                    <exclude>org/bouncycastle/jce/provider/**</exclude>
                    <exclude>META-INF/services/java.security.Provider</exclude>
                    <exclude>META-INF/*.SF</exclude>
                    <exclude>META-INF/*.DSA</exclude>
                    <exclude>META-INF/*.RSA</exclude>
                    <exclude>**/*.properties</exclude>
                  </excludes>
                </filter>
                <filter>
                  <artifact>org.apache.commons:commons-text</artifact>
                  <includes>
                    <include>org/apache/commons/text/similarity/**</include>
                    <include>META-INF/maven/**</include>
                  </includes>
                </filter>
                <filter>
                  <!-- Excludes an invalid signature, and the files for OSGi. -->
                  <artifact>org.eclipse.jgit:*</artifact>
                  <includes>
                    <include>org/eclipse/jgit/**</include>
                    <include>META-INF/maven/**</include>
                  </includes>
                </filter>
                <filter>
                  <artifact>*:*</artifact>
                  <excludes>
                    <exclude>META-INF/MANIFEST.MF</exclude>
                    <exclude>META-INF/versions/**</exclude>
                    <exclude>META-INF/*.kotlin_module</exclude>
                    <exclude>META-INF/LICENSE*</exclude>
                    <exclude>META-INF/NOTICE*</exclude>
                    <exclude>META-INF/DEPENDENCIES</exclude>
                    <exclude>META-INF/INDEX.LIST</exclude>
                    <exclude>META-INF/io.netty.versions.properties</exclude>
                    <exclude>META-INF/native-image/**</exclude>
                    <exclude>META-INF/proguard/**</exclude>
                    <!-- Annotations that are not used at run time. -->
                    <exclude>android/annotation/**</exclude>
                    <exclude>org/jspecify/**</exclude>
                    <exclude>META-INF/services/reactor.*</exclude>
                    <exclude>**/module-info.class</exclude>
                    <exclude>google/protobuf/**</exclude>
                    <exclude>*.proto</exclude>
                  </excludes>
                </filter>
              </filters>
              <transformers>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ServicesResourceTransformer"/>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/LICENSE</resource>
                  <file>${project.basedir}/../LICENSE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.IncludeResourceTransformer">
                  <resource>META-INF/NOTICE</resource>
                  <file>${project.basedir}/../NOTICE</file>
                </transformer>
                <transformer implementation="org.apache.maven.plugins.shade.resource.ManifestResourceTransformer">
                  <manifestEntries>
                    <Main-Class>org.apache.zeppelin.clustering.cli.Main</Main-Class>
                    <Premain-Class>org.apache.zeppelin.clustering.hooks.Agent</Premain-Class>
                    <Can-Retransform-Classes>true</Can-Retransform-Classes>
                    <Implementation-Title>zeppelin-cluster</Implementation-Title>
                    <Implementation-Version>${project.version}</Implementation-Version>
                  </manifestEntries>
                </transformer>
              </transformers>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-jar-plugin</artifactId>
        <executions>
          <execution>
            <!-- Some helpers of the unit tests, for system-tests. In a folder of its own, because
                 scripts look for the jar of the module by its name. -->
            <id>tests</id>
            <goals>
              <goal>test-jar</goal>
            </goals>
            <configuration>
              <outputDirectory>${project.build.directory}/tests</outputDirectory>
            </configuration>
          </execution>
          <execution>
            <id>jar-for-processes</id>
            <goals>
              <goal>jar</goal>
            </goals>
            <configuration>
              <classesDirectory>${project.build.directory}/java8</classesDirectory>
              <classifier>process</classifier>
              <outputDirectory>${project.build.directory}/process</outputDirectory>
            </configuration>
          </execution>
        </executions>
      </plugin>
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
          <execution>
            <!-- Interpreter processes load these classes, and can run on Java 8. The compiler adds
                 the classes that they use. -->
            <id>classes-for-processes</id>
            <phase>process-classes</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.directory}/java8"/>
                <!-- Deletes the classes after a change or a failure: javac checks only its one file. -->
                <dependset>
                  <srcfileset dir="${project.build.sourceDirectory}"/>
                  <srcfilelist dir="${project.basedir}" files="pom.xml ../pom.xml"/>
                  <targetfileset dir="${project.build.directory}" includes="java8/** java8-*.done"/>
                  <targetfilelist dir="${project.build.directory}" files="java8-${zeppelin.version}.done"/>
                </dependset>
                <javac srcdir="${project.build.sourceDirectory}" destdir="${project.build.directory}/java8" release="8" debug="true" encoding="UTF-8" classpathref="maven.compile.classpath" includeantruntime="false">
                  <include name="**/ProcessChannel.java"/>
                  <compilerarg line="-proc:none -Xprefer:source -Xlint:-options"/>
                </javac>
                <touch file="${project.build.directory}/java8-${zeppelin.version}.done"/>
                <copy todir="${project.build.outputDirectory}" overwrite="true">
                  <fileset dir="${project.build.directory}/java8">
                    <different targetdir="${project.build.outputDirectory}"/>
                  </fileset>
                </copy>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Servers and scripts look for the small jar beside the module. -->
            <id>jar-beside-module</id>
            <phase>package</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <copy file="${project.build.directory}/process/${project.build.finalName}-process.jar" tofile="${project.build.directory}/zeppelin-cluster.process" overwrite="true"/>
              </target>
            </configuration>
          </execution>
          <execution>
            <!-- Bouncy Castle has no licence file, but a class that prints the licence. -->
            <id>bouncy-castle-license</id>
            <phase>process-resources</phase>
            <goals>
              <goal>run</goal>
            </goals>
            <configuration>
              <target>
                <mkdir dir="${project.build.outputDirectory}/META-INF/licenses/bouncycastle"/>
                <java classname="org.bouncycastle.LICENSE" classpathref="maven.compile.classpath" fork="true" failonerror="true" output="${project.build.outputDirectory}/META-INF/licenses/bouncycastle/LICENSE"/>
              </target>
            </configuration>
          </execution>
        </executions>
      </plugin>
      <plugin>
        <artifactId>maven-surefire-plugin</artifactId>
        <configuration>
          <!-- Tests mostly wait for timeouts and disks, so several JVMs run at the same time. -->
          <forkCount>${test.forks}</forkCount>
          <!-- With the default order, the longest test can run last and alone. -->
          <runOrder>alphabetical</runOrder>
          <groups>${test.included}</groups>
          <excludedGroups>${test.excluded}</excludedGroups>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
