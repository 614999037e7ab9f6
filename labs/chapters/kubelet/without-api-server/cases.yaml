right:
  piped:
    says: through a pipe
    commands:
      - cat web.yaml | ssh worker-1 'cat > /etc/kubernetes/manifests/web.yaml'
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
  other-name:
    says: a file with another name
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/anything.yaml < web.yaml
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
  moved-away:
    says: legacy's file is moved away
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - ssh worker-1 mv /etc/kubernetes/manifests/legacy.yaml /root
  overwritten:
    says: legacy's file becomes that of web
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/legacy.yaml < web.yaml

wrong:
  both-run:
    says: the kubelet remembers both
    answers: { reboot: [plain, legacy] }
    fails: reboot
    message: reboot/plain
  plain-runs:
    says: the one that the API server gave it runs
    answers: { reboot: [plain] }
    fails: reboot
    message: reboot/plain
  none-runs:
    says: without an API server nothing runs
    answers: { reboot: [] }
    fails: reboot
    message: reboot/legacy
  ended:
    says: the container ends with its mirror
    answers: { mirror: ended }
    fails: mirror
    message: mirror/ended
  restarted:
    says: the container is started anew
    answers: { mirror: restarted }
    fails: mirror
    message: mirror/restarted
  applied:
    move: harmful
    says: applies web.yaml
    commands:
      - kubectl apply -f web.yaml
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
    fails: alone
    message: ordinary
  pinned:
    says: applies it with the node's name
    commands:
      - kubectl run web --image=workbook.example/web-app:1.0 --overrides='{"spec":{"nodeName":"worker-1"}}'
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
    fails: alone
    message: ordinary
  other-folder:
    says: puts the file into another folder
    commands:
      - ssh worker-1 tee /root/web.yaml < web.yaml
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
    fails: alone
  mirror-deleted:
    says: deletes the mirror
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - kubectl delete pod legacy-worker-1
    fails: legacy-gone
    message: mirror-deleted
  renamed:
    says: renames legacy's file inside the directory
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - ssh worker-1 mv /etc/kubernetes/manifests/legacy.yaml /etc/kubernetes/manifests/legacy.yaml.bak
    fails: legacy-gone
    message: legacy-gone/renamed
  legacy-stays:
    says: does nothing about legacy
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
    fails: legacy-gone
  all-removed:
    says: empties the folder
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - ssh worker-1 'rm /etc/kubernetes/manifests/*'
    fails: alone

standard: []

harmless:
  spaces: { says: spaces around the words, answers: { mirror: " unnoticed " } }
  capitals: { says: capital letters, answers: { mirror: UNNOTICED } }
  capital-first: { says: a capital at the front, answers: { mirror: Unnoticed } }
  reversed: { says: the answers in reverse order, answers: { mirror: unnoticed, reboot: [legacy] } }
  last-first: { says: the last answer first, answers: { mirror: unnoticed, reboot: [legacy] } }
  first-last: { says: the first answer last, answers: { mirror: unnoticed, reboot: [legacy] } }
  other-order:
    says: first remove, then put
    commands:
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
  looked:
    says: with looks in between
    commands:
      - ssh worker-1 ls /etc/kubernetes/manifests
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - kubectl get pods
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
      - ssh worker-1 crictl ps
  typing-error:
    says: with a typing error
    edits:
      commands.sh: |
        +ssh worker-1 rm /etc/kubernetes/manifest/legacy.yaml
         ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
  put-twice:
    says: put there twice
    commands:
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
      - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
  also-deleted:
    says: the mirror deleted as well
    edits:
      commands.sh: |
        +kubectl delete pod legacy-worker-1

blind:
  right:
    - says: Copies web.yaml to the manifest directory and removes legacy.yaml
      edits:
        commands.sh: |
          +sleep 30
    - says: Writes the manifest under another file name in a login shell and moves legacy.yaml out of the directory
      commands:
        - ssh worker-1
        - |-
          cat > /etc/kubernetes/manifests/10-site.yml <<'EOF'
          apiVersion: v1
          kind: Pod
          metadata: { name: web, labels: { app: web } }
          spec:
            terminationGracePeriodSeconds: 2
            containers: [{ name: web, image: workbook.example/web-app:1.0 }]
          EOF
        - mv /etc/kubernetes/manifests/legacy.yaml /root/legacy.yaml
        - systemctl restart kubelet
        - exit
        - sleep 30
    - says: Copies web.yaml into the manifest directory and removes legacy.yaml
      edits:
        commands.sh: |
          +sleep 30
    - says: Hides the old manifest behind a leading dot and writes web as JSON under another name
      commands:
        - ssh worker-1 mv /etc/kubernetes/manifests/legacy.yaml /etc/kubernetes/manifests/.legacy.yaml
        - kubectl create -f web.yaml --dry-run=client -o json > site.json
        - ssh worker-1 tee /etc/kubernetes/manifests/10-site.json < site.json
        - sleep 30
  wrong:
    - says: Renames legacy.yaml to legacy.yaml.bak in the same directory, so legacy keeps running
      commands:
        - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
        - ssh worker-1 mv /etc/kubernetes/manifests/legacy.yaml /etc/kubernetes/manifests/legacy.yaml.bak
        - sleep 30
    - says: Creates an ordinary Pod named web-worker-1, which neither starts without the API server nor survives deletion
      commands:
        - kubectl run web-worker-1 --image=workbook.example/web-app:1.0 --labels=app=web
        - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
        - sleep 30
    - says: Runs another image as the static Pod web instead of the Pod in web.yaml
      commands:
        - sed 's|workbook.example/web-app:1.0|nginx:1.27|' web.yaml | ssh worker-1 tee /etc/kubernetes/manifests/web.yaml
        - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
        - sleep 30
    - says: Renames the manifest to legacy.yaml.bak, which the kubelet still reads, so legacy is not removed
      commands:
        - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
        - ssh worker-1 mv /etc/kubernetes/manifests/legacy.yaml /etc/kubernetes/manifests/legacy.yaml.bak
        - kubectl delete pod legacy-worker-1 --wait=false
    - says: Keeps the legacy Pod running under another name, although it must be removed
      commands:
        - ssh worker-1 tee /etc/kubernetes/manifests/web.yaml < web.yaml
        - 'ssh worker-1 "sed -i ''s/name: legacy, labels/name: old, labels/'' /etc/kubernetes/manifests/legacy.yaml"'
        - sleep 30
    - says: Runs nginx under the name web instead of the Pod in web.yaml
      commands:
        - sed 's|workbook.example/web-app:1.0|nginx:1.27|' web.yaml | ssh worker-1 tee /etc/kubernetes/manifests/web.yaml
        - ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
        - sleep 30
    - says: Keeps the legacy workload running under another name instead of removing it
      edits:
        commands.sh: |
          +ssh worker-1 cat /etc/kubernetes/manifests/legacy.yaml | sed 's/legacy/old/g' | ssh worker-1 tee /etc/kubernetes/manifests/old.yaml
           ssh worker-1 rm /etc/kubernetes/manifests/legacy.yaml
          +sleep 30

survivors:
  twice:*: a file that is put or removed twice is there, or is not
  word:1/4: the kubelet reads files of any name in that folder

redundant:
  stays: it shows that deleting the mirror does nothing to a right answer
evidence:
  reboot: { recording: test/parity/data/keys/real-failures.txt }
  mirror: { recording: test/parity/data/keys/real-failures.txt }
