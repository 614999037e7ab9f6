right:
  deleted-and-applied:
    says: deleted first, then applied
    commands: [kubectl delete service web, kubectl apply -f service.yaml]
  by-command:
    says: made by a command, without the file
    commands:
      - kubectl delete service web
      - kubectl create service clusterip web --tcp=80:8080 --clusterip=10.96.12.34
  beside-it:
    says: a second Service at the old address, and the new one stays
    commands:
      - kubectl expose deployment web --name=web-old --port=80 --target-port=8080 --cluster-ip=10.96.12.34

wrong:
  only-applied:
    says: applied over the Service that is there
    commands: [kubectl apply -f service.yaml]
    fails: old-clients
  without-address: { says: made again as it lies in Git, from: start, fails: old-clients }
  neighbour:
    says: a number of the address mistyped
    edits:
      service.yaml: |
        -  clusterIP: 10.96.12.34
        +  clusterIP: 10.96.12.35
    fails: old-clients
  other-port:
    says: the port of the Pods forgotten
    edits:
      service.yaml: |
        -      targetPort: 8080
        +      targetPort: 80
    fails: old-clients
    message: old-clients/nobody
  new-till:
    says: a new till with new variables
    commands:
      - kubectl delete pod till --now
      - kubectl run till --image=curlimages/curl:8.16.0 --command -- sleep 100000
      - sleep 10
    fails: not-restarted
  variables-follow:
    says: variables follow the Service
    answers: { clients/variable/works: yes }
    fails: clients
    message: clients/follows
  connections-break:
    says: open connections break
    answers: { clients/open/works: no }
    fails: clients
    message: clients/breaks
  first-answer:
    says: an answer of DNS is good for ever
    answers: { clients/first-answer/works: yes }
    fails: clients
    message: clients/kept
  names-break:
    says: names lead to the old address
    answers: { clients/each-time/works: no }
    fails: clients
  can-change:
    says: the address can be edited
    answers: { change: changed }
    fails: change
    message: change/changed
  has-both:
    says: the address is added
    answers: { change: second-address }
    fails: change
    message: change/second-address

standard: [answers]

blind:
  right:
    - says: Recreates the Service with its old address
      commands: [kubectl delete service web, kubectl apply -f service.yaml, sleep 5]
    - says: Forces the replacement of the Service with the old address in clusterIPs
      edits:
        service.yaml: |
          @@
             clusterIP: 10.96.12.34
          +  clusterIPs: [10.96.12.34]
          +  type: ClusterIP
      commands:
        - kubectl replace --force -f service.yaml
        - sleep 5
    - says: Replaces the Service by force, with clusterIPs and a named port
      edits:
        service.yaml: |
          +  type: ClusterIP
             clusterIP: 10.96.12.34
          +  clusterIPs:
          +  - 10.96.12.34
          @@
          -    - port: 80
          -      targetPort: 8080
          +  - name: http
          +    port: 80
          +    targetPort: 8080
      commands:
        - kubectl replace --force -f service.yaml
        - sleep 5
  wrong:
    - says: Replaces till so that it gets the new address, which the task forbids
      from: start
      commands:
        - kubectl get pod till -o yaml > till.yaml
        - kubectl replace --force -f till.yaml
        - sleep 20
    - says: Restores the address but also restarts the container of till, which the task forbids
      commands:
        - kubectl delete service web
        - kubectl apply -f service.yaml
        - sleep 5
        - ssh worker-1 'crictl stop $(crictl ps -q --name till)'
        - sleep 30
    - says: Restores the address with the wrong target port, so the command still fails
      edits:
        service.yaml: |
          -      targetPort: 8080
          +      targetPort: 80
      commands: [kubectl delete service web, kubectl apply -f service.yaml, sleep 5]
    - says: Restores the address but also restarts the container of till
      commands:
        - kubectl delete service web
        - kubectl apply -f service.yaml
        - sleep 5
        - ssh worker-1
        - crictl stop $(crictl ps --name till -q)
        - exit
        - sleep 45
    - says: Gives the old address to a Service that leads to a new stand-in Pod instead of the Pods of web
      edits:
        service.yaml: |
          -    app: web
          +    app: stand-in
      commands:
        - kubectl run stand-in --image=workbook.example/web-app:1.0 --labels=app=stand-in
        - kubectl delete service web
        - kubectl apply -f service.yaml
        - sleep 5
        - sleep 15
    - says: Replaces till so that it learns the new address
      from: start
      commands:
        - kubectl delete pod till
        - kubectl run till --image=workbook.example/web-app:1.0
        - sleep 20
    - says: Restores the address with a fixed endpoint, so it loses the Pods of web when they are replaced
      edits:
        service.yaml: |
          -  selector:
          -    app: web
          -  ports:
          -    - port: 80
          -      targetPort: 8080
          +  ports: [{ port: 80, targetPort: 8080 }]
          +---
          +apiVersion: discovery.k8s.io/v1
          +kind: EndpointSlice
          +metadata:
          +  name: web-fixed
          +  labels: { kubernetes.io/service-name: web }
          +addressType: IPv4
          +ports: [{ name: "", port: 8080 }]
          +endpoints:
          +  - addresses: [10.244.0.2]
      commands: [kubectl delete service web, kubectl apply -f service.yaml, sleep 5]
    - says: Selects only the current revision, so the address loses the Pods of web after a rollout
      edits:
        service.yaml: |
          @@
               app: web
          +    pod-template-hash: 6b6759c499
      commands: [kubectl delete service web, kubectl apply -f service.yaml, sleep 5]

survivors:
  drop:1: who knows the old address need not ask for it
  word:1/*: the first command only looks for the old address
evidence:
  clients: { recording: test/parity/data/keys/real-network.txt }
  change: { recording: test/parity/data/keys/real-network.txt }
