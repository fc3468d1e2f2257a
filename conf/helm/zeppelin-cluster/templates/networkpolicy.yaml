# SPDX-License-Identifier: Apache-2.0
{{- /* Policies add up, so an open port in ours would undo the limits of the site's own. */}}
{{- $open := .Values.openWebPort }}
{{- if kindIs "invalid" $open }}
{{- $open = true }}
{{- $others := list }}
{{- $installed := false }}
{{- range dig "items" list (lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace "") }}
{{- if ne (dig "metadata" "labels" "app.kubernetes.io/name" "" .) "zeppelin-cluster" }}
{{- $others = append $others .metadata.name }}
{{- else if eq .metadata.name $.Release.Name }}
{{- $installed = true }}
{{- end }}
{{- end }}
{{- if and $others (not $installed) }}
{{- fail (printf "The namespace has its own NetworkPolicies: %s. If they decide who reaches Zeppelin, set openWebPort=false. To open its web port to everybody, set openWebPort=true." (join ", " $others)) }}
{{- end }}
{{- end }}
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
    {{- if $open }}
    - ports:
        - port: 8080
        {{- if .Values.launcher.enabled }}
        # For interpreter pods, which can be in any namespace. The server checks each caller.
        - port: 12320
        {{- end }}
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
