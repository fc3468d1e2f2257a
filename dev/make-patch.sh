#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Writes the files in patches, with the versions of this repository.

set -euo pipefail

usage() {
  cat <<'USAGE'
usage: dev/make-patch.sh [ZEPPELIN_SOURCE [POM]]

  Without arguments, writes both patches.

  ZEPPELIN_SOURCE  write only the patch for this source
  POM              write only the patch that adds the module to this pom: zeppelin-server/pom.xml or
                   zeppelin-distribution/pom.xml
USAGE
}

# shellcheck source=dev/common.sh
source "$(dirname -- "${BASH_SOURCE[0]}")/common.sh"
# shellcheck source=dev/poms.sh
source "$root/dev/poms.sh"

# The plugin is not published for each release of Byte Buddy. This is the nearest one to the release
# in pom.xml. The patch makes it use the release in pom.xml.
plugin_version=1.18.10-jdk5

server=zeppelin-server/pom.xml
distribution=zeppelin-distribution/pom.xml

module_dependency() {
  cat <<XML
      <dependencies>
        <dependency>
          <groupId>org.apache.zeppelin.clustering</groupId>
          <artifactId>zeppelin-cluster</artifactId>
          <version>$version</version>
          <scope>runtime</scope>
          <exclusions>
            <exclusion>
              <groupId>*</groupId>
              <artifactId>*</artifactId>
            </exclusion>
          </exclusions>
        </dependency>
      </dependencies>
XML
}

# profile FUNCTION...: prints the profile, with the output of the functions as its content.
profile() {
  printf '    <profile>\n      <id>cluster</id>\n'
  local part
  for part in "$@"; do
    "$part"
  done
  printf '    </profile>\n'
}

# Zeppelin 0.10.0 skips this plugin in its distribution.
unpack_archive() {
  cat <<XML
      <properties>
        <cluster.archive>target/zeppelin-cluster-$version</cluster.archive>
      </properties>
      <build>
        <plugins>
          <plugin>
            <artifactId>maven-dependency-plugin</artifactId>
            <executions>
              <execution>
                <id>cluster-archive</id>
                <phase>prepare-package</phase>
                <goals>
                  <goal>unpack</goal>
                </goals>
                <configuration>
                  <artifact>org.apache.zeppelin.clustering:zeppelin-cluster-distribution:$version:tar.gz:bin</artifact>
                  <outputDirectory>\${project.build.directory}</outputDirectory>
                  <overWriteReleases>true</overWriteReleases>
                  <skip>false</skip>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
XML
}

# Without the profile, the property is undefined, and Maven skips the missing directories.
archive_files() {
  cat <<'XML'
    <fileSet>
      <directory>${cluster.archive}</directory>
      <outputDirectory>zeppelin-cluster</outputDirectory>
      <excludes><exclude>bin/**</exclude></excludes>
    </fileSet>
    <fileSet>
      <directory>${cluster.archive}/bin</directory>
      <outputDirectory>zeppelin-cluster/bin</outputDirectory>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${cluster.archive}/bin</directory>
      <outputDirectory>bin</outputDirectory>
      <includes>
        <include>zeppelin-cluster</include>
        <include>zeppelin-cluster-server.sh</include>
      </includes>
      <fileMode>0755</fileMode>
    </fileSet>
    <fileSet>
      <directory>${cluster.archive}/conf</directory>
      <outputDirectory>conf</outputDirectory>
    </fileSet>
XML
}

weave_hooks() {
  cat <<XML
      <dependencies>
        <dependency>
          <groupId>org.apache.zeppelin.clustering</groupId>
          <artifactId>zeppelin-cluster-hooks</artifactId>
          <version>$version</version>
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
            <groupId>net.bytebuddy</groupId>
            <artifactId>byte-buddy-maven-plugin</artifactId>
            <version>$plugin_version</version>
            <dependencies>
              <dependency>
                <groupId>net.bytebuddy</groupId>
                <artifactId>byte-buddy</artifactId>
                <version>$bytebuddy</version>
              </dependency>
            </dependencies>
            <executions>
              <execution>
                <id>cluster-hooks</id>
                <phase>process-classes</phase>
                <goals>
                  <goal>transform</goal>
                </goals>
                <configuration>
                  <initialization>
                    <entryPoint>DECORATE</entryPoint>
                  </initialization>
                  <transformations>
                    <transformation>
                      <groupId>org.apache.zeppelin.clustering</groupId>
                      <artifactId>zeppelin-cluster-hooks</artifactId>
                      <version>$version</version>
                      <packaging>jar</packaging>
                      <plugin>org.apache.zeppelin.clustering.hooks.WeavePlugin</plugin>
                    </transformation>
                  </transformations>
                  <warnOnEmptyTypeSet>false</warnOnEmptyTypeSet>
                  <warnOnMissingOutputDirectory>false</warnOnMissingOutputDirectory>
                </configuration>
              </execution>
            </executions>
          </plugin>
        </plugins>
      </build>
XML
}

# insert FILE ELEMENT COMMAND...: prints a hunk that adds the output of COMMAND at the beginning of
# an element of FILE. Its only context is the element's line, which git searches from the top.
insert() {
  local file=$1 lines
  lines=$("${@:3}" | sed 's/^/+/')
  printf 'diff --git a/%s b/%s\n' "$file" "$file"
  printf -- '--- a/%s\n+++ b/%s\n' "$file" "$file"
  printf '@@ -2,1 +2,%d @@\n' $(($(wc -l <<<"$lines") + 1))
  printf '   <%s>\n%s\n' "$2" "$lines"
}

# Prints a hunk that adds a line after the block that reads zeppelin-env.sh. In all releases, that
# block ends with the "fi" nearest to line 80. Without the profile, bin lacks the module's script.
read_server_script() {
  cat <<'PATCH'
diff --git a/bin/common.sh b/bin/common.sh
--- a/bin/common.sh
+++ b/bin/common.sh
@@ -80,1 +80,2 @@
 fi
+[[ ! -f $ZEPPELIN_HOME/bin/zeppelin-cluster-server.sh ]] || . "$ZEPPELIN_HOME/bin/zeppelin-cluster-server.sh"
PATCH
}

write_patch() {
  local module=$1 patch=patches/${1%/pom.xml}.patch
  [[ $module == "$server" || $module == "$distribution" ]] ||
    fail "the module cannot be added to $module: use $server or $distribution"
  {
    insert pom.xml profiles profile weave_hooks
    if [[ $module == "$distribution" ]]; then
      insert "$distribution" profiles profile module_dependency unpack_archive
    else
      insert "$module" profiles profile module_dependency
      insert "$distribution" profiles profile unpack_archive
    fi
    insert zeppelin-distribution/src/assemble/distribution.xml fileSets archive_files
    read_server_script
  } >"$root/$patch"
  say "wrote $patch"
}

main() {
  [[ ${1:-} != -h && ${1:-} != --help ]] || { usage && exit 0; }
  (($# <= 2)) || { usage >&2 && exit 2; }
  local version bytebuddy folder
  version=$(pom_version "$root/pom.xml")
  bytebuddy=$(sed -n 's:.*<bytebuddy.version>\(.*\)</bytebuddy.version>.*:\1:p' "$root/pom.xml")
  if (($#)); then
    folder=$(dependent_module "$1")
    write_patch "${2:-$folder/pom.xml}"
  else
    write_patch "$server"
    write_patch "$distribution"
  fi
}

main "$@"
