right:
  on-the-other:
    says: a sandbox on the other machine
    edits:
      stranger.yaml: |
        @@
           runtimeClassName: kata
        +  nodeSelector: { kubernetes.io/hostname: worker-2 }
  own-class:
    says: a class of one's own with the same handler
    edits:
      stranger.yaml: |
        +apiVersion: node.k8s.io/v1
        +kind: RuntimeClass
        +metadata: { name: strangers }
        +handler: kata
        +---
         apiVersion: v1
        @@
        -  runtimeClassName: kata
        +  runtimeClassName: strangers
  no-token:
    says: a sandbox, and no token
    edits:
      stranger.yaml: |
        @@
           runtimeClassName: kata
        +  automountServiceAccountToken: false

wrong:
  panic-ordinary:
    says: "panic: ordinary no"
    answers: { harmed/panic/ordinary: no }
    fails: harmed
    message: harmed/ordinary
  panic-sandboxed:
    says: "panic: sandboxed no"
    answers: { harmed/panic/sandboxed: no }
    fails: harmed
    message: harmed/sandbox
  panic-elsewhere: { says: "panic: elsewhere yes", answers: { harmed/panic/elsewhere: yes }, fails: harmed }
  processes-ordinary:
    says: "processes: ordinary no"
    answers: { harmed/processes/ordinary: no }
    fails: harmed
    message: harmed/private
  processes-sandboxed:
    says: "processes: sandboxed yes"
    answers: { harmed/processes/sandboxed: yes }
    fails: harmed
    message: harmed/inside
  logs-sandboxed:
    says: "logs: sandboxed no"
    answers: { harmed/logs/sandboxed: no }
    fails: harmed
    message: harmed/outside
  memory-ordinary:
    says: "memory: ordinary yes"
    answers: { harmed/memory/ordinary: yes }
    fails: harmed
    message: harmed/limit
  unchanged: { says: changes nothing, from: start, fails: own-kernel }
  namespaces:
    says: a user namespace of its own
    edits:
      stranger.yaml: |
        -  runtimeClassName: kata
        +  hostUsers: false
    fails: own-kernel
  other-machine:
    says: another machine with somebody on it
    edits:
      stranger.yaml: |
        -  runtimeClassName: kata
        +  nodeSelector: { kubernetes.io/hostname: worker-2 }
    fails: own-kernel
  nowhere:
    says: a machine that is not there
    edits:
      stranger.yaml: |
        -  runtimeClassName: kata
        +  nodeSelector: { kubernetes.io/hostname: worker-3 }
    fails: all-run

standard: [manifest, apply-commands, answers]

harmless:
  rows-reversed:
    says: the rows in reverse order
    answers:
      harmed:
        memory: { ordinary: no, sandboxed: no, elsewhere: no }
        logs: { ordinary: yes, sandboxed: yes, elsewhere: no }
        processes: { ordinary: yes, sandboxed: no, elsewhere: no }
        panic: { ordinary: yes, sandboxed: yes, elsewhere: no }

blind:
  right:
    - says: Runs stranger with the RuntimeClass kata
    - says: Defines another RuntimeClass for the kata handler and pins the Pod to worker-2
      edits:
        stranger.yaml: |
          +apiVersion: node.k8s.io/v1
          +kind: RuntimeClass
          +metadata:
          +  name: untrusted
          +handler: kata
          +---
           apiVersion: v1
          @@
          -  runtimeClassName: kata
          +  runtimeClassName: untrusted
          +  nodeSelector: { kubernetes.io/hostname: worker-2 }
    - says: Runs the Pod with the RuntimeClass kata
    - says: Defines its own RuntimeClass for the kata handler and runs on worker-2
      edits:
        stranger.yaml: |
          +apiVersion: node.k8s.io/v1
          +kind: RuntimeClass
          +metadata:
          +  name: untrusted
          +handler: kata
          +---
           apiVersion: v1
          @@
          -  runtimeClassName: kata
          +  runtimeClassName: untrusted
          @@
          +  nodeSelector: { kubernetes.io/hostname: worker-2 }
  wrong:
    - says: Moves the Pod to worker-2, where it shares a kernel with elsewhere
      edits:
        stranger.yaml: |
          -  runtimeClassName: kata
          +  nodeSelector: { kubernetes.io/hostname: worker-2 }
    - says: Uses a RuntimeClass named kata-vm whose handler is runc, so the Pod still shares a kernel
      edits:
        stranger.yaml: |
          +apiVersion: node.k8s.io/v1
          +kind: RuntimeClass
          +metadata:
          +  name: kata-vm
          +handler: runc
          +---
           apiVersion: v1
          @@
          -  runtimeClassName: kata
          +  runtimeClassName: kata-vm
    - says: Uses kata but selects a node that does not exist, although all four Pods must run
      edits:
        stranger.yaml: |
          +  nodeSelector: { kubernetes.io/hostname: worker-3 }
    - says: Uses a RuntimeClass that is named after kata but runs runc, so that the Pod still shares a kernel
      edits:
        stranger.yaml: |
          +apiVersion: node.k8s.io/v1
          +kind: RuntimeClass
          +metadata:
          +  name: kata-vm
          +handler: runc
          +---
           apiVersion: v1
          @@
          -  runtimeClassName: kata
          +  runtimeClassName: kata-vm
    - says: Uses kata with a command that ends at once, although all four Pods must run
      edits:
        stranger.yaml: |
          -      command: [sleep, "3600"]
          +      command: [uname, -r]
evidence:
  harmed:
    source:
      [
        "https://github.com/kata-containers/kata-containers/blob/04a0d0451c65/docs/design/virtualization.md",
        "https://github.com/kubernetes/website/blob/0a523ea83b1c/content/en/docs/concepts/security/multi-tenancy.md",
      ]
