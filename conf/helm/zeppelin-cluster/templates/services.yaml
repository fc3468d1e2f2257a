# SPDX-License-Identifier: Apache-2.0
#
# For users. It has only the servers that are ready.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
  {{- with .Values.service.annotations }}
  annotations: {{- toYaml . | nindent 4 }}
  {{- end }}
spec:
  type: {{ .Values.service.type }}
  selector: {{- include "zeppelin-cluster.selector" . | nindent 4 }}
  ports:
    - {name: web, port: {{ .Values.service.port }}, targetPort: web}
---
# Gives each pod a name, for the other servers and for the pods of its interpreter processes. They
# must reach it before it is ready, and while it is drained.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-members
  labels:
    {{- include "zeppelin-cluster.labels" . | nindent 4 }}
    app.kubernetes.io/component: members
    # The alerts in conf/monitoring expect this job.
    zeppelin-cluster/job: zeppelin
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "zeppelin-cluster.selector" . | nindent 4 }}
  ports:
    - {name: web, port: 8080}
    - {name: raft, port: 6000}
    - {name: service, port: 7000}
    - {name: rpc, port: 12320}
---
# Only its name matters: it tells a pod that stops whether it will return. See pre-stop.sh.
apiVersion: v1
kind: Service
metadata:
  name: {{ .Release.Name }}-size-{{ .Values.replicas }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
spec:
  clusterIP: None
  publishNotReadyAddresses: true
  selector: {{- include "zeppelin-cluster.selector" . | nindent 4 }}
