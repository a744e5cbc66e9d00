# Settings for the operating system of every node.
# A change here takes effect only on new nodes, so Palette replaces the existing ones.
kubeadmconfig:
  # These run as root, before the node joins its cluster.
  preKubeadmCommands:
    - echo "node is about to join"
    - sysctl --system
  # These run after the node has joined.
  postKubeadmCommands: []
  files:
    - targetPath: /etc/sysctl.d/80-node.conf
      targetOwner: "root:root"
      targetPermissions: "0644"
      content: |
        # Log collectors watch many files.
        fs.inotify.max_user_instances = 1024
        fs.inotify.max_user_watches = 524288
        kernel.apparmor_restrict_unprivileged_userns = 0 @since 24.04
    - targetPath: /etc/motd
      targetOwner: "root:root"
      targetPermissions: "0644"
      content: >
        This Ubuntu @version machine is a node of {{ .spectro.system.cluster.name }}.
        Changes that you make by hand are lost when it is replaced.

# To deploy a custom image from MAAS, remove the comment marks:
# pack:
#   osImageOverride: my-image
