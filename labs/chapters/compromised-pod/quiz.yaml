# cspell:ignore Privs
read-only-mount:
  kind: predict-run
  options: [none, own, node]
  right: node
  misconceptions: { none: read-only-is-harmless }
  section: the-node
  run:
    cluster: &cluster { nodes: [{ name: worker-1, images: all }] }
    commands:
      - kubectl create namespace bank; sleep 1; kubectl create secret generic key -n bank --from-literal=key=swordfish
      - >-
        kubectl run ledger -n bank --image=nginx:1.27 --override-type=strategic
        --overrides='{"spec":{"volumes":[{"name":"key","secret":{"secretName":"key"}}],"containers":[{"name":"ledger","volumeMounts":[{"name":"key","mountPath":"/key"}]}]}}'
      - >-
        kubectl run agent --image=nginx:1.27 --override-type=strategic
        --overrides='{"spec":{"volumes":[{"name":"host","hostPath":{"path":"/"}}],"containers":[{"name":"agent","volumeMounts":[{"name":"host","mountPath":"/host","readOnly":true}]}]}}'
      - sleep 5
      - kubectl exec agent -- sh -c 'cat /host/var/lib/kubelet/pods/*/volumes/*secret/key/key'
    matches: ^swordfish$
read-the-status:
  options: [privileged, plain, hardened]
  right: plain
  section: the-kernel
  run:
    cluster: *cluster
    commands:
      - kubectl run web --image=nginx:1.27
      - sleep 5
      - kubectl exec web -- grep -E 'CapEff|NoNewPrivs|Seccomp:' /proc/1/status
    matches: CapEff:\s00000000a80425fb\sNoNewPrivs:\s0\sSeccomp:\s0
privileged-with-profile:
  kind: predict-run
  options: [filtered, rejected, unfiltered]
  right: unfiltered
  section: the-node
  run:
    cluster: *cluster
    commands:
      - kubectl run web --image=nginx:1.27 --privileged --overrides='{"spec":{"securityContext":{"seccompProfile":{"type":"RuntimeDefault"}}}}'
      - sleep 5
      - "kubectl exec web -- grep Seccomp: /proc/1/status"
    matches: Seccomp:\s0
label-after-the-pod:
  kind: predict-run
  options: [evicted, stays, refused]
  right: stays
  misconceptions: { evicted: admission-removes-pods }
  section: keep-the-openings-closed
  run:
    cluster: *cluster
    commands:
      - kubectl run debug --image=nginx:1.27 --privileged
      - sleep 5
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
      - sleep 60
      - kubectl get pod debug
    matches: 1/1 +Running
kubelet-replies:
  source: https://kubernetes.io/docs/reference/access-authn-authz/kubelet-authn-authz/
  options: [policy, kubelet, api]
  right: kubelet
  section: the-network
still-admitted:
  source: https://kubernetes.io/docs/concepts/security/pod-security-standards/
  options: [path, token, root]
  right: token
  section: keep-the-openings-closed
group-binding:
  kind: predict-run
  options: [both, own, group]
  right: both
  misconceptions: { own: only-named-bindings-count }
  section: the-token
  run:
    cluster: *cluster
    commands:
      - kubectl create serviceaccount shop
      - kubectl create role settings --verb=get --resource=configmaps
      - kubectl create rolebinding shop --role=settings --serviceaccount=default:shop
      - kubectl create role passwords --verb=get --resource=secrets
      - kubectl create rolebinding everyone --role=passwords --group=system:serviceaccounts
      - for kind in configmaps secrets; do kubectl auth can-i get $kind --as=system:serviceaccount:default:shop; done
    matches: ^yes\s+yes
edited-profile:
  kind: predict-run
  options: [succeeds, refused, killed]
  right: succeeds
  misconceptions: { refused: profiles-are-reloaded }
  section: seccomp
  run:
    cluster: *cluster
    commands:
      - >-
        echo '{"defaultAction":"SCMP_ACT_ALLOW","syscalls":[{"names":["mkdir","mkdirat"],"action":"SCMP_ACT_LOG"}]}' |
        ssh worker-1 'mkdir -p /var/lib/kubelet/seccomp; cat > /var/lib/kubelet/seccomp/shop.json'
      - >-
        kubectl run shop --image=busybox:1.37
        --overrides='{"spec":{"securityContext":{"seccompProfile":{"type":"Localhost","localhostProfile":"shop.json"}}}}' -- sleep 3600
      - sleep 5
      - ssh worker-1 sed -i s/LOG/ERRNO/ /var/lib/kubelet/seccomp/shop.json
      - sleep 60
      - kubectl exec shop -- sh -c 'mkdir /tmp/tools && echo created'
    matches: ^created
rejected-template:
  kind: predict-run
  options: [deployment, pods, pending]
  right: pods
  section: pod-security#limit-privileges-pod-security
  run:
    cluster: *cluster
    commands:
      - kubectl label namespace default pod-security.kubernetes.io/enforce=restricted
      - kubectl create deployment shop --image=nginx:1.27
      - sleep 5
      - kubectl get deployments,pods -o name
    matches: ^deployment.apps/shop\s*$
stolen-token:
  source: https://kubernetes.io/docs/reference/access-authn-authz/rbac/
  options: [binding, policy, level]
  right: binding
  section: the-token
