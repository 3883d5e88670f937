defaults:
  - scope: { path: "" }
    values: { layout: default }
