apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasCluster
metadata:
  name: edge-lab
spec:
  dnsDomain: lab.test
  failureDomains:
  - default
  - zone-a
  - zone-b
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: edge-lab-control-plane-f0126283
spec:
  template:
    spec:
      image: ubuntu/jammy
      minCPU: 4
      minMemory: 8192
      resourcePool: default
---
apiVersion: controlplane.cluster.x-k8s.io/v1beta2
kind: KubeadmControlPlane
metadata:
  labels:
    palette-maas/pool: control-plane
  name: edge-lab-control-plane
spec:
  kubeadmConfigSpec:
    initConfiguration:
      nodeRegistration:
        name: "{{ v1.local_hostname }}"
    joinConfiguration:
      nodeRegistration:
        name: "{{ v1.local_hostname }}"
    ntp:
      enabled: true
      servers:
      - ntp.ubuntu.com
    preKubeadmCommands:
    - "timeout 300 sh -c 'until [ -S /var/run/containerd/containerd.sock ]; do sleep 1; done'"
    - swapoff -a
    - "sed -i '/[[:space:]]swap[[:space:]]/d' /etc/fstab"
    users:
    - name: default
      sshAuthorizedKeys:
      - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test
  machineTemplate:
    metadata:
      labels:
        palette-maas/pool: control-plane
    spec:
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: edge-lab-control-plane-f0126283
  replicas: 3
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
      type: RollingUpdate
  version: v1.32.8
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  name: edge-lab-control-plane
spec:
  checks:
    nodeStartupTimeoutSeconds: 3600
    unhealthyNodeConditions:
    - status: "False"
      timeoutSeconds: 3600
      type: Ready
    - status: Unknown
      timeoutSeconds: 3600
      type: Ready
  clusterName: edge-lab
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 40%
  selector:
    matchLabels:
      palette-maas/pool: control-plane
---
apiVersion: infrastructure.cluster.x-k8s.io/v1beta1
kind: MaasMachineTemplate
metadata:
  name: edge-lab-workers-713640a1
spec:
  template:
    spec:
      image: ubuntu/jammy
      minCPU: 8
      minMemory: 16384
      resourcePool: pool-a
---
apiVersion: bootstrap.cluster.x-k8s.io/v1beta2
kind: KubeadmConfigTemplate
metadata:
  name: edge-lab-workers-87eb6140
spec:
  template:
    spec:
      joinConfiguration:
        nodeRegistration:
          kubeletExtraArgs:
          - name: node-labels
            value: lab.test/tier=standard
          name: "{{ v1.local_hostname }}"
      ntp:
        enabled: true
        servers:
        - ntp.ubuntu.com
      preKubeadmCommands:
      - "timeout 300 sh -c 'until [ -S /var/run/containerd/containerd.sock ]; do sleep 1; done'"
      - swapoff -a
      - "sed -i '/[[:space:]]swap[[:space:]]/d' /etc/fstab"
      users:
      - name: default
        sshAuthorizedKeys:
        - ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  labels:
    palette-maas/pool: workers
  name: edge-lab-workers-default
spec:
  clusterName: edge-lab
  replicas: 1
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector: {}
  template:
    metadata:
      labels:
        palette-maas/pool: workers
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: edge-lab-workers-87eb6140
      clusterName: edge-lab
      failureDomain: default
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: edge-lab-workers-713640a1
      version: v1.32.8
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineDeployment
metadata:
  labels:
    palette-maas/pool: workers
  name: edge-lab-workers-zone-a
spec:
  clusterName: edge-lab
  replicas: 1
  rollout:
    strategy:
      rollingUpdate:
        maxSurge: 1
        maxUnavailable: 0
      type: RollingUpdate
  selector: {}
  template:
    metadata:
      labels:
        palette-maas/pool: workers
    spec:
      bootstrap:
        configRef:
          apiGroup: bootstrap.cluster.x-k8s.io
          kind: KubeadmConfigTemplate
          name: edge-lab-workers-87eb6140
      clusterName: edge-lab
      failureDomain: zone-a
      infrastructureRef:
        apiGroup: infrastructure.cluster.x-k8s.io
        kind: MaasMachineTemplate
        name: edge-lab-workers-713640a1
      version: v1.32.8
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: MachineHealthCheck
metadata:
  annotations:
    palette-maas/max-unhealthy: 40%
  name: edge-lab-workers
spec:
  checks:
    nodeStartupTimeoutSeconds: 3600
    unhealthyNodeConditions:
    - status: "False"
      timeoutSeconds: 3600
      type: Ready
    - status: Unknown
      timeoutSeconds: 3600
      type: Ready
  clusterName: edge-lab
  remediation:
    triggerIf:
      unhealthyLessThanOrEqualTo: 1
  selector:
    matchLabels:
      palette-maas/pool: workers
---
apiVersion: cluster.x-k8s.io/v1beta2
kind: Cluster
metadata:
  annotations:
    kubernetes.io/description: Three control-plane nodes and two workers on machines of the lab
    palette-maas/tags: "[\"env:lab\",\"team:platform\"]"
  labels:
    palette-maas/cluster: edge-lab
  name: edge-lab
spec:
  clusterNetwork:
    pods:
      cidrBlocks:
      - 10.244.0.0/16
    services:
      cidrBlocks:
      - 10.96.0.0/12
  controlPlaneRef:
    apiGroup: controlplane.cluster.x-k8s.io
    kind: KubeadmControlPlane
    name: edge-lab-control-plane
  infrastructureRef:
    apiGroup: infrastructure.cluster.x-k8s.io
    kind: MaasCluster
    name: edge-lab
