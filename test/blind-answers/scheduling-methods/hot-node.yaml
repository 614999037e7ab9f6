right:
  - says: Requests the two CPUs that each application uses
    files:
      apps.yaml: |
        # Each of these applications keeps two CPUs busy.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: render }
        spec:
          replicas: 1
          selector: { matchLabels: { app: render } }
          template:
            metadata: { labels: { app: render } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: "2" } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: encode }
        spec:
          replicas: 1
          selector: { matchLabels: { app: encode } }
          template:
            metadata: { labels: { app: encode } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: "2" } }
  - says: Keeps the applications apart with required anti-affinity
    files:
      apps.yaml: |
        # Each of these applications keeps two CPUs busy.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: render }
        spec:
          replicas: 1
          selector: { matchLabels: { app: render } }
          template:
            metadata: { labels: { app: render } }
            spec:
              terminationGracePeriodSeconds: 1
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels: { app: encode }
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: encode }
        spec:
          replicas: 1
          selector: { matchLabels: { app: encode } }
          template:
            metadata: { labels: { app: encode } }
            spec:
              terminationGracePeriodSeconds: 1
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels: { app: render }
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m } }
wrong:
  - says: Limits each application to 1400m, although each must use two full CPUs
    files:
      apps.yaml: |
        # Each of these applications keeps two CPUs busy.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: render }
        spec:
          replicas: 1
          selector: { matchLabels: { app: render } }
          template:
            metadata: { labels: { app: render } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m }, limits: { cpu: 1400m } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: encode }
        spec:
          replicas: 1
          selector: { matchLabels: { app: encode } }
          template:
            metadata: { labels: { app: encode } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m }, limits: { cpu: 1400m } }
  - says: Requests two CPUs but lets each application use only one
    files:
      apps.yaml: |
        # Each of these applications keeps two CPUs busy.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: render }
        spec:
          replicas: 1
          selector: { matchLabels: { app: render } }
          template:
            metadata: { labels: { app: render } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "1"]
                  resources: { requests: { cpu: "2" } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: encode }
        spec:
          replicas: 1
          selector: { matchLabels: { app: encode } }
          template:
            metadata: { labels: { app: encode } }
            spec:
              terminationGracePeriodSeconds: 1
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "1"]
                  resources: { requests: { cpu: "2" } }
  - says: Makes each application avoid only its own Pods, so both can saturate node-a again after a replacement
    files:
      apps.yaml: |
        # Each of these applications keeps two CPUs busy.
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: render }
        spec:
          replicas: 1
          selector: { matchLabels: { app: render } }
          template:
            metadata: { labels: { app: render } }
            spec:
              terminationGracePeriodSeconds: 1
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels: { app: render }
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m } }
        ---
        apiVersion: apps/v1
        kind: Deployment
        metadata: { name: encode }
        spec:
          replicas: 1
          selector: { matchLabels: { app: encode } }
          template:
            metadata: { labels: { app: encode } }
            spec:
              terminationGracePeriodSeconds: 1
              affinity:
                podAntiAffinity:
                  requiredDuringSchedulingIgnoredDuringExecution:
                    - topologyKey: kubernetes.io/hostname
                      labelSelector:
                        matchLabels: { app: encode }
              containers:
                - name: app
                  image: vish/stress
                  args: [-cpus, "2"]
                  resources: { requests: { cpu: 400m } }
