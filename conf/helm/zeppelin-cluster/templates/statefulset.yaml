# SPDX-License-Identifier: Apache-2.0
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: {{ .Release.Name }}
  labels: {{- include "zeppelin-cluster.labels" . | nindent 4 }}
spec:
  replicas: {{ .Values.replicas }}
  serviceName: {{ .Release.Name }}-members
  # No server is ready before a majority runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 6 }}
  template:
    metadata:
      labels: {{- include "zeppelin-cluster.labels" . | nindent 8 }}
      annotations:
        checksum/settings: {{ include "zeppelin-cluster.site" . | sha256sum | quote }}
        {{- with .Values.podAnnotations }}
        {{- toYaml . | nindent 8 }}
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
                  matchLabels: {{- include "zeppelin-cluster.selector" . | nindent 20 }}
      {{- end }}
      containers:
        - name: zeppelin
          image: {{ required "Set image to the image that you have built with conf/docker/Dockerfile" .Values.image | quote }}
          imagePullPolicy: {{ .Values.imagePullPolicy }}
          # Not POD_NAME and POD_UID: with these, interpreter pods would end with this pod.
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
            {{- $options := "-Djava.security.properties=/etc/zeppelin-cluster/java.security" }}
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
          # A new server opens its web port only as a member. It is restarted after 11 minutes.
          startupProbe:
            {{- include "zeppelin-cluster.probe" (list . "liveness") | nindent 12 }}
            periodSeconds: 2
            failureThreshold: 330
          readinessProbe:
            {{- include "zeppelin-cluster.probe" (list . "readiness") | nindent 12 }}
            periodSeconds: 2
          livenessProbe:
            {{- include "zeppelin-cluster.probe" (list . "liveness") | nindent 12 }}
            periodSeconds: 10
            failureThreshold: 6
            # A server that hangs cannot drain itself.
            terminationGracePeriodSeconds: 60
          lifecycle:
            preStop:
              exec:
                command:
                  - sh
                  - /etc/zeppelin-cluster/pre-stop.sh
                  - /tmp/zeppelin-cluster-drain
                  - {{ if .Values.launcher.enabled }}stay{{ else }}restart{{ end }}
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
            # The kubelet updates the list of members only in a mount without subPath.
            - {name: config, mountPath: /etc/zeppelin-cluster}
            - {name: config, mountPath: /opt/zeppelin/conf/zeppelin-site.xml, subPath: zeppelin-site.xml}
            - {name: secret, mountPath: /etc/zeppelin-cluster-secret}
            {{- if .Values.shiroSecret }}
            - {name: shiro, mountPath: /opt/zeppelin/conf/shiro.ini, subPath: shiro.ini}
            {{- end }}
            {{- with .Values.volumeMounts }}
            {{- toYaml . | nindent 12 }}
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
        {{- with .Values.shiroSecret }}
        - name: shiro
          secret:
            secretName: {{ quote . }}
            defaultMode: 288
        {{- end }}
        {{- if and .Values.backup.enabled .Values.backup.existingClaim }}
        - name: backup
          persistentVolumeClaim:
            claimName: {{ quote .Values.backup.existingClaim }}
        {{- end }}
        {{- with .Values.volumes }}
        {{- toYaml . | nindent 8 }}
        {{- end }}
  volumeClaimTemplates:
    {{- include "zeppelin-cluster.claim" (list "data" .Values.storage) | nindent 4 }}
    {{- if and .Values.backup.enabled (not .Values.backup.existingClaim) }}
    {{- include "zeppelin-cluster.claim" (list "backup" .Values.backup) | nindent 4 }}
    {{- end }}
