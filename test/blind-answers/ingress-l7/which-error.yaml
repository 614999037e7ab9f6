right:
  - says: Corrects the path, the target port, the selector and the protocol with patches
    commands: |
      kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
      kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
      kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
      kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
      sleep 10
  - says: Applies a corrected copy of the manifest with a prefix path and appProtocol http
    commands: |
      sed -e 's/pathType: Exact/pathType: Prefix/' -e 's/8080/5678/' -e 's/newspaper/news/' -e 's/appProtocol: https/appProtocol: http/' sites.yaml | kubectl apply -f -
      sleep 10
wrong:
  - says: Points the Ingress of bank at pay, so it returns 200 with the wrong name
    commands: |
      kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
      kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
      kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
      kubectl patch ingress bank --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/backend/service/name","value":"pay"}]'
      sleep 10
  - says: Relabels the running Pod of news instead of repairing the Service
    commands: |
      kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
      kubectl patch service pay --type=json -p '[{"op":"replace","path":"/spec/ports/0/targetPort","value":5678}]'
      kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
      kubectl label pods -l app=news app=newspaper --overwrite
      sleep 10
  - says: Moves the pay application to port 8080 instead of repairing the Service
    commands: |
      kubectl patch ingress menu --type=json -p '[{"op":"replace","path":"/spec/rules/0/http/paths/0/path","value":"/today"}]'
      kubectl patch service news --type=json -p '[{"op":"replace","path":"/spec/selector/app","value":"news"}]'
      kubectl patch service bank --type=json -p '[{"op":"remove","path":"/spec/ports/0/appProtocol"}]'
      kubectl patch deployment pay --type=json -p '[{"op":"replace","path":"/spec/template/spec/containers/0/args","value":["-text=pay","-listen=:8080"]}]'
      sleep 40
