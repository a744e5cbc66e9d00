# Values of the Kubernetes layer. Most of them become the kubeadm configuration.
pack:
  k8sHardening: true
  # Neither range may overlap the machines' subnet, and neither can change later.
  podCIDR: "10.244.0.0/16"
  serviceClusterIpRange: "10.96.0.0/12"
  # serviceDomain: cluster.local

kubeadmconfig:
  # A change to the next three sections replaces only the control plane.
  apiServer:
    extraArgs:
      profiling: "false"
      secure-port: "6443"   # The API endpoint in MAAS DNS expects this port.
      authorization-mode: Node,RBAC
      enable-admission-plugins: "NodeRestriction,PodSecurity"
      tls-min-version: VersionTLS12 @before 1.33
      tls-min-version: VersionTLS13 @since 1.33

      # Audit logging. The policy is in `files` below.
      audit-policy-file: /etc/kubernetes/audit.yaml
      audit-log-path: /var/log/kubernetes/audit.log
      audit-log-maxage: "30"   # Days.
      audit-log-maxbackup: "8"
      audit-log-maxsize: "200"   # Megabytes.

      # To sign in with your identity provider, set these:
      # oidc-issuer-url: https://login.example.com
      # oidc-client-id: kubernetes
    extraVolumes:
      - name: audit-logs
        hostPath: /var/log/kubernetes
        mountPath: /var/log/kubernetes
        pathType: DirectoryOrCreate
  controllerManager:
    extraArgs:
      cluster-name: {{ .spectro.system.cluster.name }}
      terminated-pod-gc-threshold: "100"
  scheduler:
    extraArgs: {}

  kubeletExtraArgs:
    read-only-port: "0"
    protect-kernel-defaults: "true"
    max-pods: "110"
    image-gc-high-threshold: "80" @since 1.34
  files:
    - targetPath: /etc/kubernetes/audit.yaml
      targetPermissions: "0600"
      content: |
        apiVersion: audit.k8s.io/v1
        kind: Policy
        rules:
          # Health checks would fill the log.
          - level: None
            nonResourceURLs: ["/healthz*", "/readyz*"]
          - level: Metadata
  preKubeadmCommands:
    - 'echo "joining {{ .spectro.system.cluster.name }}"'
