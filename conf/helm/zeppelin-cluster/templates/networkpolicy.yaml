# SPDX-License-Identifier: Apache-2.0
#
# Calls to an interpreter process have no login. Without the launcher, it listens in a server's pod.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 6 }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 14 }}
    - ports:
        - port: 8080
        {{- if .Values.launcher.enabled }}
        # For interpreter pods, which can be in any namespace. The server checks each caller.
        - port: 12320
        {{- end }}
{{- if .Values.launcher.enabled }}
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: {{ .Release.Name }}-interpreters
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
spec:
  podSelector:
    matchLabels:
      zeppelin-cluster/owner: {{ .Release.Name | quote }}
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector:
            matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 14 }}
    # Spark's driver and its block manager.
    - from:
        - podSelector:
            matchLabels:
              spark-role: executor
      ports:
        - port: 22321
        - port: 22322
{{- end }}
