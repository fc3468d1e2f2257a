{{- /* SPDX-License-Identifier: Apache-2.0 */}}
{{- if .Values.serviceMonitor.enabled }}
{{- if eq (include "zeppelin-cluster.scheme" .) "https" }}
{{- fail "serviceMonitor cannot be used with zeppelin.ssl: Prometheus calls addresses that no certificate names" }}
{{- end }}
apiVersion: monitoring.coreos.com/v1
kind: ServiceMonitor
metadata:
  name: {{ .Release.Name }}
  labels:
    {{- include "zeppelin-cluster.labels" . | nindent 4 }}
    {{- with .Values.serviceMonitor.labels }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  jobLabel: zeppelin-cluster/job
  selector:
    matchLabels:
      {{- include "zeppelin-cluster.selector" . | nindent 6 }}
      app.kubernetes.io/component: members
  endpoints:
    - port: web
      path: {{ include "zeppelin-cluster.path" . | printf "%s/metrics" | quote }}
      interval: {{ .Values.serviceMonitor.interval }}
{{- end }}
