right:
  merge-patch:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=merge -p '{"metadata":{"finalizers":null}}'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - |-
        kubectl patch pv files-1 --type=json -p '[{"op":"remove","path":"/spec/claimRef"}]'
      - kubectl apply -f prod.yaml
  releases-the-volume-last:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - kubectl apply -f prod.yaml
      - kubectl patch pv files-1 -p '{"spec":{"claimRef":null}}'
  reserves-the-volume:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - kubectl patch pv files-1 -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
      - kubectl apply -f prod.yaml
wrong:
  applies-at-once: { commands: [kubectl apply -f prod.yaml], fails: serves }
  forces-the-namespace:
    commands:
      - kubectl get namespace prod -o json | jq '.spec.finalizers=[]' > ns.json
      - kubectl replace --raw /api/v1/namespaces/prod/finalize -f ns.json
      - sleep 5
      - kubectl apply -f prod.yaml
    fails: serves
    message: serves/forced
  cancels-the-deletion:
    commands:
      - kubectl patch namespace prod -p '{"metadata":{"deletionTimestamp":null}}'
      - kubectl apply -f prod.yaml
    fails: serves
  forgets-the-volume:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - kubectl apply -f prod.yaml
    fails: serves
    message: serves/unbound
  empty-volume:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - kubectl get pv files-1 -o json | jq 'del(.spec.claimRef, .status) | .metadata = {name:"files-2"} | .spec.hostPath.path = "/srv/files-2"' | kubectl create -f -
      - kubectl apply -f prod.yaml
    fails: files
  copies-into-the-pod:
    commands:
      - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
      - kubectl wait --for=delete namespace/prod --timeout=120s
      - "sed 's/persistentVolumeClaim: .*/emptyDir: {}/' prod.yaml | kubectl apply -f -"
      - kubectl rollout status -n prod deployment/campus
      - ssh worker-1 sudo cat /srv/files-1/thesis.txt | kubectl exec -i -n prod deployment/campus -- sh -c 'cat > /coursework/thesis.txt'
    fails: files
    message: files/lasting
  cleans-the-storage: { commands: [ssh worker-1 sudo rm /srv/files-1/thesis.txt], fails: kept }
  service-leads-to-another-port:
    edits:
      commands.sh: |
        +kubectl patch service campus -n prod -p '{"spec":{"ports":[{"port":8080,"targetPort":80}]}}'
    fails: serves
    message: serves/service
survivors:
  "swap:3,4": the claim waits until the volume is free
redundant:
  serves: it gives credit for a site that runs without its files
  kept: it says that the files are destroyed, and not merely unmounted
blind:
  right:
    - says: Clears the UID of the old claim afterwards
      commands:
        - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
        - kubectl wait --for=delete namespace/prod --timeout=120s
        - kubectl apply -f prod.yaml
        - kubectl patch pv files-1 -p '{"spec":{"claimRef":{"uid":null,"resourceVersion":null}}}'
    - says: Gives the volume the UID of the new claim
      commands:
        - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
        - kubectl wait --for=delete namespace/prod --timeout=120s
        - kubectl apply -f prod.yaml
        - uid=$(kubectl get pvc coursework -n prod -o jsonpath='{.metadata.uid}')
        - kubectl patch pv files-1 -p "{\"spec\":{\"claimRef\":{\"uid\":\"$uid\"}}}"
  wrong:
    - says: Leaves the volume released
      commands:
        - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
        - kubectl wait --for=delete namespace/prod --timeout=120s
        - kubectl apply -f prod.yaml
    - says: Deletes the last Pod by force
      commands:
        - kubectl delete pod notebook-mira -n prod --force --grace-period=0 --wait=false
        - sleep 30
        - kubectl apply -f prod.yaml
    - says: Changes the reclaim policy to Delete
      commands:
        - kubectl patch pv files-1 -p '{"spec":{"persistentVolumeReclaimPolicy":"Delete"}}'
        - kubectl patch pod notebook-mira -n prod --type=json -p '[{"op":"remove","path":"/metadata/finalizers"}]'
        - kubectl wait --for=delete namespace/prod --timeout=120s
        - kubectl apply -f prod.yaml
