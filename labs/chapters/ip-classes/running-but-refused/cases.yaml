right:
  any-ipv6-address:
    commands:
      - kubectl set env deploy/shop 'BIND_TO=[::]'
  only-the-server:
    commands:
      - kubectl exec deploy/shop -- netstat -ltn
      - kubectl set env deploy/shop -c server BIND_TO=0.0.0.0
  only-a-port:
    commands:
      - |-
        kubectl patch deploy shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command/3","value":"8080"}]'

wrong:
  only-looks:
    fails: clients
    message: loopback
    commands:
      - kubectl describe pods
  deletes-the-pod:
    fails: clients
    message: replaced
    commands:
      - kubectl delete pods -l app=shop
  localhost:
    fails: clients
    message: silent
    commands:
      - kubectl set env deploy/shop BIND_TO=localhost
  no-address:
    fails: clients
    message: silent
    commands:
      - kubectl set env deploy/shop BIND_TO=
  removes-the-probe:
    fails: clients
    message: unprobed
    commands:
      - |-
        kubectl patch deploy shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
  old-pod-ip:
    move: harmful
    fails: clients
    message: foreign
    commands:
      - kubectl set env deploy/shop BIND_TO=10.244.0.2
  downward-api:
    fails: sidecar
    message: pod-ip-only
    commands:
      - |-
        kubectl patch deploy shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/env/0","value":{"name":"BIND_TO","valueFrom":{"fieldRef":{"fieldPath":"status.podIP"}}}}]'
  broadcast:
    fails: clients
    message: group
    commands:
      - kubectl set env deploy/shop BIND_TO=255.255.255.255
  half-an-address:
    fails: clients
    message: silent
    commands:
      - kubectl set env deploy/shop BIND_TO=10.244.0
  scales-down:
    fails: clients
    message: no-pod
    commands:
      - kubectl scale deploy/shop --replicas=0
  removes-the-sidecar:
    commands:
      - kubectl patch deploy shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/1"}]'
      - kubectl set env deploy/shop BIND_TO=0.0.0.0
    fails: sidecar
    message: no-sidecar

blind:
  right:
    - says: Binds to 0.0.0.0
      commands:
        - kubectl describe pods
        - kubectl set env deploy/shop BIND_TO=0.0.0.0
        - sleep 45
    - says: Patches the command to give httpd only a port, so it listens everywhere
      commands:
        - kubectl get deploy shop -o yaml
        - kubectl patch deploy shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/command","value":["httpd","-f","-p","8080"]}]'
        - sleep 45
  wrong:
    - says: Binds to the Pod IP only, which locks out the sidecar
      commands:
        - kubectl describe pods
        - kubectl patch deploy shop --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/env/0","value":{"name":"BIND_TO","valueFrom":{"fieldRef":{"fieldPath":"status.podIP"}}}}]'
        - sleep 45
    - says: Removes the readiness probe, so the Pod is ready but still refuses
      commands:
        - kubectl describe pods
        - kubectl patch deploy shop --type=json -p '[{"op":"remove","path":"/spec/template/spec/containers/0/readinessProbe"}]'
        - sleep 45
