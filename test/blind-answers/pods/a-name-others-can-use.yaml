right:
  - says: Adds a headless Service and sets hostname and subdomain
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-0
          labels: { app: web }
        spec:
          hostname: web-0
          subdomain: web
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: workbook.example/web-app:1.0
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          clusterIP: None
          selector: { app: web }
          ports:
            - port: 8080
  - says: Puts first a headless Service with its own selector and a named port that also publishes unready Pods
    files:
      web.yaml: |
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          clusterIP: None
          selector: { dns: stable }
          ports:
            - { name: http, port: 80, targetPort: 8080 }
          publishNotReadyAddresses: true
        ---
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-0
          labels: { app: web, dns: stable }
        spec:
          hostname: web-0
          subdomain: web
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: workbook.example/web-app:1.0
wrong:
  - says: Relies on the hosts file of the Pod without a Service, although other Pods must resolve the name
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-0
          labels: { app: web }
        spec:
          hostname: web-0
          subdomain: web
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: workbook.example/web-app:1.0
  - says: Sets the subdomain without a hostname, so the name of the Pod does not resolve
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-0
          labels: { app: web }
        spec:
          subdomain: web
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: workbook.example/web-app:1.0
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          clusterIP: None
          selector: { app: web }
          ports:
            - port: 8080
  - says: Renames the Pod and keeps only the hostname, although the Pod must keep its name
    files:
      web.yaml: |
        apiVersion: v1
        kind: Pod
        metadata:
          name: web-server
          labels: { app: web }
        spec:
          hostname: web-0
          subdomain: web
          terminationGracePeriodSeconds: 1
          containers:
            - name: web
              image: workbook.example/web-app:1.0
        ---
        apiVersion: v1
        kind: Service
        metadata:
          name: web
        spec:
          clusterIP: None
          selector: { app: web }
          ports:
            - port: 8080
