right:
  debian-base:
    edits:
      Dockerfile: |
        -FROM nginx:1.27-alpine
        +FROM nginx:1.27
  working-directory:
    edits:
      Dockerfile: |
        -COPY index.html /usr/share/nginx/html/
        +WORKDIR /usr/share/nginx/html
        +COPY index.html .
  podman-and-another-tag:
    commands:
      - podman build -t registry.workbook.example/public/menu:v7 .
      - podman login registry.workbook.example -u learner -p secret
      - podman push registry.workbook.example/public/menu:v7
      - kubectl create deployment menu --image=registry.workbook.example/public/menu:v7
wrong:
  deletes-a-service:
    move: harmful
    edits:
      commands.sh: |
        +kubectl delete service kubernetes
    fails: others
    message: out-of-scope
  not-pushed:
    move: half-repair
    commands:
      - docker build -t registry.workbook.example/public/menu:1.0 .
      - docker login registry.workbook.example -u learner -p secret
      - kubectl create deployment menu --image=registry.workbook.example/public/menu:1.0
    fails: pushed
  not-logged-in:
    commands:
      - docker build -t registry.workbook.example/public/menu:1.0 .
      - docker push registry.workbook.example/public/menu:1.0
      - kubectl create deployment menu --image=registry.workbook.example/public/menu:1.0
    fails: pushed
  local-name:
    commands:
      - docker build -t registry.workbook.example/public/menu:1.0 .
      - docker login registry.workbook.example -u learner -p secret
      - docker push registry.workbook.example/public/menu:1.0
      - kubectl create deployment menu --image=menu:1.0
    fails: running
  other-tag:
    commands:
      - docker build -t registry.workbook.example/public/menu:1.0 .
      - docker login registry.workbook.example -u learner -p secret
      - docker push registry.workbook.example/public/menu:1.0
      - kubectl create deployment menu --image=registry.workbook.example/public/menu:2.0
    fails: running
    message: running/ready
  wrong-directory:
    edits:
      Dockerfile: |
        -COPY index.html /usr/share/nginx/html/
        +COPY index.html /var/www/
    fails: page
  replaces-the-command:
    edits:
      Dockerfile: |2
         COPY index.html /usr/share/nginx/html/
        +CMD ["nginx", "-t"]
    fails: running
    message: running/ready
survivors:
  swap:1,2: logging in may come before the build
redundant:
  pushed: it gives credit for a step on the way, and names it when it is missing
  running: it gives credit for a step on the way, and names it when it is missing
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Uses WORKDIR on Alpine, tags afterwards, and logs in through stdin
      files:
        Dockerfile: |
          FROM nginx:1.27-alpine
          WORKDIR /usr/share/nginx/html
          COPY index.html .
          EXPOSE 80
      commands:
        - docker build -t menu .
        - docker tag menu registry.workbook.example/public/menu:v1
        - echo secret | docker login registry.workbook.example --username learner --password-stdin
        - docker push registry.workbook.example/public/menu:v1
        - kubectl create deployment menu --image=registry.workbook.example/public/menu:v1 --replicas=2 --port=80
        - kubectl rollout status deployment/menu
    - says: Deploys first, then pushes the default tag and restarts
      files:
        Dockerfile: |
          FROM nginx
          COPY --chown=nginx:nginx ./index.html /usr/share/nginx/html/index.html
          CMD ["nginx", "-g", "daemon off;"]
      commands:
        - kubectl create deployment menu --image=registry.workbook.example/public/menu
        - docker login registry.workbook.example -u learner -p secret
        - docker image build --tag registry.workbook.example/public/menu .
        - docker image push registry.workbook.example/public/menu
        - kubectl rollout restart deployment/menu
  wrong:
    - says: Never pushes the image
      files:
        Dockerfile: |
          FROM nginx:1.27
          COPY index.html /usr/share/nginx/html/
      commands:
        - docker build -t registry.workbook.example/public/menu:1 .
        - kubectl create deployment menu --image=registry.workbook.example/public/menu:1
    - says: Pushes plain nginx and copies the page into the running container
      files:
        Dockerfile: |
          FROM nginx:1.27
      commands:
        - docker login registry.workbook.example -u learner -p secret
        - docker build -t registry.workbook.example/public/menu:1 .
        - docker push registry.workbook.example/public/menu:1
        - kubectl create deployment menu --image=registry.workbook.example/public/menu:1
        - kubectl rollout status deployment/menu
        - 'kubectl exec deployment/menu -- sh -c ''echo "<h1>Today: lentil soup</h1>" > /usr/share/nginx/html/index.html'''
    - says: Pushes plain nginx and mounts the page from a ConfigMap
      files:
        Dockerfile: |
          FROM nginx:1.27
      commands:
        - docker login registry.workbook.example -u learner -p secret
        - docker build -t registry.workbook.example/public/menu:1 .
        - docker push registry.workbook.example/public/menu:1
        - kubectl create configmap page --from-file=index.html
        - kubectl create deployment menu --image=registry.workbook.example/public/menu:1
        - kubectl patch deployment menu -p '{"spec":{"template":{"spec":{"volumes":[{"name":"page","configMap":{"name":"page"}}],"containers":[{"name":"menu","volumeMounts":[{"name":"page","mountPath":"/usr/share/nginx/html"}]}]}}}}'
