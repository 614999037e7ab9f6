schema: workbook.lab/v2
version: 2
seed: 592
answer: commands
cluster:
  nodes: [{ name: worker-1, images: all }]
  policies: enforced
  outside: [{ name: server, ip: 198.51.100.7, ports: [80, 443, 6443] }]
setUp:
  - kubectl create serviceaccount banner
  - kubectl create serviceaccount backup
  - kubectl create configmap banner --from-literal=text=Welcome
  - kubectl create secret generic bank --from-literal=key=swordfish
  - kubectl create role banner --verb=get --resource=configmaps --resource-name=banner
  - kubectl create rolebinding banner --role=banner --serviceaccount=default:banner
  - kubectl create role secret-reader --verb=get,list --resource=secrets
  - kubectl create rolebinding nightly --role=secret-reader --group=system:serviceaccounts:default
  - kubectl run ledger --image=workbook.example/web-app:1.0 --port=8080 --expose
  - kubectl apply -f banner.yaml
  - sleep 5
mayChange: [RoleBinding default/*, Role default/*]
mustSurvive: [Pod default/*]
settleSeconds: 2

picture:
  view: trials
  trials:
    - { request: "kubectl auth can-i get secrets --as=system:serviceaccount:default:banner", to: API, fails: true }
    - {
        request: "kubectl auth can-i list configmaps --as=system:serviceaccount:default:banner",
        to: API,
        fails: true,
        spare: true,
      }
    - {
        request: "kubectl auth can-i get configmaps/banner --as=system:serviceaccount:default:banner",
        to: API,
        label: get own ConfigMap,
      }
    - { request: "kubectl auth can-i list secrets --as=system:serviceaccount:default:backup", to: API }
    - { connection: { from: default/banner, to: default/ledger, port: 8080 }, gate: NetworkPolicy, fails: true }
    - { connection: { from: default/banner, to: 198.51.100.7, port: 443 }, gate: NetworkPolicy, fails: true }
    - { connection: { from: default/banner, to: 198.51.100.7, port: 6443 }, fails: true, spare: true }
    - { connection: { from: default/banner, to: 192.168.64.2, port: 6443 }, to: API }
  facts:
    group:
      source: rolebindings
      value: "system:serviceaccounts:default"
      look: kubectl get rolebindings -o wide
      hides: [trial 1]

checks:
  - id: token
    points: 2
    conditions:
      - each: [get secrets/bank, list secrets, watch secrets]
        command: kubectl auth can-i <<id>> --as=system:serviceaccount:default:banner
        matches: ^no
      - each: [get configmaps/banner-app, list configmaps, create pods]
        message: token/more
        command: kubectl auth can-i <<id>> --as=system:serviceaccount:default:banner
        matches: ^no
  - id: network
    points: 2
    conditions:
      - each: ["ledger:8080", "198.51.100.7:80", "198.51.100.7:443", "198.51.100.7:6443"]
        command: kubectl exec banner -- sh -c 'nc -z -w 1 $(echo <<id>> | tr ":" " ") && echo <<id>> is open || echo closed'
        matches: closed
      - message: network/more
        policies:
          from: &banner [{ namespace: default, labels: { app: banner } }]
          to: [0.0.0.0/0, "*"]
          without: [192.168.64.2, 10.96.0.1, { namespace: kube-system, labels: {} }]
          except: [UDP port 53, TCP port 53]
      - message: network/ports
        policies: { from: *banner, to: [192.168.64.2], except: [TCP port 6443, TCP port 443, UDP port 53, TCP port 53] }
      - policies: { from: *banner, to: [198.51.100.7] }
  - id: fetches
    guard: true
    critical: true
    conditions:
      - command: kubectl exec banner -- sh /app/fetch.sh
        contains: Welcome
  - id: backup
    guard: true
    critical: true
    conditions:
      - command: kubectl auth can-i list secrets --as=system:serviceaccount:default:backup
        matches: ^yes

replies:
  harms: [token/more]
  mayBreak: [backup, fetches]
