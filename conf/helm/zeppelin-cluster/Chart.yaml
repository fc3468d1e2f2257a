# SPDX-License-Identifier: Apache-2.0
apiVersion: v2
name: zeppelin-cluster
description: Several Apache Zeppelin servers as one cluster
type: application
version: 0.7.0-SNAPSHOT
kubeVersion: ">=1.25.0-0"
