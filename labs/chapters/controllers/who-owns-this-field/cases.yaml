right:
  same-image:
    says: "names the image that is there: both own it"
    edits:
      web.yaml: |
        +          image: workbook.example/web-app:2.0
  own-environment:
    says: names something else of the container, which is the team's own
    edits:
      web.yaml: |
        +          env: [{ name: GREETING, value: hello }]
  with-namespace:
    says: names the namespace and says how many old ReplicaSets to keep
    edits:
      web.yaml: |
        +  namespace: default
         spec:
        +  revisionHistoryLimit: 10

wrong:
  no-containers:
    says: leaves out the containers, and not only the image
    files:
      web.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: web
        spec:
          template:
            metadata:
              labels: { tier: front }
    fails: labelled
    message: command-failed
  replicas-kube-controller-manager:
    says: replicas belongs to kube-controller-manager
    answers: { owners/replicas/owner: kube-controller-manager }
    fails: owners
    message: owners/controller-wishes
  replicas-team:
    says: replicas belongs to team
    answers: { owners/replicas/owner: team }
    fails: owners
    message: owners/first-writer
  image-team:
    says: image belongs to team
    answers: { owners/image/owner: team }
    fails: owners
    message: owners/first-writer
  ready-replicas-team:
    says: ready-replicas belongs to team
    answers: { owners/ready-replicas/owner: team }
    fails: owners
    message: owners/user-reports
  overwrites:
    says: apply overwrites
    answers: { next-apply: 0 }
    fails: next-apply
    message: next-apply/overwrites
  one: { says: only the image conflicts, answers: { next-apply: 1 }, fails: next-apply }
  replicas-stay:
    says: "leaves replicas: 1 in"
    edits:
      web.yaml: |
        @@
         spec:
        +  replicas: 1
    fails: applies-twice
  same-replicas:
    says: writes the number of today
    edits:
      web.yaml: |
        @@
         spec:
        +  replicas: 2
    fails: applies-twice
    message: applies-twice/second
  old-image:
    says: leaves the old image in
    edits:
      web.yaml: |
        +          image: workbook.example/web-app:1.0
    fails: applies-twice
  no-label:
    says: forgets the label
    edits:
      web.yaml: |
        -      labels: { app: web, tier: front }
        +      labels: { app: web }
    fails: labelled
  label-elsewhere:
    says: puts the label on the Deployment
    edits:
      web.yaml: |
        @@
           name: web
        +  labels: { tier: front }
        @@
        -      labels: { app: web, tier: front }
        +      labels: { app: web }
    fails: labelled

harmless:
  comment:
    says: a comment
    edits:
      web.yaml: |
        +# mine
         apiVersion: apps/v1
  own-label:
    says: one more label on the Deployment
    edits:
      web.yaml: |
        @@
           name: web
        +  labels: { by: team }
  quoted:
    says: the label in quotes
    edits:
      web.yaml: |
        -      labels: { app: web, tier: front }
        +      labels: { app: web, tier: "front" }

blind:
  right:
    - says: Adds the label and omits the replicas and the image
    - says: Omits the replicas, shares the image at version 2.0 and also labels the Deployment
      edits:
        web.yaml: |
          @@
             name: web
          +  labels: { tier: front }
          @@
          +          image: workbook.example/web-app:2.0
    - says: Adds the label and leaves out the replicas and the image
    - says: Shares the image with release-bot by stating its value, and labels the Deployment too
      edits:
        web.yaml: |
          @@
             name: web
          +  namespace: default
          +  labels: { tier: front }
          @@
          +          image: workbook.example/web-app:2.0
  wrong:
    - says: Copies the current replica count, so the apply conflicts after the autoscaler scales again
      edits:
        web.yaml: |
          @@
           spec:
          +  replicas: 2
    - says: Puts the label on the Deployment, so the Pods do not get it
      edits:
        web.yaml: |
          @@
             name: web
          +  labels: { tier: front }
          @@
          -      labels: { app: web, tier: front }
          +      labels: { app: web }
    - says: Renames the container, which adds one with version 1.0 beside the image of release-bot
      edits:
        web.yaml: |
          -        - name: web
          +        - name: front
          +          image: workbook.example/web-app:1.0
    - says: Pauses the Deployment, so that the Pods never get the label
      edits:
        web.yaml: |
          @@
           spec:
          +  paused: true
    - says: States the present replica count, so that the second apply conflicts with the autoscaler
      edits:
        web.yaml: |
          @@
           spec:
          +  replicas: 2
    - says: Labels only the Deployment, although the Pods must get the label
      edits:
        web.yaml: |
          @@
             name: web
          +  labels: { tier: front }
          @@
          -      labels: { app: web, tier: front }
          +      labels: { app: web }

redundant:
  scale-kept: an apply that would take the replicas back is refused, which applies-twice says; a guard for what gets around it
  image-kept: an apply that would take the image back is refused, which applies-twice says; a guard for what gets around it
evidence:
  owners: { recording: test/parity/data/keys/labs.txt }
  next-apply: { recording: test/parity/data/keys/labs.txt }
