terms:
  - { term: Deployment, chinese: 部署 }
  - { term: replica, chinese: 副本 }
  - { term: label, chinese: 标签 }
  - { term: selector, chinese: 选择器 }
steps:
  replicas: Your team's API is moving to Kubernetes. Turn `api.yaml` into a Deployment named `api` with four replicas of `gcr.io/google-samples/hello-app:1.0`, and press **Apply**.
  labels: |-
    Other objects will find these Pods by their labels. Give every Pod both `app=api` and `tier=backend`.

    `kubectl get pods --show-labels`
checks:
  replicas:
    title: api runs four replicas of hello-app
    proves: One template and a number describe all four Pods.
  labels:
    title: Its Pods have both labels
    proves: Pods get their labels from the template, not from the Deployment's own metadata.
messages:
  replicas/count:
    expected: a Deployment named api with 4 replicas
    happened: No Deployment named `api` asks for four replicas.
    next: Read the NAME and READY columns of `kubectl get deployments`.
  replicas/image:
    expected: the image gcr.io/google-samples/hello-app:1.0
    happened: "`api` has four replicas, but of {found}."
    next: Read the IMAGES column of `kubectl get deployments -o wide`.
  replicas/server:
    expected: hello-app responds in the Pods of api
    happened: The Pods of `api` started, but the application did not respond.
    next: Check `kubectl get pods`, then `describe` a Pod to see its state and what its container runs.
  replicas/ready:
    expected: four ready Pods
    happened: Not all four Pods of `api` became ready.
    next: Run `kubectl get pods`, then `describe` or `logs` for a Pod that is not running.
  labels/app:
    expected: the label app=api in the Pod template of api
    happened: No Pod of `api` gets the label `app=api`.
    next: Compare the labels under `template` in your file with the task.
  labels/tier:
    expected: the label tier=backend in the Pod template
    happened: The Pods have `app=api`, but not `tier=backend`.
    next: Compare the labels under `template` in your file with the task.
  labels/value:
    expected: the labels app=api and tier=backend in the Pod template
    happened: The template gives the Pods the label `{found}`.
    next: Compare its value with the task, and change it in the selector too if it is there.
hints:
  - The file has two `metadata` sections. The first describes the Deployment, and the one under `template` describes its Pods.
  - Every label in `selector.matchLabels` must also be in the template. The template may have more labels than the selector.
  - "Replace `example` with `api` in all three places, set `replicas: 4` and the image, and add `tier: backend` to the template's labels."
