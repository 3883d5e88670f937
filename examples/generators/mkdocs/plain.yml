# MkDocs with its own theme. mkdocs.yml uses Material.
site_name: Notes
use_directory_urls: false
extra_javascript:
  - { path: "https://your.host/raft/embed/markdown.js", type: module }
theme:
  name: mkdocs
  highlightjs: false # it comes from another host
