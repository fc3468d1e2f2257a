# SPDX-License-Identifier: Apache-2.0
{{- $pod := include "zeppelin-cluster.pod" . }}
{{- include "zeppelin-cluster.requireReady" (list . (sha256sum $pod)) }}
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
  annotations:
    checksum/pod: {{ sha256sum $pod | quote }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-members
  # No server is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 6 }}
  template: {{- $pod | nindent 4 }}
  volumeClaimTemplates:
    {{- include "zeppelin-cluster.claim" (list "data" .Values.storage) | nindent 4 }}
    {{- if and .Values.backup.enabled (not .Values.backup.existingClaim) }}
    {{- include "zeppelin-cluster.claim" (list "backup" .Values.backup) | nindent 4 }}
    {{- end }}
