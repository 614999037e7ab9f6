right:
  from-the-file:
    says: the file repaired and applied
    commands:
      - "sed -e 's#/today/, pathType: Exact#/today, pathType: Exact#' -e 's/8080/5678/' -e 's/newspaper/news/' -e 's/, appProtocol: https//' sites.yaml > mine.yaml"
      - kubectl apply -f mine.yaml
  new-service:
    says: a Service made anew
    edits:
      commands.sh: |
        -kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
         kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
        +kubectl delete service news
        +kubectl expose deployment news --port=80 --target-port=5678
  labelled:
    says: the Pods get the label that the Service looks for
    edits:
      commands.sh: |
        -kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
         kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
        +kubectl patch service news -p '{"spec":{"selector":{"app":null,"site":"news"}}}'
        +kubectl patch deployment news -p '{"spec":{"template":{"metadata":{"labels":{"site":"news"}}}}}'

wrong:
  deletes-an-application:
    move: harmful
    edits:
      commands.sh: |
        +kubectl delete deployment news
    fails: news
  proxy-restarted:
    says: restarts the controller
    commands:
      - kubectl rollout restart deployment ingress-controller -n kube-system
    fails: pay
    message: restarted
  menu-left:
    says: leaves the path
    edits:
      commands.sh: |
        -kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
    fails: menu
  pay-left:
    says: leaves the port
    edits:
      commands.sh: |
        -kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
    fails: pay
  news-left:
    says: leaves the selector
    edits:
      commands.sh: |
        -kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
    fails: news
  bank-left:
    move: half-repair
    says: leaves the protocol
    edits:
      commands.sh: |
        -kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
    fails: bank
  more-pods:
    says: more Pods for who has none
    edits:
      commands.sh: |
        -kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
         kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
        +kubectl scale deployment news --replicas=3
    fails: news
  other-ingress-port:
    says: another port in the Ingress
    edits:
      commands.sh: |
        -kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
        @@
        +kubectl patch ingress pay --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/port/number","value":5678}]'
    fails: pay

standard: []

harmless:
  other-order:
    says: in another order
    commands:
      - kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
      - kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
      - kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
      - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
  looked:
    says: with looks between
    edits:
      commands.sh: |
        +curl -i -H 'Host: pay.example' http://203.0.113.10/
         kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
        +kubectl describe ingress pay
         kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
        +kubectl get endpointslices
  twice:
    says: each twice
    edits:
      commands.sh: |
        +kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
         kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
        +kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
         kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
        +kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
         kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
        +kubectl patch service bank -p '{"spec":{"ports":[{"port":80,"appProtocol":"http"}]}}'
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +kubectl patch service pay
         kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
  waited:
    says: with time between
    edits:
      commands.sh: |
        +sleep 10
         kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
        +sleep 10
  more-pods:
    says: more Pods
    edits:
      commands.sh: |
        +kubectl scale deployment pay --replicas=2
  annotated:
    says: a note beside
    edits:
      commands.sh: |
        +kubectl annotate ingress pay note=mine
  restarted-too:
    says: the controller restarted as well
    edits:
      commands.sh: |
        +kubectl rollout restart deployment ingress-controller -n kube-system

blind:
  right:
    - says: Corrects the path, the target port, the selector and the protocol with patches
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - sleep 10
    - says: Applies a corrected copy of the manifest with a prefix path and appProtocol http
      commands:
        - "sed -e 's/pathType: Exact/pathType: Prefix/' -e 's/8080/5678/' -e 's/newspaper/news/' -e 's/appProtocol: https/appProtocol: http/' sites.yaml | kubectl apply -f -"
        - sleep 10
    - says: Corrects the path, the target port, the selector and the protocol
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - sleep 10
    - says: Uses a prefix path, recreates news, routes pay to a new Service and declares plain HTTP for bank
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/pathType","value":"Prefix"}]'
        - kubectl expose deployment pay --name=pay-http --port=5678
        - kubectl patch ingress pay --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service","value":{"name":"pay-http","port":{"number":5678}}}]'
        - kubectl delete service news
        - kubectl expose deployment news --port=80 --target-port=5678
        - kubectl patch service bank --type=json -p '[{"op":"replace","path":"/spec/ports/0/appProtocol","value":"http"}]'
        - sleep 10
    - says: Also starts an unused Pod in another namespace
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay -p '{"spec":{"ports":[{"port":80,"targetPort":5678}]}}'
        - kubectl patch service news -p '{"spec":{"selector":{"app":"news"}}}'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - kubectl run news-spare -n kube-public --image=hashicorp/http-echo:1.0 -- -text=news
        - sleep 20
  wrong:
    - says: Points the Ingress of bank at pay, so it returns 200 with the wrong name
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
        - kubectl patch ingress bank --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"pay"}]'
        - sleep 10
    - says: Relabels the running Pod of news instead of repairing the Service
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - kubectl label pods -l app=news app=newspaper --overwrite
        - sleep 10
    - says: Moves the pay application to port 8080 instead of repairing the Service
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - kubectl patch deployment pay --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args","value":["-text=pay","-listen=:8080"]}]'
        - sleep 40
    - says: Starts a second application with the label newspaper instead of repairing the Service, although the applications must not be replaced
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - kubectl run newspaper --image=hashicorp/http-echo:1.0 --labels=app=newspaper -- -text=news
        - sleep 30
    - says: Labels the running Pod of news and selects that label, so the Pod is reconfigured and its replacement is not reached
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - kubectl label pods -l app=news site=news
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector","value":{"site":"news"}}]'
        - sleep 10
    - says: Adds a named port to the Deployment pay and targets it, although the applications must not be reconfigured
      commands:
        - kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
        - kubectl patch deployment pay --type=json -p '[{"op":"add","path":"/spec/template/spec/containers/0/ports/0/name","value":"http"}]'
        - kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":"http"}]'
        - kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
        - kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
        - sleep 60
