schema: workbook.lab/v2
version: 3
seed: 73
answer: commands
kind: fault injection
claims: [000-55, 003-190]
simulatedOnly: commands
cluster: { workers: 1, nodes: { worker-1: { podCidr: 10.22.0.0/28 } } }
setUp:
  - kubectl apply -f web.yaml
  - kubectl rollout status deployment/web --timeout=120s
  - ssh worker-1 'printf "5d0c4f1b4f1b0c4fb1f4c0d55d0c4f1b4f1b0c4fb1f4c0d55d0c4f1b4f1b0c4f\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.8; printf "c81e7a307a301e7a03a7e18cc81e7a307a301e7a03a7e18cc81e7a307a301e7a\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.9; printf "0fb2946d946db294d6492bf00fb2946d946db294d6492bf00fb2946d946db294\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.10; printf "e6a1d85cd85ca1d8c58d1a6ee6a1d85cd85ca1d8c58d1a6ee6a1d85cd85ca1d8\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.11; printf "79d3b60eb60ed3b6e06b3d9779d3b60eb60ed3b6e06b3d9779d3b60eb60ed3b6\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.12; printf "a45fc217c2175fc2712cf54aa45fc217c2175fc2712cf54aa45fc217c2175fc2\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.13; printf "2b8e90fd90fd8e90df09e8b22b8e90fd90fd8e90df09e8b22b8e90fd90fd8e90\r\neth0" > /var/lib/cni/networks/containerd-net/10.22.0.14'
  - kubectl scale deployment web --replicas=8
  - sleep 20
durationSeconds: 90

foundInCluster: [step]
predictions:
  - { id: step, kind: choice, options: [node, limit, address, image] }

picture:
  view: pool
  of: pod-addresses
  needs: [web]
  replicas: 8
  facts:
    files:
      source: worker-1
      value: [last_reserved_ip, containerd-net/10]
      look: ssh worker-1 ls -R /var/lib/cni
      hides: [reservations]

checks:
  - { id: step, prediction: step, diagnoses: [{ answer: limit, misconception: cni/the-limit-is-max-pods }] }
  - { id: runs, points: 3, code: true }
  - { id: clean, points: 2, code: true }
  - { id: untouched, points: 2, guard: true, critical: true, code: true }
  - { id: single, points: 2, guard: true, critical: true, code: true }

replies:
  harms: [clean/too-much, runs/scaled]
  mayBreak: ["Unit worker-1:kubelet"]
  milestones:
    - check: clean
      message: stale
      command: ssh worker-1 'cd /var/lib/cni/networks/containerd-net; for file in 10.*; do crictl pods -q | grep -q "$(head -n 1 $file | tr -d "\r")" || echo $file; done | wc -l'
      cel: stdout == "0"
      observed: stdout
