right:
  deletes-the-pod:
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl delete pods --all -n billing
  from-the-docker-configuration:
    commands:
      - docker login registry.corp.example -u cluster -p pull-4417
      - kubectl create secret generic corp -n billing --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=$HOME/.docker/config.json
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl rollout restart deployment/invoices -n billing
  server-as-url:
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-server=https://registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl rollout restart deployment/invoices -n billing
wrong:
  old-pod:
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
    fails: running
  other-namespace:
    commands:
      - kubectl create secret docker-registry corp --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl rollout restart deployment/invoices -n billing
    fails: running
  no-server:
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl rollout restart deployment/invoices -n billing
    fails: running
  only-logs-in:
    commands:
      - docker login registry.corp.example -u cluster -p pull-4417
      - kubectl rollout restart deployment/invoices -n billing
    fails: running
  only-the-deployment:
    move: half-repair
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch deployment invoices -n billing -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"corp"}]}}}}'
    fails: future
  public-image:
    move: harmful
    commands:
      - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
      - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
      - kubectl set image deployment/invoices -n billing invoices=nginx:1.27
    fails: image
redundant:
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Makes the Secret from Docker's configuration, and deletes the Pod
      commands:
        - docker login registry.corp.example -u cluster -p pull-4417
        - kubectl create secret generic corp -n billing --type=kubernetes.io/dockerconfigjson --from-file=.dockerconfigjson=$HOME/.docker/config.json
        - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
        - kubectl delete pods -n billing -l app=invoices
    - says: Names the registry by URL, patches both objects, and leaves the test Pod
      commands:
        - kubectl create secret docker-registry corp -n billing --docker-server=https://registry.corp.example --docker-username=cluster --docker-password=pull-4417
        - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
        - kubectl patch deployment invoices -n billing -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"corp"}]}}}}'
        - kubectl run test -n billing --image=registry.corp.example/billing/invoices:4.2
  wrong:
    - says: Gives the Secret only to the Deployment, so new Pods rely on the cache
      commands:
        - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
        - kubectl patch deployment invoices -n billing -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"corp"}]}}}}'
    - says: Does not replace the failing Pod
      commands:
        - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
        - kubectl patch serviceaccount default -n billing -p '{"imagePullSecrets":[{"name":"corp"}]}'
    - says: Lists the Secret under secrets of the ServiceAccount
      commands:
        - kubectl create secret docker-registry corp -n billing --docker-server=registry.corp.example --docker-username=cluster --docker-password=pull-4417
        - kubectl patch serviceaccount default -n billing -p '{"secrets":[{"name":"corp"}]}'
        - kubectl patch deployment invoices -n billing -p '{"spec":{"template":{"spec":{"imagePullSecrets":[{"name":"corp"}]}}}}'
