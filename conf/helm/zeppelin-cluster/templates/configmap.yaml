# SPDX-License-Identifier: Apache-2.0
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
data:
  # Running servers read this list. The leader adds and removes members accordingly.
  members: |
    {{- include "zeppelin-cluster.servers" (list . .Values.replicas) | trim | nindent 4 }}
  zeppelin-site.xml: |
    {{- include "zeppelin-cluster.site" . | nindent 4 }}
  # The name of a pod appears late, and gets another address at each start.
  java.security: |
    networkaddress.cache.ttl=2
    networkaddress.cache.negative.ttl=1
  pre-stop.sh: |
    {{- .Files.Get "files/pre-stop.sh" | trim | nindent 4 }}
