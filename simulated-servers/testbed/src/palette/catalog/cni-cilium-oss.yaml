pack:
  namespace: kube-system

charts:
  cilium:
    cluster:
      # It must be unique among the clusters of a mesh.
      name: {{ .spectro.system.cluster.name }}
      id: 0

    ipam:
      mode: cluster-pool
      operator:
        # Keep this equal to the pod range of the Kubernetes layer.
        clusterPoolIPv4PodCIDRList: ["10.244.0.0/16"]
        clusterPoolIPv4MaskSize: 24

    # Without kube-proxy, the agent needs the address of the API server.
    kubeProxyReplacement: "false"
    k8sServiceHost: "{{ .spectro.system.apiserver.host }}"
    k8sServicePort: ~

    routingMode: tunnel   # `native` needs routes to the pods in your network.
    MTU: 0

    # Observability of network flows.
    hubble:
      enabled: false
      metrics:
        # For example: [dns, drop, tcp]
        enabled:
      relay:
        enabled: false
      ui:
        enabled: false

    encryption:
      enabled: false
      type: ipsec @before 1.17
      type: wireguard @since 1.17

    # A script that runs on each node before the agent starts.
    nodeinit:
      enabled: false
      startup: |-
        #!/bin/sh
        set -eu

        mountpoint -q /sys/fs/bpf || mount -t bpf bpf /sys/fs/bpf

    # Allocates addresses, and removes unused identities.
    operator:
      replicas: 2
      image:
        repository: registry.example.com/cilium/operator
        tag: "v@version"
        pullPolicy: IfNotPresent
      # Without limits, the pods may use all resources of their node.
      resources: {}
        # limits:
        #   memory: 512Mi
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - operator: Exists
      podLabels: {}
      prometheus:
        enabled: false
        port: 9963
        # Requires the Prometheus operator.
        serviceMonitor: {enabled: false, interval: 30s}

    # Enforces policies for HTTP and gRPC.
    envoy:
      replicas: 1
      image:
        repository: registry.example.com/cilium/envoy
        tag: "v@version"
        pullPolicy: IfNotPresent
      # Without limits, the pods may use all resources of their node.
      resources: {}
        # limits:
        #   memory: 512Mi
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - operator: Exists
      podLabels: {}
      prometheus:
        enabled: false
        port: 9964
        # Requires the Prometheus operator.
        serviceMonitor: {enabled: false, interval: 30s}

    # Shares services with other clusters.
    clustermesh:
      replicas: 0
      image:
        repository: registry.example.com/cilium/clustermesh
        tag: "v@version"
        pullPolicy: IfNotPresent
      # Without limits, the pods may use all resources of their node.
      resources: {}
        # limits:
        #   memory: 512Mi
      nodeSelector:
        kubernetes.io/os: linux
      tolerations:
      - operator: Exists
      podLabels: {}
      prometheus:
        enabled: false
        port: 9962
        # Requires the Prometheus operator.
        serviceMonitor: {enabled: false, interval: 30s}
