# SPDX-License-Identifier: Apache-2.0
#
# docs/containers.md describes the installation.

# Required: the image that you have built with conf/docker/Dockerfile.
image: ""
imagePullPolicy: IfNotPresent
# Names of Secrets.
imagePullSecrets: []

# Number of servers, at least 3. Only "helm upgrade" changes the members, not "kubectl scale".
replicas: 3

# Entries of zeppelin-site.xml, such as:
#   zeppelin.server.allowed.origins: https://zeppelin.example.com
settings: {}

# Required with zeppelin.ssl: a name in Zeppelin's certificate, which the probes send as their host.
httpsHost: ""

# Further environment variables, as in a container's definition, such as ZEPPELIN_MEM.
# JAVA_OPTS is appended to the chart's own options.
env: []

# Name of your own Secret with the key "secret": at least 20 random characters, with which the
# servers authenticate each other. Empty: the chart creates one, and keeps it in upgrades.
existingSecret: ""

# Name of a Secret with the key "shiro.ini". Empty: the chart creates the user admin, whose password
# is in the Secret RELEASE-logins.
shiroSecret: ""

# true: there are no logins, and everybody who reaches a pod can read all notes and run code.
# Empty: false, but the chart asks for a value before it gives a running cluster the user admin.
anonymous: null

# The Service for users.
service:
  type: ClusterIP
  port: 8080
  annotations: {}

# Whether the chart's NetworkPolicy lets everybody reach the web port, and 12320 with the launcher.
# With false, your own policies must open them. Empty: true, but in a namespace with other policies
# the chart asks for a value.
openWebPort: null

# Each server's volume for metadata and notes. Kubernetes refuses to change it in an upgrade.
# It needs at least 2Gi, because a server keeps 1 GiB free.
storage:
  size: 10Gi
  # Empty: the default class.
  className: ""

# Each server writes scheduled backups to a second volume. Kubernetes refuses an upgrade that adds,
# changes or removes the volumes that the chart creates.
backup:
  enabled: true
  intervalSeconds: 86400
  kept: 2
  size: 20Gi
  className: ""
  # Name of a claim with ReadWriteMany that all servers use instead.
  existingClaim: ""

# Each server writes the audit log to /data/audit.log on its volume. Old files are never deleted.
audit:
  enabled: false

# How long a pod that is to stop waits for running paragraphs.
drainSeconds: 600

# The pods run no server, so that you can run "restore" or "recover" in them. Change it only with the
# steps in docs/containers.md.
maintenance: false

# Zeppelin's Kubernetes launcher runs each interpreter process in a pod of its own, and Spark's
# executors in further pods. Without it, they run in the pods of the servers.
launcher:
  enabled: false
  # Empty: the image of the servers. Its Python is too old for %spark.pyspark: "The image" in
  # docs/containers.md says how to add one.
  image: ""

# For the Prometheus Operator. The chart refuses it with zeppelin.ssl, because Prometheus calls
# addresses that no certificate names.
serviceMonitor:
  enabled: false
  interval: 15s
  labels: {}

# Without the launcher, the memory must also suffice for the interpreter processes. Warm
# processes may take a quarter of the memory limit. With the default request, the limit is 3Gi too.
# If you change the request, also set limits.memory.
resources:
  requests:
    cpu: "1"
    memory: 3Gi

# Zeppelin's image has the user 1000, and its directories are writable for the group 0.
podSecurityContext:
  runAsNonRoot: true
  runAsUser: 1000
  runAsGroup: 0
  fsGroup: 1000
  # Otherwise the kubelet opens all private files to the group at each start.
  fsGroupChangePolicy: OnRootMismatch
  seccompProfile:
    type: RuntimeDefault

podAnnotations: {}
nodeSelector: {}
tolerations: []
# Empty: the servers prefer different nodes.
affinity: {}
# Further volumes, such as for a key store. Paragraphs can read /etc, /usr and /tmp, so mount a secret
# elsewhere, such as at /var/lib/zeppelin-keys.
volumes: []
volumeMounts: []
