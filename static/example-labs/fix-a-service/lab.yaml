schema: workbook.lab/v1
answer: files
editable: [service.yaml]
setUp:
  - kubectl run client --image=busybox:1.37 -- sleep 86400
  - kubectl apply -f apps.yaml
  - kubectl apply -f service.yaml
mayChange: [Service default/payments]

checks:
  - id: endpoints
    title: The Service selects exactly the payments Pods
    points: 2
    conditions:
      - object: service/payments
        expected: a Service named payments
      - &endpoints
        command: >-
          kubectl get endpointslices -l kubernetes.io/service-name=payments
          -o jsonpath='{.items[*].endpoints[*].targetRef.name}'
        cel: stdout.matches('^payments-[^ ]+ payments-[^ ]+$')
        expected: the two payments Pods as endpoints
        hint: Compare the selector with `kubectl get pods --show-labels`.
      - <<: *endpoints
        after: [kubectl rollout restart deployment/payments, sleep 40]
        expected: the new payments Pods as endpoints after a rollout
        hint: Do not select `pod-template-hash`, because its value changes with each new template.
  - id: responds
    title: http://payments:9000 responds
    points: 2
    conditions:
      - command: kubectl exec client -- wget -qO- -T 2 http://payments:9000
        contains: Hello, world!
        expected: a response from http://payments:9000
        hint: Clients call `port`, and the Service forwards to `targetPort`, on which the Pods must listen.
  - id: internal
    title: The Service is internal
    guard: true
    conditions:
      - object: service/payments
        cel: object.spec.type == "ClusterIP"
        expected: the type ClusterIP
        observed: object.spec.type
      - object: service/payments
        cel: "!has(object.spec.externalIPs)"
        expected: no externalIPs
