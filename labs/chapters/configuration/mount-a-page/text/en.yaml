terms:
  - { term: volume, chinese: 数据卷 }
  - { term: ConfigMap, chinese: 配置映射 }
steps:
  served, updated: |-
    nginx serves `/usr/share/nginx/html`, but your team edits its `index.html` in the ConfigMap `homepage`. Change `site.yaml` so that visitors get that page, including later edits, and press **Apply**.

    `kubectl exec deployment/site -- curl -s localhost`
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
  served/stuck:
    expected: the page Grand opening on Monday
    observed: a Pod that is not running
    happened: A Pod of `site` is not running, so your change has not taken effect.
    next: Find that Pod with `kubectl get pods`, and read its events at the end of `kubectl describe pod NAME`.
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
