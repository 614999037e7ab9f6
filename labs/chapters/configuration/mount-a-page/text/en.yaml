terms:
  - { term: volume, chinese: 数据卷 }
  - { term: ConfigMap, chinese: 配置映射 }
steps:
  served: |-
    nginx serves `/usr/share/nginx/html`, but your `index.html` is in the ConfigMap `homepage`. Edit `site.yaml` so that the same image serves your page, and press **Apply**.

    `kubectl exec deployment/site -- curl -s localhost`
  updated: The page will change again. Make edits to the ConfigMap `homepage` appear within two minutes, without a restart.
checks:
  served:
    title: nginx serves the page
    proves: Each key of a mounted ConfigMap becomes a file.
  updated:
    title: The page follows the ConfigMap
    proves: The node refreshes mounted files while the container keeps running.
  image:
    title: The image is unchanged
    proves: A standard image can serve your content without being rebuilt.
messages:
  served:
    expected: the page Grand opening on Monday
    happened: "`site` did not serve “Grand opening on Monday”."
    next: Read `Mounts` and `Volumes` in `kubectl describe pods`. Where does its `index.html` come from?
  updated:
    expected: the new page, two minutes after the check edited the ConfigMap
    happened: Edits to `homepage` do not reach the page.
    next: Check how the file gets there. A copy, or a mount with `subPath`, is never refreshed.
  image:
    expected: the image nginx:1.27
    happened: "`site` no longer uses `nginx:1.27`."
    next: Restore the image. A volume is all that you need.
phrases:
  no-volume: no volume refers to homepage
hints:
  - "You need two additions: `volumes` in the Pod template's `spec`, and `volumeMounts` in the container."
  - "`volumes` lines up with `containers`, and `volumeMounts` lines up with `image`. Use the same volume name in both."
  - "Declare a volume `page` with `configMap:` and `name: homepage` below it. Mount `page` with `mountPath: /usr/share/nginx/html`."
