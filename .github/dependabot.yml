version: 2
updates:
  - package-ecosystem: cargo
    directories: [/, /tools/fuzz]
    schedule:
      interval: monthly
    groups:
      cargo:
        update-types: [minor, patch]

  - package-ecosystem: npm
    directories: [/bindings-node, /tools/lint]
    schedule:
      interval: monthly
    groups:
      npm:
        update-types: [minor, patch]

  - package-ecosystem: pip
    directories: [/tools/lint, /tools/manual]
    schedule:
      interval: monthly
    groups:
      pip:
        update-types: [minor, patch]

  - package-ecosystem: github-actions
    directories: [/]
    schedule:
      interval: monthly
    groups:
      github-actions:
        update-types: [minor, patch]
