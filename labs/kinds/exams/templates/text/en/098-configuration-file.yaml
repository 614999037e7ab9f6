title: Add one file from a ConfigMap
task: |
  Work in the namespace `<<namespace>>`.

  1. Create the ConfigMap `<<app>>-<<version>>`, whose key `<<page>>.html` has the contents of `/opt/<<app>>/draft.html`.
  2. Protect its data from later changes.
  3. In the Deployment `<<app>>`, mount that key as `/usr/share/nginx/html/<<page>>.html`. The image's other files in that directory must remain visible.
checks:
  created: The ConfigMap has the page under its key
  immutable: It is immutable
  mounted: nginx serves the new page beside its own
phrases:
  config-map: the Deployment does not refer to the ConfigMap
explanation: |
  `--from-file=KEY=PATH` chooses the key. A volume hides the directory at which it is mounted, so mount the single file with `subPath`. Such a mount gets no updates, which does not matter for an immutable ConfigMap.
