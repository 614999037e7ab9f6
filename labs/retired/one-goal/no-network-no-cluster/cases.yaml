right:
  init-container:
    says: an init container copies, a pause keeps the Pod
    edits:
      network.yaml: |
        -      containers:
        +      initContainers:
        @@
        -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
        +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist
        @@
                     - { name: node, mountPath: /node }
        +      containers:
        +        - name: stay
        +          image: registry.k8s.io/pause:3.10
  own-bridge:
    says: a bridge by another name
    edits:
      network.yaml: |
        -          "type": "bridge", "bridge": "cni0", "isGateway": true, "ipMasq": true,
        +          "type": "bridge", "bridge": "pods0", "isGateway": true, "ipMasq": true,
  below-the-mount:
    says: the mount as it is, and the copy one folder deeper
    edits:
      network.yaml: |
        -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
        +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/net.d/10-pods.conflist; sleep 1000000
        @@
        -          hostPath: { path: /etc/cni/net.d }
        +          hostPath: { path: /etc/cni }
  sub-path:
    says: the folder above, and the file below it
    edits:
      network.yaml: |
        -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
        +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /etc/cni/net.d/10-pods.conflist; sleep 1000000
        @@
        -            - { name: node, mountPath: /node }
        +            - { name: node, mountPath: /etc/cni/net.d }

wrong:
  folder-only:
    says: the right folder, in the Pod network
    edits:
      network.yaml: |
        -      hostNetwork: true
    fails: nodes-ready
    message: needs-itself
  host-network-only:
    says: the host's network, the wrong folder
    edits:
      network.yaml: |
        -          hostPath: { path: /etc/cni/net.d }
        +          hostPath: { path: /etc/cni }
    fails: nodes-ready
    message: other-folder
  deployment:
    says: nothing installed
    files:
      network.yaml: |
        apiVersion: v1
        kind: ConfigMap
        metadata: { name: network, namespace: kube-system }
    fails: nodes-ready
    message: no-installer
  broken-json:
    says: a file that is no JSON
    edits:
      network.yaml: |
        -      "cniVersion": "1.0.0",
        +      "cniVersion" "1.0.0"
    fails: nodes-ready
  other-name:
    says: a file that the runtime passes over
    edits:
      network.yaml: |
        -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
        +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.txt; sleep 1000000
    fails: nodes-ready
  one-node:
    says: on one node only
    edits:
      network.yaml: |
        @@
               hostNetwork: true
        +      nodeName: worker-1
    fails: nodes-ready
  no-range:
    says: nobody says which addresses
    edits:
      network.yaml: |
        -          "ipam": { "type": "host-local", "subnet": "RANGE", "routes": [{ "dst": "0.0.0.0/0" }] }
        +          "ipam": { "type": "host-local", "routes": [{ "dst": "0.0.0.0/0" }] }
    fails: web-runs
    message: no-range
  image:
    says: an image is missing
    answers: { missing: image }
    fails: predict-missing
    message: predict-missing/image
  kubelet:
    says: the kubelets are broken
    answers: { missing: kubelet }
    fails: predict-missing
    message: predict-missing/kubelet
  runs-anyway:
    says: the Pods run anyway
    answers: { web: running }
    fails: predict-web
    message: predict-web/running
  creating:
    says: the Pods are on nodes already
    answers: { web: creating }
    fails: predict-web
    message: predict-web/creating

standard: [apply-commands]

harmless:
  comment:
    says: a comment
    edits:
      network.yaml: |
        +# My answer
         apiVersion: v1
  document-marks:
    says: marks around the document
    edits:
      network.yaml: |
        +---
         apiVersion: v1
        @@
        +...
  other-object:
    says: a ConfigMap in the same file
    edits:
      network.yaml: |
        +---
        +apiVersion: v1
        +kind: ConfigMap
        +metadata: { name: notes }
        +data: { a: b }
  quoted:
    says: the API version in quotes
    edits:
      network.yaml: |
        -apiVersion: v1
        +apiVersion: "v1"
  other-number:
    says: another number before the name
    edits:
      network.yaml: |
        -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
        +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/05-pods.conflist; sleep 1000000
  name:
    says: another name of the network
    edits:
      network.yaml: |
        -      "name": "pods",
        +      "name": "flat",

blind:
  right:
    - says: Uses the host network and the directory /etc/cni/net.d
    - says: Uses the host network, a directory type with a trailing slash in the path and a priority class
      edits:
        network.yaml: |
          @@
                 hostNetwork: true
          +      dnsPolicy: Default
          +      priorityClassName: system-node-critical
          @@
          -          hostPath: { path: /etc/cni/net.d }
          +          hostPath: { path: /etc/cni/net.d/, type: DirectoryOrCreate }
    - says: Uses the host network and mounts /etc/cni/net.d
    - says: Mounts the directory through a subPath, and uses narrow tolerations and a priority class
      from: start
      edits:
        network.yaml: |
          -    matchLabels: { app: network }
          +    matchLabels:
          +      app: network
          @@
          -      labels: { app: network }
          +      labels:
          +        app: network
          @@
          -        - operator: Exists
          +      - operator: Exists
          +        effect: NoSchedule
          +      - operator: Exists
          +        effect: NoExecute
                 containers:
          -        - name: install
          -          image: busybox
          -          command:
          -            - sh
          -            - -c
          -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
          -          env:
          -            - name: NODE
          -              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          -          volumeMounts:
          -            - { name: config, mountPath: /config }
          -            - { name: node, mountPath: /node }
          -      volumes:
          +      - name: install
          +        image: busybox
          +        command:
          +        - sh
          +        - -c
          +        - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
          +        env:
          +        - name: NODE
          +          valueFrom:
          +            fieldRef:
          +              fieldPath: spec.nodeName
          +        volumeMounts:
                   - name: config
          -          configMap: { name: network }
          +          mountPath: /config
          +          readOnly: true
                   - name: node
          -          hostPath: { path: /etc/cni }
          +          mountPath: /node
          +          subPath: net.d
          +      volumes:
          +      - name: config
          +        configMap:
          +          name: network
          +      - name: node
          +        hostPath:
          +          path: /etc/cni
          +      hostNetwork: true
          +      dnsPolicy: ClusterFirstWithHostNet
          +      priorityClassName: system-node-critical
  wrong:
    - says: Installs the plugin on worker-1 only, although every node must be Ready
      edits:
        network.yaml: |
          @@
               spec:
          +      nodeSelector: { kubernetes.io/hostname: worker-1 }
    - says: Gives every node the range of worker-1, although the env is correct and each node needs its own range
      edits:
        network.yaml: |
          -              valueFrom: { fieldRef: { fieldPath: spec.nodeName } }
          +              value: worker-1
    - says: Starts the installer but keeps the wrong directory, although the nodes must become Ready
      edits:
        network.yaml: |
          -          hostPath: { path: /etc/cni/net.d }
          +          hostPath: { path: /etc/cni }
    - says: Swaps two ranges in the ConfigMap, although the ConfigMap is correct
      edits:
        network.yaml: |
          -  worker-2: 10.244.1.0/24
          -  worker-3: 10.244.2.0/24
          +  worker-2: 10.244.2.0/24
          +  worker-3: 10.244.1.0/24
    - says: Gives each node only half of its Pod CIDR from the ConfigMap
      edits:
        network.yaml: |
          -            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist > /node/10-pods.conflist; sleep 1000000
          +            - sed "s,RANGE,$(cat /config/$NODE)," /config/10-pods.conflist | sed s,/24,/25, > /node/10-pods.conflist; sleep 1000000
    - says: Also redefines web with another readiness probe, although web must not change
      edits:
        network.yaml: |
          +---
          +apiVersion: apps/v1
          +kind: Deployment
          +metadata:
          +  name: web
          +spec:
          +  replicas: 3
          +  selector:
          +    matchLabels: { app: web }
          +  template:
          +    metadata:
          +      labels: { app: web }
          +    spec:
          +      containers:
          +        - name: web
          +          image: workbook.example/web-app:1.0
          +          readinessProbe:
          +            tcpSocket: { port: 8080 }
          +            periodSeconds: 1
          +---
          +apiVersion: v1
          +kind: Service
          +metadata:
          +  name: web
          +spec:
          +  selector: { app: web }
          +  ports:
          +    - port: 8080

redundant:
  nodes-ready: a node without a network configuration also lacks its Pod CIDR; this check names the first symptom
  web-runs: says how far the repair has come; Pods follow their nodes
  web-answers: "the behaviour that it is all for: addresses and routes"
  same-app: "a guard: web is not to blame"
evidence:
  missing: { recording: test/parity/data/keys/real-pods.txt }
  web: { recording: test/parity/data/keys/real-pods.txt }
