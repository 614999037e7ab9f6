right:
  - says: Lowers the request of b to 200m
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: a
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: a
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 600m }
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: b
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 200m }
  - says: Requests 0.45 and 0.15 cores and adds memory requests
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: a
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: a
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: "0.45", memory: 32Mi }
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: b
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: "0.15", memory: 32Mi }
wrong:
  - says: Enforces the split with limits, although either Pod must be able to use the whole core
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: a
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: a
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 600m }
                limits: { cpu: 750m }
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: b
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 200m }
                limits: { cpu: 250m }
  - says: Requests 700m and 300m, which gives 70% and 30% instead of 75% and 25%
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: a
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: a
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 700m }
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: b
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 300m }
  - says: Requests 900m and 300m, which do not fit on the node, although both Pods must run
    files:
      pods.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: a
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: a
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 900m }
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: b
        spec:
          terminationGracePeriodSeconds: 0
          containers:
            - name: b
              image: vish/stress
              args: [-cpus, "1"]
              resources:
                requests: { cpu: 300m }
