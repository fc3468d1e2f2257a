#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
#
# Starts an executor with the variables that Spark's driver gives to its pod.

exec java -XX:TieredStopAtLevel=1 "-Xmx$SPARK_EXECUTOR_MEMORY" -cp '/opt/spark/jars/*' \
  org.apache.spark.scheduler.cluster.k8s.KubernetesExecutorBackend \
  --driver-url "$SPARK_DRIVER_URL" --app-id "$SPARK_APPLICATION_ID" \
  --executor-id "$SPARK_EXECUTOR_ID" --cores "$SPARK_EXECUTOR_CORES" \
  --hostname "$SPARK_EXECUTOR_POD_IP" --podName "$SPARK_EXECUTOR_POD_NAME" \
  --resourceProfileId "$SPARK_RESOURCE_PROFILE_ID"
