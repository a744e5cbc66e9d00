# Settings of Zensical, the site generator. site_pages.py appends the navigation, which it reads from docs/index.md.
site_name: palette-maas
site_description: Kubernetes on bare metal with Canonical MAAS, Spectro Cloud Palette and Cluster API
use_directory_urls: false
extra_css: [site.css]
theme:
  # Use system fonts, so that the site loads nothing from other hosts.
  font: false
  features: [content.code.copy, content.tabs.link, navigation.footer, navigation.sections, navigation.top, search.highlight]
  palette:
    - media: "(prefers-color-scheme: light)"
      scheme: default
      toggle: {icon: lucide/sun, name: Switch to dark mode}
    - media: "(prefers-color-scheme: dark)"
      scheme: slate
      toggle: {icon: lucide/moon, name: Switch to light mode}
markdown_extensions:
  - attr_list
  - md_in_html
  - sane_lists
  - tables
  - toc: {permalink: true, toc_depth: 3}
  - pymdownx.highlight
  - pymdownx.superfences
  - pymdownx.tabbed: {alternate_style: true}
