<?xml version="1.0" encoding="UTF-8"?>
<!-- SPDX-License-Identifier: Apache-2.0 -->
<!--
  Copies the libraries for shiro-oidc.ini from Maven Central to Zeppelin:

    mvn -f conf/oidc-libraries.xml -Dlib=/opt/zeppelin/lib

  For Zeppelin 0.10 and 0.11, add -Pjavax. Move other versions of nimbus-jose-jwt, json-smart and
  accessors-smart out of lib.

  Later releases of buji-pac4j are built for Java 17, or for Shiro 2, which Zeppelin does not have.
-->
<project xmlns="http://maven.apache.org/POM/4.0.0"
         xmlns:xsi="http://www.w3.org/2001/XMLSchema-instance"
         xsi:schemaLocation="http://maven.apache.org/POM/4.0.0 http://maven.apache.org/xsd/maven-4.0.0.xsd">
  <modelVersion>4.0.0</modelVersion>
  <groupId>org.apache.zeppelin.clustering</groupId>
  <artifactId>oidc-libraries</artifactId>
  <version>1</version>
  <packaging>pom</packaging>

  <properties>
    <lib>${user.dir}/oidc-libraries</lib>
    <pac4j.version>5.7.10</pac4j.version>
    <servlet>jakartaee</servlet>
    <servlet.version>5.7.8</servlet.version>
  </properties>

  <profiles>
    <profile>
      <id>javax</id>
      <properties>
        <servlet>javaee</servlet>
        <servlet.version>${pac4j.version}</servlet.version>
      </properties>
    </profile>
  </profiles>

  <build>
    <defaultGoal>dependency:copy</defaultGoal>
    <plugins>
      <plugin>
        <artifactId>maven-dependency-plugin</artifactId>
        <version>3.11.0</version>
        <configuration>
          <outputDirectory>${lib}</outputDirectory>
          <artifactItems>
            <artifactItem>
              <groupId>io.buji</groupId>
              <artifactId>buji-pac4j</artifactId>
              <version>8.1.1</version>
            </artifactItem>
            <artifactItem>
              <groupId>org.pac4j</groupId>
              <artifactId>${servlet}-pac4j</artifactId>
              <version>7.1.0</version>
            </artifactItem>
            <artifactItem>
              <groupId>org.pac4j</groupId>
              <artifactId>pac4j-${servlet}</artifactId>
              <version>${servlet.version}</version>
            </artifactItem>
            <artifactItem>
              <groupId>org.pac4j</groupId>
              <artifactId>pac4j-core</artifactId>
              <version>${pac4j.version}</version>
            </artifactItem>
            <artifactItem>
              <groupId>org.pac4j</groupId>
              <artifactId>pac4j-oidc</artifactId>
              <version>${pac4j.version}</version>
            </artifactItem>
            <artifactItem>
              <groupId>com.nimbusds</groupId>
              <artifactId>oauth2-oidc-sdk</artifactId>
              <version>11.39.1</version>
            </artifactItem>
            <artifactItem>
              <groupId>com.nimbusds</groupId>
              <artifactId>content-type</artifactId>
              <version>2.3</version>
            </artifactItem>
            <artifactItem>
              <groupId>com.nimbusds</groupId>
              <artifactId>lang-tag</artifactId>
              <version>1.7</version>
            </artifactItem>
            <artifactItem>
              <groupId>com.nimbusds</groupId>
              <artifactId>nimbus-jose-jwt</artifactId>
              <version>10.11.2</version>
            </artifactItem>
            <artifactItem>
              <groupId>net.minidev</groupId>
              <artifactId>json-smart</artifactId>
              <version>2.6.1</version>
            </artifactItem>
            <artifactItem>
              <groupId>net.minidev</groupId>
              <artifactId>accessors-smart</artifactId>
              <version>2.6.1</version>
            </artifactItem>
          </artifactItems>
        </configuration>
      </plugin>
    </plugins>
  </build>
</project>
