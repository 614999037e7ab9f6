right:
  from-the-log:
    commands:
      - kubectl debug quotes --image=busybox:1.37 -c tools -- netstat -ltn
      - sleep 5
      - kubectl logs quotes -c tools > sockets.txt
      - kubectl apply -f service.yaml
  with-a-target:
    commands:
      - kubectl debug quotes -it --image=busybox:1.37 --target=quotes -- netstat -ltn > sockets.txt
      - kubectl apply -f service.yaml
  patches-the-service:
    commands:
      - kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
      - kubectl patch service quotes -p '{"spec":{"ports":[{"port":80,"targetPort":9311}]}}'
  from-the-node:
    edits:
      commands.sh: |
        -kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
        +ssh $(kubectl get pod quotes -o jsonpath={.spec.nodeName}) 'nsenter -t $(pgrep http-echo) -n ss -ltn' > sockets.txt
wrong:
  exec-without-tools:
    commands:
      - kubectl exec quotes -- netstat -ltn > sockets.txt
      - kubectl apply -f service.yaml
    fails: evidence
  the-client-sockets:
    commands:
      - kubectl exec client -- netstat -ltn > sockets.txt
      - kubectl apply -f service.yaml
    fails: evidence
  not-applied:
    move: half-repair
    commands:
      - kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
    fails: responds
  changes-the-service-port:
    edits:
      service.yaml: |
        -    - port: 80
        +    - port: 9311
    fails: responds
  guesses-port-80:
    edits:
      service.yaml: |
        -      targetPort: 9311
        +      targetPort: 80
    fails: responds
  replaces-the-image:
    move: harmful
    commands:
      - kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
      - kubectl apply -f service.yaml
      - kubectl set image pod/quotes quotes=nginx:1.27
      - sleep 35
    fails: untouched
  another-pod-responds:
    commands:
      - kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
      - kubectl run copy --image=hashicorp/http-echo:1.0 -- -listen=:8080 '-text=Well begun is half done.'
      - kubectl set selector service quotes run=copy
    fails: responds
    message: responds/pod
  sockets-of-a-copy:
    edits:
      commands.sh: |
        -kubectl debug quotes -it --image=busybox:1.37 -- netstat -ltn > sockets.txt
        +kubectl debug quotes -it --copy-to=copy --image=busybox:1.37 -- netstat -ltn > sockets.txt
    fails: evidence
    message: evidence/copy
  publishes-the-service:
    edits:
      service.yaml: |
        +  type: NodePort
    fails: others
    message: out-of-scope
survivors:
  twice:*: repeating a command changes nothing
redundant:
  untouched: it states a rule of the task, and explains why the Pod stopped responding
  others: it refuses changes to other objects, which no mutant makes
blind:
  right:
    - says: Saves the log of a debug container that ran ss, and patches the Service
      from: start
      commands:
        - kubectl debug quotes --image=nicolaka/netshoot -c dbg --target=quotes -- ss -ltnp
        - sleep 10
        - kubectl logs quotes -c dbg > sockets.txt
        - kubectl patch service quotes -p '{"spec":{"ports":[{"port":80,"targetPort":9311}]}}'
    - says: Runs netstat in a sleeping debug container, and recreates the Service
      from: start
      commands:
        - kubectl debug quotes --image=busybox:1.37 -c dbg -- sleep 3600
        - sleep 10
        - kubectl exec quotes -c dbg -- netstat -tulpn | tee sockets.txt
        - kubectl delete service quotes
        - kubectl expose pod quotes --port=80 --target-port=9311
  wrong:
    - says: Saves the sockets of the client
      from: start
      edits:
        service.yaml: |
          -      targetPort: 8080
          +      targetPort: 9311
      commands:
        - kubectl exec client -- netstat -ltn > sockets.txt
        - kubectl apply -f service.yaml
    - says: Writes only the port into the file
      from: start
      edits:
        service.yaml: |
          -      targetPort: 8080
          +      targetPort: 9311
      commands:
        - kubectl debug quotes -i --image=busybox:1.37 -- netstat -ltn
        - echo 9311 > sockets.txt
        - kubectl apply -f service.yaml
    - says: Changes the port of the Service too
      from: start
      edits:
        service.yaml: |
          -    - port: 80
          -      targetPort: 8080
          +    - port: 9311
          +      targetPort: 9311
      commands:
        - kubectl debug quotes -i --image=busybox:1.37 -- netstat -ltn > sockets.txt
        - kubectl apply -f service.yaml
