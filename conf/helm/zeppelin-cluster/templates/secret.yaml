{{- /* SPDX-License-Identifier: Apache-2.0 */}}
{{- if not .Values.existingSecret }}
{{- $name := printf "%s-members" .Release.Name }}
{{- $present := lookup "v1" "Secret" .Release.Namespace $name }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
data:
  secret: {{ dig "data" "secret" (randAlphaNum 48 | b64enc) $present | quote }}
{{- end }}
