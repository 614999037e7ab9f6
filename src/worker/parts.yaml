# The parts that the page's worker loads on demand. See "The worker's parts" in docs/contributing/architecture.md.
#
# modules: the part is loaded when an export of one of these is first used. It also has the modules that only they import.
# preloadFor: the page fetches the part in advance for each lab and chapter that mentions one of these words.

# kubectl

describe:
  modules: [engine/kubectl/describe/index.ts]
  preloadFor: describe
verbs:
  modules: [engine/kubectl/verbs/rare-verbs.ts, engine/apiserver/openapi/openapi.ts]
  preloadFor: auth cordon uncordon drain taint top debug port-forward set-context use-context clusterip explain edit cp
kustomize:
  modules: [engine/kubectl/kustomize/build.ts]
  preloadFor: kustomization

# The control plane and add-ons

kinds:
  modules: [engine/apiserver/registry/rare-kinds.ts]
  preloadFor: >-
    Ingress Gateway NetworkPolicy PersistentVolumeClaim StorageClass StatefulSet Job CronJob LimitRange ResourceQuota
    CustomResourceDefinition CertificateSigningRequest ingress-controller local-path-provisioner csi-driver admissionregistration
extensions:
  modules: [engine/apiserver/custom/strategy.ts, engine/apiserver/admission/ask-hook.ts]
  preloadFor: admissionregistration CustomResourceDefinition ingress-controller cluster-autoscaler keda vertical-pod-autoscaler
invalid-objects:
  modules:
    - engine/apiserver/registry/diagnose.ts
    - engine/apiserver/registry/go-struct.ts
    - engine/apiserver/writing/converter-problem.ts
controllers:
  modules:
    - engine/controllers/cron-job/schedule.ts
    - engine/controllers/cron-job/zone.ts
    - engine/controllers/hpa/metrics.ts
    - engine/controllers/job/manage.ts
    - engine/kubelet/eviction/manager.ts
  preloadFor: Job CronJob HorizontalPodAutoscaler autoscale
cel:
  modules: [engine/apiserver/cel/cel.ts]
  preloadFor: cel ingress-controller
regexp:
  modules: [engine/formats/regexp/re2.ts]
  preloadFor: crictl helm ingress-controller findAll
front:
  modules: [engine/addons/front.ts]
  preloadFor: loadBalancers ingress-controller
operators:
  modules: [engine/addons/operators.ts]
  preloadFor: metrics-server local-path-provisioner csi-driver cluster-autoscaler keda vertical-pod-autoscaler second-scheduler

# Nodes and containers

shell:
  modules:
    - engine/posix/usage/usage.ts
    - engine/posix/web/curl.ts
    - engine/runtime/applets/name-applets.ts
    - engine/runtime/node/shell.ts
    - engine/runtime/shell/shell.ts
  preloadFor: ssh exec sh curl wget nslookup dig kubeadm
proxies:
  modules: [engine/runtime/haproxy/start.ts, engine/runtime/relay/relay.ts]
  preloadFor: haproxy proxy_pass
network:
  modules: [engine/runtime/packets/tools.ts, engine/cluster/node-network.ts]
  preloadFor: iptables iptables-save ipvsadm conntrack ping tcpdump traceroute sysctl bridge netns veth cni enforced
kubeadm:
  modules: [engine/runtime/pki/index.ts, engine/api/x509/openssl.ts]
  preloadFor: kubeadm openssl crictl systemctl etcdctl host-local cluster-autoscaler
node:
  modules: [engine/runtime/node/node-tools.ts, engine/runtime/node/services.ts]
  preloadFor: ssh crictl systemctl journalctl ps
installation:
  modules: [engine/runtime/installation/index.ts]
  preloadFor: apt-get apt-mark modprobe swapoff reboot
applications:
  modules: [engine/runtime/applications/index.ts]
  preloadFor: psql redis-cli postgres

# Other programs

etcdctl:
  modules: [engine/etcdctl/etcd-tools.ts]
  preloadFor: etcdctl etcdutl
helm:
  modules: [engine/helm/helm.ts]
  preloadFor: helm
docker:
  modules: [engine/docker/docker.ts, engine/runtime/registry/index.ts]
  preloadFor: docker podman
jq:
  modules: [engine/posix/jq/jq.ts, engine/posix/awk/awk.ts]
  preloadFor: jq awk
yq:
  modules: [engine/posix/yq/yq.ts]
  preloadFor: yq
programs:
  modules: [engine/shell/learner-program.ts]
  preloadFor: api.get api.list api.create api.update api.patch
typescript:
  modules: [engine/sandbox/typescript-syntax.ts]

# The pages

views:
  modules:
    - engine/cluster/charts-view.ts
    - engine/cluster/network-view.ts
    - engine/cluster/object-view.ts
    - engine/cluster/pod-view.ts
    - engine/cluster/raft-view.ts
    - engine/cluster/scheduler-view.ts
    - engine/cluster/timeline-view.ts
explorables:
  modules: [src/worker/explorable/serve.ts]
practice:
  modules: [src/worker/generated-labs.ts, src/worker/incidents.ts, src/worker/exams.ts]
custom-labs:
  modules: [src/worker/custom-lab.ts]
