# yaml-language-server: $schema=../lifecycle-core/schemas/gateway-document.json
#
# A Private Cloud Gateway: a small cluster in your data center through which Palette reaches MAAS.
# Install or update it with `palette-maas apply gateway.yaml`. Optional fields that are not set here are commented out.
#
# Never write a secret in this file. Name its source instead: {env: NAME}, {file: PATH} or prompt.
#
# `apply` cannot use the fields marked "Vendor installer only", and refuses those that would change the gateway. To use
# them, install the gateway with Palette's own installer, as docs/reference/gateway-rules.md describes.

# Version of the document format. The only version is 1.
schema_version: 1

# Use lowercase letters, digits and dashes. Cluster documents refer to this name in cloud_account.gateway.
name: edge-gateway
# Free text that says what the gateway is for.
description: The way into the lab

# The Palette project in which to look for a shared cloud account. The gateway itself belongs to the tenant.
# project: Default

# Make `delete` refuse, until an `apply` has removed this field.
# deletion_protection: true

# What manages the gateway. Keep the default, palette: the other value, engine, supports only planning.
# managed_by: palette

# How the installation logs in to Palette. Set either api_key, or user and password.
palette:
  # URL of the Palette console.
  url: https://palette.example.com
  # Source of the Palette API key.
  api_key: {env: PALETTE_API_KEY}
  # PEM file of the private CA that signed Palette's certificate.
  # `apply` reads this file only if api_key names a file, or a variable other than PALETTE_API_KEY.
  # ca_certificate: palette-ca.pem
  # Vendor installer only: email address of a Palette user, and the source of that user's password.
  # user: operator@example.com
  # password: {env: PALETTE_PASSWORD}
  # Vendor installer only: the organization to log in to, if the user belongs to several.
  # organization: example
  # Vendor installer only: skip verification of Palette's TLS certificate.
  # insecure: false

# How the gateway reaches MAAS. `apply` creates a Palette cloud account with these values.
maas:
  # The MAAS URL that the gateway's nodes use. It must end in /MAAS.
  url: http://maas.example:5240/MAAS
  # Source of the MAAS API key.
  api_key: {env: MAAS_API_KEY}
  # Let every Palette project use the cloud account. Default: false.
  share_with_projects: true
  # Subnets to prefer, in this order, for the IP addresses behind the API server's DNS name.
  # preferred_subnets: [10.10.0.0/24]

# DNS domain of the machines in MAAS. You cannot change the domain later.
domain: lab.test

# Use 1 node for a trial and 3 nodes for production. A gateway can grow from 1 to 3 nodes, but cannot shrink.
size: 3
# A machine must meet all of these constraints.
machines:
  # MAAS resource pool to allocate machines from. An empty string allows every resource pool.
  resource_pool: default
  # MAAS zones to spread the nodes across. Omit the field to allow any zone.
  availability_zones: [default, zone-a, zone-b]
  # Minimum number of CPU cores. A gateway requires at least 4.
  min_cpu: 4
  # Minimum memory in MiB. A gateway requires at least 8192.
  min_memory_mib: 8192
  # Minimum boot disk size in GB. A gateway requires 60 GiB, which is 65 GB.
  min_disk_gb: 65
  # CPU architecture: amd64 (the default) or arm64. Palette does not allocate by architecture, so use a resource pool.
  # arch: amd64
  # MAAS tags that a machine must have. Add tags only after the gateway is installed; adding them replaces its nodes.
  # tags: [ssd]
  # Prefix of the MAAS tags to spread nodes across. `apply` refuses it: Palette spreads nodes only across zones.
  # spread_by: rack-

# If no spare machine is free, an upgrade can wait for one (wait, the default), remove the old node first
# (fallback_contract), or be rejected (refuse). This field affects only the plan and its checks: once an upgrade has
# started, Palette always waits.
# on_no_spare: wait

# Kubernetes version of the nodes. Palette chooses the version, so this field is used only to check version rules.
# kubernetes_version: "1.32.8"

# Public SSH keys that can log in to the nodes. Changing the keys replaces the nodes.
# ssh_keys: ["ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIAbcdefghijklmnopqrstuvwxyz0123456789ABCDEF operator@lab.test"]

# NTP servers to use instead of the image's defaults. Changing the servers replaces the nodes.
# ntp_servers: [ntp.ubuntu.com]

# These ranges must not overlap each other or any other network that you use.
network:
  # MAAS subnet for the nodes. During a rolling update, the gateway needs an IP address for one extra node.
  machine_subnet: 10.10.0.0/24
  # IP range for pods.
  pod_cidr: 10.245.0.0/16
  # IP range for services, with a prefix length from 12 to 28.
  service_cidr: 10.96.0.0/12
  # The next three fields are used only by the address check.
  # IP address for the API server, in the machine subnet.
  # vip: 10.10.0.200
  # Prefix length of each node's pod range. Default: 24 for IPv4, 64 for IPv6.
  # node_mask: 24
  # Set to true if clusters share a routed pod network, so their pod ranges must differ.
  # routable_pods: false

# HTTP proxy for the gateway and for every cluster that uses the gateway.
proxy:
  # Proxy URLs for HTTP and HTTPS requests. Both are required, and neither may contain credentials.
  http_proxy: http://proxy.example.com:3128
  https_proxy: http://proxy.example.com:3128
  # Hosts, domains and IP ranges that bypass the proxy. Include MAAS, the DNS domain and the three ranges above.
  no_proxy: [maas.example, lab.test, 10.10.0.0/24, 10.245.0.0/16, 10.96.0.0/12]
  # The proxy user, and the source of that user's password.
  # user: gateway
  # password: {env: PROXY_PASSWORD}
  # Vendor installer only: PEM file of the CA that signed the proxy's certificate.
  # ca_certificate: proxy-ca.pem

# OS patching for the gateway's nodes.
machine_management:
  # Install patches when a node first boots.
  patch_on_boot: true
  # Reboot a node if a patch requires it.
  reboot_if_required: true
  # Cron schedule for installing security patches. By default, there is no schedule.
  # schedule: "0 3 * * 0"

# Vendor installer only: run all of Palette's own pods on control-plane nodes.
# node_affinity: false

# Vendor installer only: source of the token that attaches the nodes to Ubuntu Pro.
# ubuntu_pro_token: {env: UBUNTU_PRO_TOKEN}

# Vendor installer only: a private registry for the gateway's container images. Default: Palette's registry.
# image_registry:
#   # Name and URL of the registry. Both are required.
#   name: internal
#   url: https://registry.example.com
#   # Path of the images within the registry.
#   base_path: spectro-images
#   # The registry user, and the source of that user's password.
#   user: gateway
#   password: {file: /run/secrets/registry}
#   # PEM file of the CA that signed the registry's certificate.
#   ca_certificate: registry-ca.pem
#   # Skip verification of the registry's TLS certificate.
#   insecure: false
#   # File that lists mirrors of other registries.
#   mirrors: mirrors.toml
