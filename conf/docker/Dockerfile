# SPDX-License-Identifier: Apache-2.0
#
# Adds the module to an image of Zeppelin. Run this in an unpacked release of the module:
#   docker build -f conf/docker/Dockerfile -t zeppelin-cluster .

ARG ZEPPELIN=apache/zeppelin:0.12.1
FROM $ZEPPELIN

USER root
# The Git mirror runs ssh. With an empty value, the build installs no packages.
ARG PACKAGES=openssh-client
RUN [ -z "$PACKAGES" ] || { apt-get update \
  && DEBIAN_FRONTEND=noninteractive apt-get install -y --no-install-recommends $PACKAGES \
  && rm -rf /var/lib/apt/lists/*; }
# ssh fails for a user without a name.
RUN getent passwd 1000 || echo 'zeppelin:x:1000:0::/opt/zeppelin:/bin/sh' >>/etc/passwd
COPY bin /opt/zeppelin-cluster/bin
COPY lib /opt/zeppelin-cluster/lib
# Not all of conf, which can contain the secret of compose.yaml.
COPY conf/log4j-audit.properties /opt/zeppelin-cluster/conf/
COPY conf/docker/adapt.sh /opt/zeppelin-cluster/conf/docker/
# COPY keeps the modes that the umask has given the unpacked files. The volume of the cluster gets
# the owner of its directory. Paragraphs could read a backup in /tmp, so backups have a directory too.
RUN chmod -R a+rX /opt/zeppelin-cluster \
  && /opt/zeppelin-cluster/bin/install.sh /opt/zeppelin \
  && bash /opt/zeppelin-cluster/conf/docker/adapt.sh /opt/zeppelin \
  && install -d -o 1000 -g 0 -m 770 /opt/zeppelin/cluster /var/lib/zeppelin-backups
USER 1000

# Metadata, notes and logins of the cluster.
VOLUME /opt/zeppelin/cluster
EXPOSE 8080 6000 7000

# As in Zeppelin's image, except that the JVM's status after SIGTERM does not count as an error.
ENTRYPOINT ["/usr/bin/tini", "-e", "143", "--"]
CMD ["bin/zeppelin.sh"]
