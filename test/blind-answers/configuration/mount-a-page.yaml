right:
  - says: Mounts the ConfigMap on the document root
    files:
      site.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: site
          template:
            metadata:
              labels:
                app: site
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts:
                    - name: page
                      mountPath: /usr/share/nginx/html
              volumes:
                - name: page
                  configMap:
                    name: homepage
  - says: Mounts a read-only projected volume with one item
    files:
      site.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: site
          template:
            metadata:
              labels:
                app: site
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts:
                    - name: page
                      mountPath: /usr/share/nginx/html/
                      readOnly: true
              volumes:
                - name: page
                  projected:
                    sources:
                      - configMap:
                          name: homepage
                          items: [{ key: index.html, path: index.html }]
wrong:
  - says: Mounts the file with subPath, although later edits must appear without a restart
    files:
      site.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: site
          template:
            metadata:
              labels:
                app: site
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts:
                    - name: page
                      mountPath: /usr/share/nginx/html/index.html
                      subPath: index.html
              volumes:
                - name: page
                  configMap:
                    name: homepage
  - says: Serves a copy of the ConfigMap, although later edits to homepage must appear
    files:
      site.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: site
          template:
            metadata:
              labels:
                app: site
            spec:
              containers:
                - name: app
                  image: nginx:1.27
                  volumeMounts:
                    - name: page
                      mountPath: /usr/share/nginx/html
              volumes:
                - name: page
                  configMap:
                    name: homepage-copy
        ---
        apiVersion: v1
        kind: ConfigMap
        metadata:
          name: homepage-copy
        data:
          index.html: Grand opening on Monday
  - says: Changes the image to nginx:latest, although the image must not change
    files:
      site.yaml: |
        apiVersion: apps/v1
        kind: Deployment
        metadata:
          name: site
        spec:
          replicas: 1
          selector:
            matchLabels:
              app: site
          template:
            metadata:
              labels:
                app: site
            spec:
              containers:
                - name: app
                  image: nginx:latest
                  volumeMounts:
                    - name: page
                      mountPath: /usr/share/nginx/html
              volumes:
                - name: page
                  configMap:
                    name: homepage
