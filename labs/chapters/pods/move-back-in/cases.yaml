right:
  both-in-the-annex:
    edits:
      bakery.yaml: |
        -metadata: { name: bakery }
        +metadata: { name: annex }

wrong:
  same-hostname:
    edits:
      bakery.yaml: |2
               env: [{ name: SHELF, value: /dev/shm }]
        +---
        +apiVersion: v1
        +kind: Pod
        +metadata: { name: annex }
        +spec:
        +  hostname: bakery
        +  containers:
             - name: baker
    fails: bread
  node-memory:
    edits:
      bakery.yaml: |2
         spec:
        +  hostIPC: true
           containers:
        @@
               env: [{ name: SHELF, value: /dev/shm }]
        +---
        +apiVersion: v1
        +kind: Pod
        +metadata: { name: annex }
        +spec:
        +  hostIPC: true
        +  containers:
             - name: baker
    fails: bread
    message: bread/node
  deletes-the-baker:
    edits:
      bakery.yaml: |
        -    - name: baker
        -      image: workbook.example/baker:1.0
        -      env: [{ name: OVEN, value: /dev/shm }]
    fails: bread
    message: bread/gone
  two-lists:
    edits:
      bakery.yaml: |
        +  containers:
             - name: baker
    fails: bread
    message: bread/gone
