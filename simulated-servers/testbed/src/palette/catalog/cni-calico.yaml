pack:
  namespace: kube-system
  # Mirror these images for a site without internet access.
  content:
    images:
      - image: registry.example.com/calico/node:v@version
      - image: registry.example.com/calico/cni:v@version

manifests:
  calico:
    # VXLAN works on any switch. IP-in-IP needs BGP between the nodes.
    encapsulationType: CALICO_IPV4POOL_VXLAN
    encapsulationMode: Always   # Always, CrossSubnet or Never.
    vethMtu: 0   # 0 detects the MTU.
    logLevel: info
    flowLogs: false @since 3.30

    # Extra environment variables for the agent on each node.
    env: {}
      # IP_AUTODETECTION_METHOD: interface=bond0
