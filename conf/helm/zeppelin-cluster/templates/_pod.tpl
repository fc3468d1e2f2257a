{{/* SPDX-License-Identifier: Apache-2.0 */}}

{{/* The pod of a server. Each change restarts all pods. */}}
{{- define "zeppelin-cluster.pod" -}}
metadata:
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
  annotations:
    checksum/settings: {{ include "zeppelin-cluster.site" . | sha256sum | quote }}
    {{- with .Values.podAnnotations }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
spec:
  serviceAccountName: {{ .Release.Name }}
  automountServiceAccountToken: {{ .Values.launcher.enabled | default false }}
  # A Service named zeppelin would set ZEPPELIN_PORT to a URL.
  enableServiceLinks: false
  # After the wait for paragraphs, a drain can take a minute, and the stop another one.
  terminationGracePeriodSeconds: {{ add .Values.drainSeconds 120 }}
  securityContext: {{ toJson .Values.podSecurityContext }}
  {{- with .Values.imagePullSecrets }}
  imagePullSecrets:
    {{- range . }}
    - name: {{ quote . }}
    {{- end }}
  {{- end }}
  {{- with .Values.nodeSelector }}
  nodeSelector: {{ toJson . }}
  {{- end }}
  {{- with .Values.tolerations }}
  tolerations: {{ toJson . }}
  {{- end }}
  {{- if .Values.affinity }}
  affinity: {{ toJson .Values.affinity }}
  {{- else }}
  affinity:
    podAntiAffinity:
      preferredDuringSchedulingIgnoredDuringExecution:
        - weight: 100
          podAffinityTerm:
            topologyKey: kubernetes.io/hostname
            labelSelector:
              matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 16 }}
  {{- end }}
  containers:
    - name: zeppelin
      image: {{ required "Set image to the image that you have built with conf/docker/Dockerfile" .Values.image | quote }}
      imagePullPolicy: {{ .Values.imagePullPolicy }}
      # Not POD_NAME and POD_UID: with these, this pod would own interpreter pods.
      env:
        - name: SERVER_POD
          valueFrom:
            fieldRef: {fieldPath: metadata.name}
        - name: ZEPPELIN_CLUSTER_SERVER
          value: $(SERVER_POD){{ include "zeppelin-cluster.suffix" . }}
        # The launcher appends .NAMESPACE.svc, which gives the name of this pod.
        - name: ZEPPELIN_K8S_SERVICE_NAME
          value: $(SERVER_POD).{{ .Release.Name }}-members
        - name: ZEPPELIN_LOCAL_IP
          valueFrom:
            fieldRef: {fieldPath: status.podIP}
        {{- if .Values.launcher.enabled }}
        {{- /* The defaults of Spark's setting, and the domain in the links to its web interface. */}}
        {{- $spark := dict "SPARK_MASTER" "k8s://https://kubernetes.default.svc" "SPARK_HOME" "/spark" "SERVICE_DOMAIN" "local.zeppelin-project.org" }}
        {{- range .Values.env }}
        {{- $spark = omit $spark .name }}
        {{- end }}
        {{- range $name, $value := $spark }}
        - {name: {{ $name }}, value: {{ quote $value }}}
        {{- end }}
        {{- end }}
        {{- $options := "-Djava.security.properties=/var/lib/zeppelin-config/java.security" }}
        {{- if (.Values.audit).enabled }}
        {{- $options = cat $options "-Dzeppelin.audit.logger=DEBUG,audit -Dzeppelin.audit.file=/data/audit.log" }}
        {{- end }}
        {{- range .Values.env }}
        {{- if eq .name "JAVA_OPTS" }}
        {{- /* Kubernetes joins both values, so that valueFrom works too. */}}
        {{- $options = cat $options "$(EXTRA_JAVA_OPTS)" }}
        - {{ set (deepCopy .) "name" "EXTRA_JAVA_OPTS" | toJson | replace "$(JAVA_OPTS)" "" }}
        {{- else }}
        - {{ toJson . }}
        {{- end }}
        {{- end }}
        - name: JAVA_OPTS
          value: {{ $options }}
      ports:
        - {name: web, containerPort: 8080}
        - {name: raft, containerPort: 6000}
        - {name: service, containerPort: 7000}
        - {name: rpc, containerPort: 12320}
      {{- if .Values.maintenance }}
      args: [sleep, infinity]
      {{- else }}
      # A new server opens its web port only as a member. It is restarted after 11 minutes.
      startupProbe:
        {{- include "zeppelin-cluster.probe" (list . "liveness") | nindent 8 }}
        periodSeconds: 2
        failureThreshold: 330
      readinessProbe:
        {{- include "zeppelin-cluster.probe" (list . "readiness") | nindent 8 }}
        periodSeconds: 2
      livenessProbe:
        {{- include "zeppelin-cluster.probe" (list . "liveness") | nindent 8 }}
        periodSeconds: 10
        failureThreshold: 6
        # A server that hangs cannot drain itself.
        terminationGracePeriodSeconds: 60
      lifecycle:
        preStop:
          exec:
            command:
              - sh
              - /var/lib/zeppelin-config/pre-stop.sh
              - /opt/zeppelin/run/drain
              - {{ if .Values.launcher.enabled }}stay{{ else }}restart{{ end }}
      {{- end }}
      {{- $resources := deepCopy (.Values.resources | default dict) }}
      {{- /* Another request is no bound that the administrator has chosen. */}}
      {{- if eq (toString ($resources.requests).memory) "3Gi" }}
      {{- $resources = merge $resources (dict "limits" (dict "memory" "3Gi")) }}
      {{- end }}
      resources: {{ toJson $resources }}
      securityContext:
        allowPrivilegeEscalation: false
        capabilities:
          drop: [ALL]
      volumeMounts:
        - {name: data, mountPath: /data}
        {{- if .Values.backup.enabled }}
        - {name: backup, mountPath: /backup}
        {{- end }}
        # Not below /etc, which paragraphs can read: the settings can have passwords too.
        # The kubelet updates the list of members only in a mount without subPath.
        - {name: config, mountPath: /var/lib/zeppelin-config}
        - {name: config, mountPath: /opt/zeppelin/conf/zeppelin-site.xml, subPath: zeppelin-site.xml}
        - {name: secret, mountPath: /var/lib/zeppelin-secrets}
        {{- if not .Values.anonymous }}
        - {name: shiro, mountPath: /opt/zeppelin/conf/shiro.ini, subPath: shiro.ini}
        {{- end }}
        {{- with .Values.volumeMounts }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumes:
    - name: config
      configMap:
        name: {{ .Release.Name }}
    - name: secret
      secret:
        secretName: {{ .Values.existingSecret | default (printf "%s-members" .Release.Name) | quote }}
        # 0440: a server refuses a secret that all users can read.
        defaultMode: 288
    {{- if not .Values.anonymous }}
    - name: shiro
      secret:
        secretName: {{ .Values.shiroSecret | default (printf "%s-logins" .Release.Name) | quote }}
        defaultMode: 288
    {{- end }}
    {{- if and .Values.backup.enabled .Values.backup.existingClaim }}
    - name: backup
      persistentVolumeClaim:
        claimName: {{ quote .Values.backup.existingClaim }}
    {{- end }}
    {{- with .Values.volumes }}
    {{- toYaml . | nindent 4 }}
    {{- end }}
{{- end }}

{{/*
Kubernetes updates from the last pod to the first, and waits only for pods that it has updated. So it
would stop a ready pod although one before it is down. Fails in that case. Takes a list of the root
context and the checksum of the new pod.
*/}}
{{- define "zeppelin-cluster.requireReady" -}}
{{- $root := first . }}
{{- $present := lookup "apps/v1" "StatefulSet" $root.Release.Namespace $root.Release.Name }}
{{- if and $present (not $root.Values.maintenance) (ne (dig "metadata" "annotations" "checksum/pod" "" $present) (last .)) }}
{{- $down := "" }}
{{- range until (int (min $present.spec.replicas $root.Values.replicas)) }}
{{- $name := printf "%s-%d" $root.Release.Name . }}
{{- $pod := lookup "v1" "Pod" $root.Release.Namespace $name }}
{{- $ready := false }}
{{- range dig "status" "conditions" list $pod }}
{{- $ready = or $ready (and (eq .type "Ready") (eq .status "True")) }}
{{- end }}
{{- if and $ready $down }}
{{- fail (printf "The pod %s is not ready, and this update would first stop %s. Wait until it is ready. If only this update can repair it, run: kubectl annotate pod -n %s %s zeppelin-cluster/update-anyway=true" $down $name $root.Release.Namespace $down) }}
{{- end }}
{{- if and $pod (not $ready) (ne (dig "metadata" "annotations" "zeppelin-cluster/update-anyway" "" $pod) "true") }}
{{- $down = $name }}
{{- end }}
{{- end }}
{{- end }}
{{- end }}
