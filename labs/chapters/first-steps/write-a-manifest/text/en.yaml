terms:
  - { term: manifest, chinese: 清单 }
  - { term: namespace (Kubernetes), chinese: 命名空间 }
steps:
  running: The checkout team needs the database Redis. Make `pod.yaml` describe a Pod named `cache` in the namespace `shop`, with one container of `redis:7.4`, and press **Apply**.
  variable: Now give the container an environment variable `TEAM` with the value `checkout`, and press **Apply** again.
checks:
  running:
    title: cache runs Redis in the namespace shop
    proves: "`metadata` identifies the Pod, and `spec` says what it runs."
  variable:
    title: The container sees TEAM=checkout
    proves: Entries under `env` become the container's environment variables.
messages:
  running/place:
    expected: a Pod named cache in the namespace shop
    happened: The namespace `shop` has no Pod named `cache`.
    next: Run `kubectl get pods -A`. Under which name, and in which namespace, is your Pod listed?
  running/image:
    expected: the image redis:7.4
    happened: "`cache` uses {found} instead of `redis:7.4`."
    next: Check `image` in your file, including the tag after the colon.
  running/server:
    expected: Redis responds inside the Pod
    happened: "`cache` has the right image, but Redis did not respond."
    next: Read the container's state and any command in `kubectl describe pod cache -n shop`.
  running/pull:
    expected: Redis responds inside the Pod
    observed: its image is not on the node
    happened: The node could not get the image `{found}`.
    next: Read the events at the end of `kubectl describe pod cache -n shop`, and use exactly the task's version.
  variable:
    expected: "`printenv TEAM` prints checkout in the Pod cache"
    happened: Inside the container, `TEAM` is not set to `checkout`.
    next: Beside `image`, `env` lists items with a `name` and a `value`. Both are case-sensitive.
  running/one:
    expected: 1 container in the Pod
    happened: "`cache` has more than one container."
    next: Remove the other containers, including any under `initContainers`.
hints:
  - The Pod's name and namespace belong under `metadata`. The image and the variable belong to the container under `spec`.
  - "`env` lines up with `image`. Each variable below it starts with a dash, and has a `name` and a `value`."
  - "Under `metadata`, write `name: cache` and `namespace: shop`. Set `image: redis:7.4`, and add `env:` with the item `- name: TEAM` and its `value: checkout`."
