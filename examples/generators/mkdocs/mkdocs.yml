site_name: Notes
site_url: https://your.blog/ # instant navigation needs it
use_directory_urls: false
extra_javascript:
  - { path: "https://your.host/raft/embed/markdown.js", type: module }
theme:
  name: material
  font: false
  features: [navigation.instant, content.code.copy]
markdown_extensions: [pymdownx.highlight, pymdownx.superfences]
