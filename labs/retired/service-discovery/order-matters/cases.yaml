right:
  other-image:
    says: another version of the image, which restarts the container
    commands:
      - kubectl set image pod/client client=workbook.example/web-app:1.1
  on-the-node:
    says: stopped on the node, behind the kubelet's back
    commands:
      - ssh worker-1 'crictl stop $(crictl ps --name client -q)'
  by-force:
    says: killed from a shell in it
    commands:
      - kubectl exec client -- sh -c 'kill -TERM 1'

wrong:
  waited: { says: only waited, commands: [sleep 60], fails: variable }
  kill-nine:
    says: the hardest signal, from inside
    commands: [kubectl exec client -- kill -9 1]
    fails: same-pod
  new-pod:
    says: a new Pod of the same name
    commands:
      - kubectl delete pod client --now
      - kubectl run client --image=workbook.example/web-app:1.0
    fails: same-pod
    message: same-pod/new
  deleted:
    says: the Pod deleted
    commands: [kubectl delete pod client --now]
    fails: same-pod
    message: same-pod/new
  exported:
    says: the variable set in a shell beside the program
    commands:
      - kubectl exec client -- sh -c 'export DB_SERVICE_HOST=10.96.0.1'
    fails: variable
  service-again:
    says: the Service made again, now that the Pod runs
    commands:
      - kubectl delete service db
      - kubectl create service clusterip db --tcp=80:8080
    fails: variable
  not-by-name:
    says: DNS needs the order, too
    answers: { by-name: no }
    fails: by-name
    message: by-name/no
  pod-created:
    says: once for the Pod
    answers: { when: pod-created }
    fails: when
    message: when/pod-created
  always-fresh:
    says: always up to date
    answers: { when: always-fresh }
    fails: when
    message: when/always-fresh

standard: [answers]

harmless:
  looked-first:
    says: other commands between
    commands:
      - kubectl exec client -- env
      - kubectl exec client -- ps
      - kubectl exec client -- kill 1
      - kubectl get pods

blind:
  right:
    - says: Ends the main process so that the container restarts
      edits:
        commands.sh: |
          +sleep 20
          +kubectl exec client -- printenv DB_SERVICE_HOST
    - says: Stops the container with crictl on the node
      commands:
        - ssh worker-1 'crictl stop $(crictl ps -q --name client)'
        - sleep 30
        - kubectl exec client -- printenv DB_SERVICE_HOST
    - says: Stops the main process so that the container restarts
      edits:
        commands.sh: |
          +sleep 20
    - says: Stops the container with crictl on its node
      commands:
        - ssh worker-1
        - crictl stop $(crictl ps --name client -q)
        - exit
        - sleep 20
  wrong:
    - says: Recreates the Pod under the same name, which the task forbids
      commands:
        - kubectl delete pod client
        - kubectl run client --image=workbook.example/web-app:1.0
        - sleep 20
        - kubectl exec client -- printenv DB_SERVICE_HOST
    - says: Sets the variable for one command only, so it does not appear in the Pod's environment
      commands:
        - kubectl exec client -- env DB_SERVICE_HOST=$(kubectl get service db -o jsonpath={.spec.clusterIP}) printenv DB_SERVICE_HOST
    - says: Restarts the container while the Service is deleted, so the variable is still missing
      commands:
        - kubectl delete service db
        - kubectl exec client -- kill 1
        - sleep 30
        - kubectl expose deployment db --port=80
    - says: Recreates the Pod under the same name on the same node
      commands:
        - kubectl get pod client -o yaml > client.yaml
        - kubectl replace --force -f client.yaml
        - sleep 20
    - says: Restarts the container and then recreates the Service, so the variable holds an address that db no longer has
      edits:
        commands.sh: |
          +sleep 20
          +kubectl delete service db
          +kubectl create service clusterip db --tcp=80:80
          +sleep 5
    - says: Sets the variable only for one exec command, so it does not appear in the Pod
      commands:
        - kubectl exec client -- env DB_SERVICE_HOST=10.105.28.11 printenv DB_SERVICE_HOST

redundant:
  variable: "a container that was started again has it: this check shows what the restart was good for"
evidence:
  by-name: { recording: test/parity/data/keys/real-network.txt }
  when: { recording: test/parity/data/keys/real-network.txt }
