{{- /* SPDX-License-Identifier: Apache-2.0 */}}
{{- if and .Values.anonymous .Values.shiroSecret }}
{{- fail "anonymous=true would switch off the logins in shiroSecret. Remove one of the two values" }}
{{- end }}
{{- if not (or .Values.anonymous .Values.shiroSecret) }}
{{- $name := printf "%s-logins" .Release.Name }}
{{- $present := lookup "v1" "Secret" .Release.Namespace $name }}
{{- if and (not $present) (kindIs "invalid" .Values.anonymous) (lookup "apps/v1" "StatefulSet" .Release.Namespace .Release.Name) }}
{{- fail "Choose the logins of this cluster. For your own, set shiroSecret. For the single user admin with a generated password, set anonymous=false. For none, set anonymous=true." }}
{{- end }}
{{- $password := dig "data" "password" (randAlphaNum 24 | b64enc) $present | b64dec }}
apiVersion: v1
kind: Secret
metadata:
  name: {{ $name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
data:
  password: {{ $password | b64enc | quote }}
  shiro.ini: {{ printf (.Files.Get "files/shiro.ini") $password | b64enc | quote }}
{{- end }}
