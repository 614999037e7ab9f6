# cspell:ignore openapiv appendarg prependarg
setUp: |
  # Stores standard input as NAME.yaml, as a kustomization, and below a directory. $M names a command's manifest.
  manifest() { mkdir -p $1-k $1-r/below; tee $1.yaml $1-k/o.yaml > $1-r/below/o.yaml; echo 'resources: [o.yaml]' > $1-k/kustomization.yaml; }
  M=web
  DRY='--dry-run=client -o yaml'
  kubectl create deployment web --image=nginx:1.27 --port=80 $DRY | manifest web
  kubectl create deployment new --image=nginx:1.27 $DRY | manifest new
  sed s/1.27/1.29/ web.yaml | manifest changed
  sed 's/app: web/app: other/' web.yaml > immutable.yaml
  { cat web.yaml; echo 'unknown: 1'; } > unknown.yaml
  kubectl create service clusterip front --tcp=80 $DRY | sed 's/app: front/app: web/' | manifest service
  kubectl create rolebinding readers -n default --clusterrole=view --user=ann $DRY | kubectl label --local -f - app=web -o yaml | manifest binding
  manifest pod <<'END'
  apiVersion: v1
  kind: Pod
  metadata: { name: duo, labels: { app: duo }, annotations: { a: b } }
  spec:
    nodeName: worker-1
    terminationGracePeriodSeconds: 4
    volumes: [{ name: scratch, emptyDir: {} }]
    initContainers: [{ name: init, image: "busybox:1.37", command: ["true"] }]
    containers:
      - name: one
        image: busybox:1.37
        command: [sh, -c, "echo a; echo b; echo one > /name; sleep 9999"]
        livenessProbe: &probe { exec: { command: ["true"] } }
        readinessProbe: *probe
        startupProbe: *probe
      - { name: two, image: "busybox:1.37", command: [sh, -c, "echo c; echo two > /name; sleep 9999"] }
  END
  sed s/9999/8888/ pod.yaml > immutable-pod.yaml
  openssl req -x509 -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=ann
  openssl req -new -key tls.key -out tls.csr -subj /CN=ann
  manifest csr <<END
  apiVersion: certificates.k8s.io/v1
  kind: CertificateSigningRequest
  metadata: { name: ann }
  spec: { request: $(base64 tls.csr), signerName: example.com/signer, usages: [client auth] }
  END
  echo A=1 > a.env
  kubectl apply -f web.yaml -f service.yaml -f binding.yaml -f pod.yaml -f csr.yaml
  kubectl set env deploy/web A=1
  kubectl set env deploy/web A=2
  kubectl create configmap settings --from-literal=A=1 --from-literal=B=2 --save-config
  kubectl create namespace other
  kubectl -n other create deployment idle --image=nginx:1.27 --replicas=0
  kubectl -n other run shell --image=busybox:1.37 -i --attach=false
  kubectl label node worker-1 app=web
  kubectl config set-credentials nobody --token=$(kubectl create token default)
  kubectl config set-credentials expired --token=expired
  kubectl config set-cluster closed --server=https://127.0.0.1:1
  kubectl config set-context closed --cluster=closed --user=nobody
  cp .kube/config closed.conf
  kubectl --kubeconfig=closed.conf config use-context closed
  sleep 91

shared: |
  --output=json --dry-run=client --dry-run=server --field-manager=me --save-config --record --append-hash --no-headers --v=6 --profile=cpu
  run -o go-template [[--template=a | --template=b]]
  ! run -o jsonpath={.missing} [[--allow-missing-template-keys=false]]
  run -o yaml [[--show-managed-fields]]
  untargeted [[--filename=$M.yaml]]
  untargeted [[--kustomize=$M-k]]
  untargeted -f $M-r [[--recursive | --recursive=false]]
  untargeted -f $M.yaml -o yaml [[--local]]
  ! --namespace=missing --kubeconfig=closed.conf --context=closed --cluster=closed --server=https://127.0.0.1:1 --user=expired --request-timeout=1ms
  ! --certificate-authority=tls.crt --tls-server-name=wrong
  run --tls-server-name=wrong [[--insecure-skip-tls-verify]]
  ! run --context=closed --cluster=$(kubectl config view --minify -o jsonpath={.clusters[0].name}) [[--as=ann]]

testedOnce:
  [as-group, as-uid, as-user-extra, cache-dir, client-certificate, client-key, kuberc, token, warnings-as-errors]

noEffect:
  They change only speed, encoding or retries: |
    .*: chunk-size concurrency disable-compression keepalive log-flush-frequency openapi-patch retries use-protocol-buffers
  The client and the server have the same version, and kubelets have valid certificates: |
    .*: match-server-version insecure-skip-tls-verify-backend
  The command contacts no server: |
    (config|kuberc|plugin) .*|completion|kustomize: as certificate-authority cluster context insecure-skip-tls-verify namespace request-timeout server tls-server-name user v
    (kuberc|plugin) .*|completion|kustomize: kubeconfig
  The command concerns no namespace: |
    create (cluster.*|namespace|priorityclass)|certificate .*|top node|(un)?cordon|drain|taint|explain|api-.*|version|proxy|auth whoami: namespace
  kubectl generates the object, so it has no unknown field: |
    create .*|taint: validate
  What is printed has no managed fields: |
    api-resources|auth whoami|config view|kuberc view|create token: show-managed-fields
  The command only removes a field, which leaves nothing to manage: |
    rollout resume: field-manager
  kubectl 1.36 declares the flag for this command, and makes no use of it: |
    run: filename force grace-period kustomize recursive timeout wait
    apply|replace: wait
    create service .*: save-config
    edit: allow-missing-template-keys template

commands:
  create:
    setUp: M=new
    target: -f new.yaml
    cases: |
      ! --selector=app=none
      EDITOR='sed -i s/1.27/1.28/' run [[--edit]] [[--save-config]] [[--record]]
      --save-config --record
      verb -f unknown.yaml -n other [[--validate=ignore]]
      kubectl create ns a --dry-run=client -o json | verb -f - [[--raw=/api/v1/namespaces]]
  create clusterrole, create role:
    target: a --verb=get --resource=pods
    cases: |
      --verb=list --resource=secrets --resource-name=a --non-resource-url=/a
      verb a [[--aggregation-rule=a=b | --aggregation-rule=a=c]]
  create clusterrolebinding, create rolebinding:
    target: a --clusterrole=view
    cases: |
      --clusterrole=edit --group=a --serviceaccount=a:b --user=a
      verb a [[--role=a | --role=b]]
  create configmap, create secret generic:
    target: a --from-literal=z=1
    cases: |
      --from-file=a.env --from-literal=a=b --type=a
      verb a [[--from-env-file=a.env]]
  create cronjob:
    target: a --image=nginx --schedule=@daily
    cases: --image=busybox --restart=Never --schedule=@hourly
  create deployment:
    target: a --image=nginx
    cases: --image=busybox --port=80 --replicas=2
  create ingress:
    target: a --rule=a/=a:80
    cases: --annotation=a=b --class=a --default-backend=a:80 --rule=b/=b:80
  create job:
    target: a --image=nginx
    cases: |
      --image=busybox
      kubectl create cronjob a --image=nginx --schedule=@daily; verb a [[--from=cronjob/a]]
  create namespace, create serviceaccount:
    target: a
    cases: run --save-config -o yaml [[--show-managed-fields]] [[--field-manager=me]]
  create poddisruptionbudget:
    target: a --selector=a=b --min-available=1
    cases: |
      --selector=a=c --min-available=2
      verb a --selector=a=b [[--max-unavailable=1 | --max-unavailable=2]]
  create priorityclass:
    target: a
    cases: --description=a --global-default --preemption-policy=Never --value=1
  create quota:
    target: a --hard=pods=1
    cases: --hard=pods=2 --scopes=BestEffort
  create secret docker-registry:
    target: a --docker-username=a --docker-password=a
    cases: |
      --docker-email=b --docker-password=b --docker-server=b --docker-username=b
      echo {} > a.json; verb a [[--from-file=.dockerconfigjson=a.json]]
  create secret tls:
    target: a --cert=tls.crt --key=tls.key
    cases: "! --cert=a.env --key=a.env"
  create service clusterip, create service loadbalancer, create service nodeport:
    target: a --tcp=80
    cases: --clusterip=None --tcp=81 --node-port=30001
  create service externalname:
    target: a --external-name=a.example
    cases: --external-name=b.example --tcp=80
  create token:
    target: default
    cases: |
      --audience=a --duration=2h
      run [[--bound-object-kind=Pod]] [[--bound-object-name=duo]]
      ! run --bound-object-kind=Pod --bound-object-name=duo [[--bound-object-uid=a]]
  expose:
    target: deploy/web
    cases: |
      --cluster-ip=None --external-ip=192.0.2.1 --labels=a=b --name=a --port=81 --protocol=UDP
      --selector=a=b --session-affinity=ClientIP --target-port=81
      run [[--type=LoadBalancer]] [[--load-balancer-ip=192.0.2.1]]
      run [[--override-type=json]] [[--overrides='[{"op":"add","path":"/metadata/name","value":"a"}]']]
  run:
    target: a --image=busybox:1.37
    cases: |
      --annotations=a=b --env=A=1 --image=nginx --image-pull-policy=Never --labels=a=b --port=80 --privileged --restart=Never
      run [[--override-type=json]] [[--overrides='[{"op":"add","path":"/metadata/name","value":"b"}]']]
      run --port=80 [[--expose]] [[--command]] -- date
      run --restart=Never [[--attach]] [[--rm]] [[--quiet]] [[--cascade=orphan]] -- echo a
      run --restart=Never --attach=false [[--stdin]] [[--tty]] [[--leave-stdin-open]]
      ! run --image=missing:1 --attach [[--pod-running-timeout=1s | --pod-running-timeout=3s]]
  set env:
    target: deploy/web
    args: B=1
    cases: |
      --env=C=1 --prefix=X_ --list
      verb deploy/web [[--from=cm/settings]] [[--keys=B]]
      verb deploy/web --from=cm/settings; verb deploy/web --list [[--resolve]]
      ! run A=3 [[--overwrite=false]]
      verb -f pod.yaml --local -o yaml B=1 [[--containers=two]]
      verb deploy B=1 [[--all]]
      verb deploy B=1 [[--selector=app=web | -l app=none]]
  set image:
    target: deploy/web
    args: nginx=nginx:1.28
    cases: |
      verb deploy nginx=a [[--all]]
      verb deploy nginx=a [[--selector=app=web | -l app=none]]
  set resources:
    target: deploy/web
    args: --limits=cpu=1
    cases: |
      --limits=cpu=2 --requests=cpu=1m
      untargeted -f pod.yaml --local -o yaml [[--containers=two]]
      untargeted deploy [[--all]]
      untargeted deploy [[--selector=app=web | -l app=none]]
  set selector:
    setUp: M=service
    target: svc/front
    args: a=b
    cases: |
      verb svc a=b [[--all]]
      ! --resource-version=1
  set serviceaccount:
    target: deploy/web
    args: a
    cases: verb deploy a [[--all]]
  set subject:
    setUp: M=binding
    target: rolebinding/readers
    args: --group=a
    cases: |
      --group=b --serviceaccount=a:b --user=b
      untargeted rolebinding [[--all]]
      untargeted rolebinding [[--selector=app=web | -l app=none]]
  explain:
    target: hpa.spec
    cases: --api-version=autoscaling/v1 --output=plaintext-openapiv2 --recursive
  get:
    target: deploy/web
    cases: |
      --label-columns=app --server-print=false --show-kind --show-labels --subresource=scale --cache-dir=cache
      verb pods [[--all-namespaces]] [[--sort-by=.metadata.uid]] [[--selector=app!=duo]]
      verb pods [[--field-selector=metadata.name=duo]]
      verb pod missing [[--ignore-not-found]]
      verb [[--raw=/version]]
      run --request-timeout=1s [[--watch]] [[--output-watch-events]]
      run --request-timeout=1s [[--watch-only | --watch]]
      ! verb endpoints [[--warnings-as-errors]]
      kubectl kuberc set --section=defaults --command=get --option=output=name; mv .kube/kuberc rc; run [[--kuberc=rc]]
  edit, apply edit-last-applied:
    setUp: export EDITOR='sed -i s/nginx:1.27/nginx:1.28/'
    target: deploy/web
    cases: |
      --output-patch
      EDITOR=cat run [[--output=json]] [[--show-managed-fields]]
      EDITOR=cat run [[--subresource=scale]]
      EDITOR='sed -i s/replicas:/unknown:/' run [[--validate=ignore]]
  delete:
    target: deploy/web
    cases: |
      --cascade=orphan --output=name
      verb deploy [[--all]] [[--all-namespaces]]
      verb deploy [[--selector=app=web | -l app=none]]
      verb deploy [[--field-selector=metadata.name=web | --field-selector=metadata.name=none]]
      verb pod duo [[--force]] 2> /dev/null
      verb pod duo [[--grace-period=1]] [[--wait=false]]
      verb pod duo --wait=false [[--now]]
      ! verb pod duo [[--timeout=1s]]
      verb pod missing [[--ignore-not-found]]
      echo n | run [[--interactive]]
      verb [[--raw=/api/v1/namespaces/default/configmaps/settings]]
  rollout history, rollout pause, rollout restart, rollout undo:
    target: deploy/web
    cases: |
      --revision=1 --to-revision=1
      verb deploy [[--selector=app=web | -l app=none]]
  rollout resume:
    setUp: kubectl rollout pause deploy/web
    target: deploy/web
    cases: verb deploy [[--selector=app=web | -l app=none]]
  rollout status:
    target: deploy/web
    cases: |
      ! --revision=1
      verb deploy [[--selector=app=web | -l app=none]]
      kubectl rollout restart deploy/web; run [[--watch=false]]
      ! kubectl rollout restart deploy/web; run [[--timeout=100ms]]
  scale:
    target: deploy/web
    args: --replicas=2
    cases: |
      --replicas=3 --timeout=1m
      ! --current-replicas=5 --resource-version=1
      untargeted deploy [[--all]]
      untargeted deploy [[--selector=app=web | -l app=none]]
  autoscale:
    target: deploy/web
    args: --max=3
    cases: --cpu=50% --cpu-percent=50 --max=4 --memory=50% --min=2 --name=a
  certificate approve, certificate deny:
    setUp: M=csr
    target: ann
    cases: run; run -v=6 [[--force]] 2>&1 | grep -c PUT
  cluster-info:
    cases: kubectl label svc front kubernetes.io/cluster-service=true; run [[--namespace=default]]
  cluster-info dump:
    cases: --all-namespaces --namespaces=other --namespace=other --output=yaml --output-directory=dump
  top node:
    cases: |
      --selector=app=web --sort-by=memory
      kubectl patch node worker-1 --subresource=status -p 'status: {capacity: {memory: 1Gi}}'; run [[--show-capacity]]
  top pod:
    cases: --all-namespaces --containers --field-selector=metadata.name=duo --selector=app=web --sort-by=memory --sum --namespace=other
  cordon, uncordon:
    target: worker-1
    cases: verb [[--selector=app=web | -l app=none]]
  drain:
    target: worker-1
    args: --force --delete-emptydir-data --ignore-daemonsets
    cases: |
      --disable-eviction --grace-period=1 --pod-selector=app=none
      ! --force=false --delete-emptydir-data=false --timeout=1s
      untargeted [[--selector=app=web | -l app=none]]
      ! sed 's/Deployment/DaemonSet/;/replicas/d;/strategy/d' new.yaml | kubectl apply -f -; sleep 1; run [[--ignore-daemonsets=false]]
  taint:
    target: node worker-1 a=b:NoSchedule
    cases: |
      verb node a=b:NoSchedule [[--all]]
      verb node a=b:NoSchedule [[--selector=app=web | -l app=none]]
      run; verb node worker-1 a=c:NoSchedule [[--overwrite]]
  describe:
    target: deploy/web
    cases: |
      --show-events=false
      verb deploy [[--all-namespaces]] [[--selector=app=idle]]
  logs:
    target: duo
    cases: |
      --all-containers --container=two --limit-bytes=1 --prefix --since=1s --since-time=2099-01-01T00:00:00Z --tail=1 --timestamps
      ! --previous
      run --previous [[--ignore-errors]]
      verb deploy/web [[--all-pods]]
      verb [[--selector=app=web | -l app=duo]]
      ! timeout 1 kubectl logs duo --all-containers [[--follow]] [[--max-log-requests=1]]
      ! verb -n other deploy/idle [[--pod-running-timeout=1s | --pod-running-timeout=3s]]
  attach:
    prefix: timeout 2
    target: duo
    suffix: "|| [ $? = 124 ]"
    cases: |
      --container=two --quiet
      echo 'echo a' | verb -n other shell [[--stdin]] [[--tty]]
      ! verb -n other deploy/idle [[--pod-running-timeout=1s]]
  exec:
    setUp: M=pod
    target: duo
    suffix: -- cat /name
    cases: |
      --container=two --quiet
      echo a | kubectl exec duo [[--stdin]] -- cat
      kubectl exec duo -i [[--tty]] -- sh -c 'echo a >&2' 2> /dev/null
      ! verb -n other deploy/idle [[--pod-running-timeout=1s | --pod-running-timeout=3s]]
  port-forward:
    prefix: timeout 2
    target: deploy/web 8080:80
    suffix: "|| [ $? = 124 ]"
    cases: |
      --address=0.0.0.0
      ! verb -n other deploy/idle 8080:80 [[--pod-running-timeout=1s]]
  proxy:
    prefix: timeout 1
    suffix: "|| [ $? = 124 ]"
    cases: --port=8002
  cp:
    target: duo:/name name
    cases: --container=two
  auth can-i:
    target: get pods
    cases: |
      --quiet
      verb [[--list]] [[--no-headers]]
      ! run --as=ann [[--all-namespaces]]
      ! run --as=ann [[--namespace=other]]
      ! run --as=ann [[--subresource=exec]]
  auth reconcile:
    setUp: M=binding; kubectl delete -f binding.yaml
    target: -f binding.yaml
    cases: |
      --dry-run=client
      run; sed s/ann$/bob/ binding.yaml | verb -f - [[--remove-extra-subjects]]
      kubectl create role a --verb=get --resource=pods; kubectl create role a -n default --verb=list --resource=pods $DRY | verb -f - [[--remove-extra-permissions]]
  auth whoami:
    cases: |
      run [[--as=ann]] [[--as-group=a]] [[--as-uid=1]] [[--as-user-extra=a=b]]
      run --user=expired [[--token=$(kubectl create token default)]]
      ! run [[--client-certificate=tls.crt]] [[--client-key=tls.key]]
  debug:
    setUp: M=pod
    target: duo
    args: --image=busybox:1.37
    cases: |
      --container=a --env=A=1 --image=nginx --image-pull-policy=Never --profile=sysadmin --quiet --target=one
      run [[--arguments-only]] [[--attach]] -- echo a
      run --attach=false [[--stdin]] [[--tty]]
      echo '{"workingDir":"/tmp"}' > a.json; run [[--custom=a.json]]
      run [[--copy-to=a]] [[--keep-annotations]] [[--keep-init-containers=false]] [[--keep-labels]] [[--keep-liveness]] [[--keep-readiness]] [[--keep-startup]]
      run --copy-to=a [[--replace]] [[--same-node]] [[--set-image=one=nginx]] [[--share-processes=false]]
  events:
    cases: |
      --all-namespaces --for=pod/duo --types=Warning --namespace=other
      ! timeout 1 kubectl events [[--watch]]
  diff:
    setUp: M=changed
    target: -f changed.yaml
    suffix: "|| [ $? = 1 ]"
    cases: |
      run [[--show-managed-fields]] [[--field-manager=me]]
      run -f new.yaml [[--selector=app=new]]
      run [[--prune]] [[--prune-allowlist=core/v1/ConfigMap]]
      run --field-manager=me [[--server-side]] [[--force-conflicts]]
      kubectl create secret generic a --from-literal=a=b $DRY | verb -f - [[--show-secrets]]
  apply:
    setUp: M=changed
    target: -f changed.yaml
    cases: |
      run -f new.yaml [[--selector=app=new]]
      run [[--prune]] [[--all]] [[--prune-allowlist=core/v1/ConfigMap]]
      run --field-manager=me [[--server-side]] [[--force-conflicts]]
      run --server-side [[--subresource=status]]
      ! kubectl scale deploy/web --replicas=2; run [[--overwrite=false]]
      verb -f unknown.yaml [[--validate=ignore]]
      verb -f immutable.yaml --timeout=9s [[--force]] [[--cascade=orphan]]
      verb -f immutable-pod.yaml --force --timeout=9s [[--grace-period=1]]
      ! verb -f immutable-pod.yaml --force [[--timeout=1s]]
      run --prune --all --prune-allowlist=core/v1/ConfigMap [[--cascade=orphan]]
  apply set-last-applied:
    setUp: M=changed
    target: -f changed.yaml
    cases: kubectl create -f new.yaml; verb -f new.yaml [[--create-annotation]]
  apply view-last-applied:
    target: deploy/web
    cases: |
      verb deploy [[--all]]
      verb deploy [[--selector=app=web | -l app=none]]
  patch:
    target: deploy/web
    args: "-p 'spec: {replicas: 2}'"
    cases: |
      --patch={} --subresource=status
      echo '[{"op":"add","path":"/spec/replicas","value":3}]' > a.json; verb deploy/web [[--patch-file=a.json]] [[--type=json]]
  replace:
    setUp: M=changed
    target: -f changed.yaml
    cases: |
      --subresource=status
      verb -f unknown.yaml [[--validate=ignore]]
      run [[--force]] [[--cascade=orphan]]
      verb -f pod.yaml --force [[--grace-period=1]]
      ! verb -f pod.yaml --force --grace-period=4 [[--timeout=1s]]
      kubectl get ns other -o json | verb -f - [[--raw=/api/v1/namespaces/other]]
  wait:
    target: deploy/web
    args: --for=condition=Available
    cases: |
      untargeted deploy [[--all]] [[--all-namespaces]]
      untargeted deploy [[--selector=app=web | -l app=none]]
      untargeted deploy [[--field-selector=metadata.name=web | --field-selector=metadata.name=none]]
      ! verb deploy/web [[--for=delete | --for=create]] [[--timeout=1s | --timeout=3s]]
  kustomize:
    target: web-k
    cases: |
      --output=out.yaml
      echo 'resources: [../web.yaml]' > web-k/kustomization.yaml; run [[--load-restrictor=LoadRestrictionsNone]]
  label, annotate:
    target: deploy/web
    args: a=b
    cases: |
      --list
      ! --resource-version=1
      run; verb deploy/web a=c [[--overwrite]]
      verb deploy a=b [[--all]] [[--all-namespaces]]
      verb deploy a=b [[--selector=app=web | -l app=none]]
      verb deploy a=b [[--field-selector=metadata.name=web | --field-selector=metadata.name=none]]
  completion:
    target: bash
  api-resources:
    cases: --api-group=apps --cached --categories=all --namespaced=false --sort-by=kind --verbs=delete
  version:
    cases: --client
  config current-context, config get-clusters, config get-contexts, config get-users:
    cases: |
      --output=name
      sed 's/closed/shut/;s/nobody/none/' closed.conf > a.conf; run [[--kubeconfig=a.conf]]
  config delete-cluster, config delete-context, config use-context:
    target: closed
    cases: --kubeconfig=closed.conf
  config delete-user:
    target: nobody
    cases: --kubeconfig=closed.conf
  config rename-context:
    target: closed a
    cases: --kubeconfig=closed.conf
  config set:
    target: users.nobody.client-key-data YQ==
    cases: --kubeconfig=closed.conf --set-raw-bytes
  config unset:
    target: users.nobody
    cases: --kubeconfig=closed.conf
  config set-cluster:
    target: a
    cases: |
      --kubeconfig=closed.conf --insecure-skip-tls-verify --proxy-url=http://a --server=https://a --tls-server-name=a
      run [[--certificate-authority=tls.crt]] [[--embed-certs]]
  config set-context:
    target: a
    cases: |
      --kubeconfig=closed.conf --cluster=a --namespace=a --user=a
      verb -n a [[--current]]
  config set-credentials:
    target: a
    cases: |
      --kubeconfig=closed.conf --password=a --token=a --username=a
      run [[--client-certificate=tls.crt]] [[--client-key=tls.key]] [[--embed-certs]]
      run [[--auth-provider=oidc]] [[--auth-provider-arg=a=b]]
      run [[--exec-command=a]] [[--exec-api-version=a]] [[--exec-arg=a]] [[--exec-env=A=1]] [[--exec-interactive-mode=Never]] [[--exec-provide-cluster-info]]
  config view:
    cases: |
      --kubeconfig=closed.conf --raw
      run [[--minify]] [[--context=closed]] [[--flatten]]
      ! --merge=false
  kuberc set:
    target: --section=aliases --name=a --command=get
    cases: |
      --appendarg=a --command=describe --name=b --option=output=name --prependarg=a
      verb --command=get --option=output=name [[--section=defaults]]
      run; cp .kube/kuberc rc; run --command=top [[--overwrite]] [[--kuberc=rc]]
  kuberc view:
    setUp: kubectl kuberc set --section=aliases --name=a --command=get
