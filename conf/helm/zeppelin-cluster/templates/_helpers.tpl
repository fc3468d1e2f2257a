{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{- define "zeppelin-cluster.selector" -}}
app.kubernetes.io/name: zeppelin-cluster
app.kubernetes.io/instance: {{ .Release.Name | quote }}
{{- end }}

{{- define "zeppelin-cluster.labels" -}}
{{ include "zeppelin-cluster.selector" . }}
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* What follows the name of a pod in the id of its server. */}}
{{- define "zeppelin-cluster.suffix" -}}
.{{ .Release.Name }}-members.{{ .Release.Namespace }}.svc:6000
{{- end }}

{{/* The ids of the first pods, one in a line. Takes a list of the root context and their number. */}}
{{- define "zeppelin-cluster.servers" -}}
{{- $root := first . }}
{{- range until (int (last .)) }}
{{- $root.Release.Name }}-{{ . }}{{ include "zeppelin-cluster.suffix" $root }}
{{ end }}
{{- end }}

{{/* Zeppelin's context path without a final slash. */}}
{{- define "zeppelin-cluster.path" -}}
{{ get .Values.settings "zeppelin.server.context.path" | trimAll "/" | printf "/%s" | trimSuffix "/" }}
{{- end }}

{{- define "zeppelin-cluster.scheme" -}}
{{ get .Values.settings "zeppelin.ssl" | toString | lower | eq "true" | ternary "https" "http" }}
{{- end }}

{{/* Takes a list of the root context, and liveness or readiness. */}}
{{- define "zeppelin-cluster.probe" -}}
httpGet:
  path: {{ printf "%s/health/%s" (include "zeppelin-cluster.path" (first .)) (last .) | quote }}
  port: web
  scheme: {{ include "zeppelin-cluster.scheme" (first .) | upper }}
  {{- if eq (include "zeppelin-cluster.scheme" (first .)) "https" }}
  httpHeaders:
    - name: Host
      value: {{ required "With zeppelin.ssl, set httpsHost to a name in Zeppelin's certificate" (first .).Values.httpsHost | quote }}
  {{- end }}
timeoutSeconds: 5
{{- end }}

{{/* Takes a list of the name and the values of a volume. */}}
{{- define "zeppelin-cluster.claim" -}}
- metadata:
    name: {{ first . }}
  spec:
    accessModes: [ReadWriteOnce]
    {{- with (last .).className }}
    storageClassName: {{ quote . }}
    {{- end }}
    resources:
      requests:
        storage: {{ (last .).size }}
{{- end }}

{{/*
zeppelin-site.xml. A change restarts the pods, so nothing here may depend on the number of replicas.
Zeppelin's own files are inside the directory of the cluster: a removed server leaves all behind.
The drain file is where no paragraph can create it, and where it ends with its container.
*/}}
{{- define "zeppelin-cluster.site" -}}
{{- $own := dict
  "zeppelin.cluster.addr" (include "zeppelin-cluster.servers" (list . 3) | trim | replace "\n" ",")
  "zeppelin.cluster.server" ""
  "zeppelin.cluster.service.port" 7000
  "zeppelin.cluster.bind" "0.0.0.0"
  "zeppelin.cluster.members.file" "/var/lib/zeppelin-config/members"
  "zeppelin.cluster.secret.file" "/var/lib/zeppelin-secrets/secret"
  "zeppelin.cluster.drain.file" "/opt/zeppelin/run/drain"
  "zeppelin.cluster.drain.wait.ms" (mul .Values.drainSeconds 1000)
  "zeppelin.cluster.dir" "/data/server"
  "zeppelin.cluster.backup.dir" (ternary "/backup" "" .Values.backup.enabled)
  "zeppelin.cluster.backup.interval.ms" (ternary (mul .Values.backup.intervalSeconds 1000) 0 .Values.backup.enabled)
  "zeppelin.cluster.backup.kept" .Values.backup.kept
  "zeppelin.notebook.dir" "/data/server/notebook"
  "zeppelin.config.fs.dir" "/data/server/conf"
  "zeppelin.server.addr" "0.0.0.0"
  "zeppelin.server.port" 8080
  "zeppelin.server.ssl.port" 8080
  "zeppelin.server.rpc.portRange" "12320:12320"
  "zeppelin.run.mode" (.Values.launcher.enabled | default false | ternary "k8s" "local")
  "zeppelin.k8s.service.name" ""
  "zeppelin.k8s.container.image" (.Values.launcher.image | default .Values.image)
}}
{{- if .Values.anonymous }}
{{- $_ := set $own "zeppelin.cluster.anonymous" true }}
{{- end }}
{{- if .Values.serviceMonitor.enabled }}
{{- $_ := set $own "zeppelin.metric.enable.prometheus" true }}
{{- end }}
{{- /* Interpreter pods outlive the pods of the servers, and end with the release. */}}
{{- if .Values.launcher.enabled }}
{{- $_ := set $own "zeppelin.cluster.pods.owner" (printf "%s/%s" .Release.Namespace .Release.Name) }}
{{- end }}
{{- /* Zeppelin's default, the latest Spark, does not run on the Java 11 of Zeppelin's image. */}}
{{- if and .Values.launcher.enabled (not (hasKey .Values.settings "zeppelin.k8s.spark.container.image")) }}
{{- $_ := set $own "zeppelin.k8s.spark.container.image" "spark:3.5.3" }}
{{- end }}
{{- range keys .Values.settings | sortAlpha }}
{{- if hasPrefix "zeppelin.cluster.tls." . }}
{{- fail (printf "The servers of the chart use a secret, not certificates. Remove %s from settings" .) }}
{{- end }}
{{- if hasKey $own . }}
{{- fail (printf "The chart sets %s. Remove it from settings, and see values.yaml" .) }}
{{- end }}
{{- end -}}
<?xml version="1.0" encoding="UTF-8"?>
<configuration>
{{- range $name, $value := merge $own .Values.settings }}
  <property>
    <name>{{ $name }}</name>
    <value>{{ kindIs "string" $value | ternary $value (toJson $value) | html }}</value>
  </property>
{{- end }}
</configuration>
{{- end }}
