#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
#
# Starts a Kubernetes with one node in the box of dev/rig.sh, and returns when it can run pods.
# There is no registry: "give-to-node IMAGE..." copies images of Docker to the node.

set -euo pipefail

address=$(hostname -i)
conf=/etc/kubernetes
pki=$conf/pki
services=10.96.0.0/16
pods=10.244.0.0/24
volumes=50

# start PROGRAM [ARGUMENT]...
start() {
  setsid --fork "$@" </dev/null &>"/var/log/$1.log"
}

# await PROGRAM COMMAND...: repeats the command until it succeeds.
await() {
  local deadline=$((SECONDS + 90))
  until "${@:2}" &>/dev/null; do
    ((SECONDS < deadline)) || {
      echo "$1 does not start: $(tail -n 20 "/var/log/$1.log")" >&2
      exit 1
    }
    sleep 0.3
  done
}

start_control_plane() {
  local phase version client=("--kubeconfig=$conf/admin.conf" --leader-elect=false --secure-port=0)
  version=$(kubeadm version -o short)
  for phase in certs kubeconfig; do
    kubeadm init phase "$phase" all "--kubernetes-version=$version" "--apiserver-advertise-address=$address"
  done >/var/log/kubeadm.log
  # Only this account has its rights without a later phase of kubeadm.
  install -m 644 $conf/super-admin.conf $conf/admin.conf
  # In memory, so that its fsyncs do not compete with those of the servers.
  start etcd --data-dir=/run/etcd
  start kube-apiserver --etcd-servers=http://127.0.0.1:2379 "--advertise-address=$address" \
    --service-cluster-ip-range=$services --authorization-mode=Node,RBAC --client-ca-file=$pki/ca.crt \
    --tls-cert-file=$pki/apiserver.crt --tls-private-key-file=$pki/apiserver.key \
    --kubelet-client-certificate=$pki/apiserver-kubelet-client.crt \
    --kubelet-client-key=$pki/apiserver-kubelet-client.key --service-account-issuer=rig \
    --service-account-key-file=$pki/sa.pub --service-account-signing-key-file=$pki/sa.key
  await kube-apiserver kubectl get --raw /readyz
  kubectl create clusterrolebinding kubelet-calls --clusterrole=system:kubelet-api-admin \
    --user=kube-apiserver-kubelet-client >/dev/null
  start kube-controller-manager "${client[@]}" --root-ca-file=$pki/ca.crt \
    --service-account-private-key-file=$pki/sa.key
  start kube-scheduler "${client[@]}"
}

start_containerd() {
  mkdir -p /etc/cni/net.d
  cat >/etc/cni/net.d/pods.conflist <<CONF
{"cniVersion": "1.0.0", "name": "pods", "plugins": [{
  "type": "bridge", "bridge": "pods", "isDefaultGateway": true, "hairpinMode": true,
  "ipam": {"type": "host-local", "subnet": "$pods"}}]}
CONF
  cat >$conf/containerd.toml <<CONF
version = 2
[grpc]
  gid = 1000
[plugins."io.containerd.grpc.v1.cri"]
  sandbox_image = "pause:rig"
  restrict_oom_score_adj = true
  disable_apparmor = true
  disable_hugetlb_controller = true
  cni = {bin_dir = "/usr/lib/cni"}
CONF
  start containerd --config $conf/containerd.toml
  install /dev/stdin /usr/bin/give-to-node <<'SCRIPT'
#!/bin/bash
set -o pipefail
docker save "$@" | ctr --namespace k8s.io images import -
SCRIPT
  await containerd ctr version
  tar -c -C /usr bin/busybox |
    docker import -c 'ENTRYPOINT ["/bin/busybox", "sh", "-c", "trap exit TERM; /bin/busybox sleep 1000000 & wait"]' \
      - pause:rig >/dev/null
  give-to-node pause:rig >/dev/null
}

start_node() {
  # The kubelet finds no disk in the box, so it must neither evict pods nor delete images.
  cat >$conf/kubelet.yaml <<CONF
apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
featureGates: {KubeletInUserNamespace: true}
authentication: {x509: {clientCAFile: $pki/ca.crt}}
cgroupDriver: cgroupfs
clusterDNS: [$address]
clusterDomain: cluster.local
failSwapOn: false
localStorageCapacityIsolation: false
evictionHard: {memory.available: 1Mi}
imageGCHighThresholdPercent: 100
CONF
  start kubelet --config=$conf/kubelet.yaml --kubeconfig=$conf/kubelet.conf "--node-ip=$address"
  # The kubelet deletes the logs of a pod with the pod.
  mkdir -p /var/log/{pods,kept}
  start sh -c 'while sleep 0.5; do cp -rln /var/log/pods/. /var/log/kept; done'
  start kube-proxy --kubeconfig=$conf/admin.conf --proxy-mode=iptables --cluster-cidr=$pods \
    --conntrack-max-per-core=0 --conntrack-tcp-timeout-established=0 --conntrack-tcp-timeout-close-wait=0
  # Docker lets the box forward only the packets of its own containers.
  iptables --policy FORWARD ACCEPT
  cat >$conf/Corefile <<CONF
cluster.local in-addr.arpa {
  bind $address
  kubernetes {
    kubeconfig $conf/admin.conf
  }
}
. {
  bind $address
  template ANY ANY {
    rcode NXDOMAIN
  }
}
CONF
  start coredns -conf $conf/Corefile
}

# Each claim gets a folder in /data. No folder is used twice.
create_volumes() {
  local n
  cat <<YAML
apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: local, annotations: {storageclass.kubernetes.io/is-default-class: "true"}}
provisioner: kubernetes.io/no-provisioner
volumeBindingMode: WaitForFirstConsumer
YAML
  for ((n = 1; n <= volumes; n++)); do
    mkdir "/data/volume-$n"
    cat <<YAML
---
apiVersion: v1
kind: PersistentVolume
metadata: {name: volume-$n}
spec:
  storageClassName: local
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  local: {path: /data/volume-$n}
  nodeAffinity:
    required:
      nodeSelectorTerms: [matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [$HOSTNAME]}]]
YAML
  done
}

mkdir -p $conf
start_containerd
start_control_plane
start_node
create_volumes | kubectl create --validate=false --filename=- >/dev/null
await kubelet kubectl wait --for=condition=Ready --timeout=5s "node/$HOSTNAME"
await coredns getent hosts kubernetes.default.svc.cluster.local
await kube-controller-manager kubectl get serviceaccount default
