# The parts that the page's worker loads on demand. See "The worker" in docs/contributing/architecture.md.
#
# modules: the part is loaded when an export of one of these is first used. It also has the modules that only they import.
# preloadFor: the page fetches the part in advance for each lab and chapter that mentions one of these words.
#
# Other modules may import the functions, plain objects, numbers and strings of a listed module. They must not use the
# first two at their top level, which would load the part at once, or compare them by identity, because they get stubs.

# kubectl

describe:
  modules: [engine/clients/kubectl/describe/index.ts]
  preloadFor: describe
verbs:
  modules:
    - engine/clients/kubectl/verbs/edit.ts
    - engine/clients/kubectl/verbs/get-raw.ts
    - engine/clients/kubectl/verbs/rare-verbs.ts
    - engine/clients/kubectl/verbs/raw.ts
    - engine/clients/kubectl/verbs/server-side-migration.ts
    - engine/control-plane/apiserver/admission/pod-resize-validator/check-node.ts
    - engine/control-plane/apiserver/openapi/openapi.ts
    - engine/control-plane/apiserver/subresources/eviction.ts
    - engine/node/kubelet/server/port-forward.ts
  preloadFor: >-
    auth cordon uncordon drain taint top debug port-forward set-context use-context clusterip explain edit cp --raw --server-side --subresource InPlaceOrRecreate
go-template:
  modules: [engine/clients/kubectl/printers/go-template.ts]
  preloadFor: go-template helm docker podman
kustomize:
  modules: [engine/clients/kubectl/kustomize/build.ts]
  preloadFor: kustomization

# The control plane and add-ons

kinds:
  modules: [engine/control-plane/apiserver/registry/rare-kinds.ts]
  preloadFor: >-
    Ingress Gateway NetworkPolicy PersistentVolumeClaim StorageClass StatefulSet Job CronJob LimitRange ResourceQuota
    CustomResourceDefinition CertificateSigningRequest ingress-controller local-path-provisioner csi-driver admissionregistration
extensions:
  modules:
    [engine/control-plane/apiserver/custom/strategy.ts, engine/control-plane/apiserver/admission/invoke-webhook.ts]
  preloadFor: admissionregistration CustomResourceDefinition ingress-controller cluster-autoscaler keda vertical-pod-autoscaler
access:
  modules:
    - engine/control-plane/apiserver/admission/optional-plugins/optional-plugins.ts
    - engine/control-plane/apiserver/admission/node-restriction/protected-fields.ts
    - engine/control-plane/apiserver/admission/pod-security/configuration.ts
    - engine/control-plane/apiserver/authorization/node-reads.ts
    - engine/node/os/processes/image-review.ts
  preloadFor: kube-apiserver
component-health:
  modules: [engine/control-plane/apiserver/components/serve.ts]
  preloadFor: componentstatuses cs lease leases
audit-and-encryption:
  modules:
    - engine/control-plane/apiserver/audit/audit.ts
    - engine/control-plane/apiserver/audit/pod-security.ts
    - engine/control-plane/apiserver/encryption/encryption.ts
    - engine/control-plane/apiserver/encryption/unreadable.ts
    - engine/node/component-startup/server-files/serve.ts
  preloadFor: audit-policy-file encryption-provider-config
invalid-objects:
  modules:
    - engine/control-plane/apiserver/registry/decoding/diagnose.ts
    - engine/control-plane/apiserver/registry/decoding/go-struct.ts
    - engine/control-plane/apiserver/registry/validation/line-diff.ts
    - engine/control-plane/apiserver/writing/converter-problem.ts
yaml-slips:
  modules: [engine/api/yaml/slips/slips.ts]
controllers:
  modules:
    - engine/control-plane/controllers/cron-job/schedule.ts
    - engine/control-plane/controllers/cron-job/zone.ts
    - engine/control-plane/controllers/hpa/metrics.ts
    - engine/control-plane/controllers/job/manage.ts
    - engine/control-plane/controllers/job/track.ts
    - engine/control-plane/controllers/library/rest-mapper.ts
    - engine/control-plane/controllers/stateful-set/claims.ts
    - engine/node/kubelet/eviction/manager.ts
  preloadFor: Job CronJob StatefulSet HorizontalPodAutoscaler autoscale keda
cel:
  modules: [engine/control-plane/apiserver/cel/cel.ts]
  preloadFor: cel ingress-controller
regexp:
  modules: [engine/foundations/formats/regexp/re2.ts]
  preloadFor: crictl helm ingress-controller findAll prometheus
front:
  modules: [engine/addons/front.ts, engine/addons/aws-load-balancer/rules.ts]
  preloadFor: loadBalancers ingress-controller
operators:
  modules: [engine/addons/operators.ts]
  preloadFor: metrics-server local-path-provisioner csi-driver cluster-autoscaler keda vertical-pod-autoscaler second-scheduler network-disk
flux:
  modules: [engine/addons/flux/flux.ts, engine/addons/flux/manifests.ts]
  preloadFor: flux
prometheus:
  modules:
    - engine/addons/prometheus/dashboard.ts
    - engine/addons/prometheus/manifests.ts
    - engine/addons/prometheus/promql/query.ts
    - engine/addons/prometheus/promql/rules.ts
    - engine/cluster/monitoring/promtool.ts
    - engine/cluster/monitoring/server.ts
    - engine/cluster/queries/monitoring.ts
    - engine/cluster/views/metrics-view.ts
    - engine/node/os/connections/meter.ts
  preloadFor: prometheus promtool

# Nodes and containers

shell:
  modules:
    - engine/clients/laptop/missing-programs.ts
    - engine/foundations/posix/arithmetic.ts
    - engine/foundations/posix/shell/receive-signal.ts
    - engine/foundations/posix/text/checksum.ts
    - engine/foundations/posix/text/dump.ts
    - engine/foundations/posix/usage/usage.ts
    - engine/foundations/posix/web/curl.ts
    - engine/node/applications/nginx/workers.ts
    - engine/node/container-runtime/attached-lines.ts
    - engine/node/os/applets/bind-nslookup.ts
    - engine/node/os/applets/name-applets.ts
    - engine/node/os/applets/netcat.ts
    - engine/node/os/system/shell.ts
    - engine/node/os/shell/shell.ts
  preloadFor: ssh exec sh curl wget nc nslookup dig kubeadm
sessions:
  modules: [engine/clients/laptop/remote-session.ts]
  preloadFor: ssh -it -ti attach
tls-handshake:
  modules:
    [engine/node/os/connections/served-tls.ts, engine/api/x509/handshake.ts, engine/foundations/posix/web/s-client.ts]
  preloadFor: cacert s_client
proxies:
  modules: [engine/node/applications/haproxy/start.ts, engine/node/applications/reverse-proxy/relay.ts]
  preloadFor: haproxy proxy_pass
network:
  modules:
    - engine/node/os/network-tools/tools.ts
    - engine/cluster/queries/node-network.ts
    - engine/node/container-runtime/captured-probes.ts
    - engine/node/os/connections/payloads.ts
    - engine/node/os/processes/bind-address.ts
  preloadFor: iptables iptables-save ipvsadm conntrack ping tcpdump traceroute tracepath ifconfig sysctl bridge netns veth cni enforced
proxy-modes:
  modules:
    - engine/network/kube-proxy/ipvs/rules.ts
    - engine/network/kube-proxy/ipvs/virtual-servers.ts
    - engine/network/kube-proxy/nftables/ruleset.ts
    - engine/network/kube-proxy/nftables/service-chains.ts
    - engine/network/kube-proxy/nftables/tables.ts
  preloadFor: ipvs nftables
static-pods:
  modules:
    - engine/api/kubeadm/former-probes.ts
    - engine/api/kubeadm/static-pods.ts
    - engine/node/os/processes/secure-port.ts
  preloadFor: kubeadm manifests hasMetricsPod
kubeadm:
  modules: [engine/node/component-startup/index.ts, engine/api/x509/openssl.ts]
  preloadFor: kubeadm openssl crictl systemctl etcdctl host-local cluster-autoscaler
node:
  modules:
    - engine/clients/laptop/dial.ts
    - engine/clients/laptop/remote-client.ts
    - engine/node/os/system/client-reports.ts
    - engine/node/os/system/lines.ts
    - engine/node/os/system/node-tools.ts
    - engine/node/os/system/services.ts
  preloadFor: ssh crictl systemctl journalctl ps
node-ports:
  modules:
    - engine/node/kubelet/server/inspection.ts
    - engine/node/kubelet/server/screen.ts
    - engine/node/os/connections/bound-addresses.ts
    - engine/node/os/connections/kubelet-access.ts
    - engine/node/os/connections/node-ports.ts
    - engine/node/os/system/sockets.ts
  preloadFor: ssh hostNetwork configz
confinement:
  modules:
    - engine/node/container-runtime/seccomp-profile.ts
    - engine/node/os/files/foreign-processes.ts
    - engine/node/os/processes/host-processes.ts
    - engine/node/os/processes/seccomp.ts
    - engine/node/os/shell/enter-namespaces.ts
    - engine/node/os/system/chroot.ts
  preloadFor: hostPID shareProcessNamespace localhostProfile nsenter chroot
installation:
  modules: [engine/node/os/packages/index.ts]
  preloadFor: apt-get apt-mark modprobe swapoff reboot
applications:
  modules: [engine/node/applications/web/index.ts]
  preloadFor: psql redis-cli replicaof postgres storefront metrics-store
databases:
  modules: [engine/node/applications/databases/start.ts]
  preloadFor: redis postgres mysql
backups:
  modules: [engine/node/applications/databases/pg-dump.ts, engine/node/applications/databases/pg-restore.ts]
  preloadFor: pg_dump pg_restore
tea-shop:
  modules:
    - engine/cluster/tea-shop/customers.ts
    - engine/cluster/tea-shop/health.ts
    - engine/cluster/tea-shop/ledger.ts
    - engine/cluster/tea-shop/orders.ts
    - engine/cluster/tea-shop/quiet-orders.ts
    - engine/cluster/tea-shop/redis-servers.ts
    - engine/cluster/tea-shop/start-customers.ts
    - engine/node/applications/tea-shop/known-routes.ts
    - engine/node/applications/tea-shop/serve.ts
    - engine/node/applications/tea-shop/start.ts
    - engine/node/applications/tea-shop/turn.ts
  preloadFor: tea-shop
start-progress:
  modules: [engine/node/os/processes/start-progress.ts]
  preloadFor: RECORDS
query-load:
  modules: [engine/network/dns/load.ts, engine/node/os/connections/query-load.ts]
  preloadFor: storefront

# Other programs

usage-pages:
  modules: [engine/clients/laptop/help.ts, engine/foundations/posix/usage/help.ts]
sed:
  modules: [engine/foundations/posix/text/sed-script.ts, engine/foundations/posix/text/sed-run.ts]
  preloadFor: sed
files:
  modules: [engine/foundations/posix/files/find.ts, engine/clients/laptop/scp.ts]
  preloadFor: find scp
ipcalc:
  modules: [engine/node/os/applets/busybox-ipcalc.ts, engine/node/os/applets/debian-ipcalc.ts]
  preloadFor: ipcalc
etcdctl:
  modules: [engine/clients/etcdctl/etcd-tools.ts]
  preloadFor: etcdctl etcdutl
compression:
  modules: [engine/foundations/formats/gzip.ts]
  preloadFor: helm
archives:
  modules: [engine/foundations/posix/files/gzip.ts, engine/foundations/posix/files/tar.ts]
  preloadFor: tar gzip gunzip zcat
helm:
  modules: [engine/clients/helm/helm.ts]
  preloadFor: helm
docker:
  modules: [engine/clients/docker/docker.ts, engine/node/container-runtime/registry/index.ts]
  preloadFor: docker podman
flux-command:
  modules: [engine/clients/flux/flux.ts]
  preloadFor: flux
git:
  modules: [engine/clients/git/git.ts, engine/network/external/git-server.ts]
  preloadFor: git.workbook
jq:
  modules: [engine/foundations/posix/jq/jq.ts, engine/foundations/posix/awk/awk.ts]
  preloadFor: jq awk
yq:
  modules: [engine/foundations/posix/yq/yq.ts]
  preloadFor: yq
programs:
  modules: [engine/clients/laptop/learner-program.ts]
  preloadFor: api.get api.list api.create api.update api.patch
typescript:
  modules: [engine/foundations/javascript/typescript-syntax.ts]

# The pages

views:
  modules:
    - engine/cluster/views/charts-view.ts
    - engine/cluster/views/network-view.ts
    - engine/cluster/views/object-view.ts
    - engine/cluster/views/pod-view.ts
    - engine/cluster/views/raft-view.ts
    - engine/cluster/views/scheduler-view.ts
    - engine/cluster/views/timeline-view.ts
etcd-view:
  modules: [engine/cluster/text/raft-text.ts, engine/cluster/views/etcd-view.ts]
  preloadFor: etcd
browser:
  modules: [src/pictures/worker/browser/browser-view.ts]
explorables:
  modules: [src/pictures/worker/explorable/serve.ts]
practice:
  modules:
    [
      src/runtime/simulation/labs/generated-labs.ts,
      src/features/incident/worker/incidents.ts,
      src/features/exam/worker/exams.ts,
      engine/cluster/faults/skip-time.ts,
    ]
picture-of-fault:
  modules: [src/features/incident/worker/fault-picture.ts]
assignment:
  modules: [src/features/assignment/worker/replay-work.ts]
drill:
  modules: [src/features/drill/worker/serve.ts]
pictures-of-labs:
  modules: [src/pictures/worker/lab-picture/serve.ts]
projects:
  modules:
    [
      labs/format/stages/build-stage.ts,
      labs/grading/answer-files.ts,
      src/runtime/simulation/labs/stage-check.ts,
      src/features/project/worker/year.ts,
      src/runtime/simulation/project-files.ts,
    ]
quiz:
  modules: [src/features/quiz/worker/serve.ts, src/runtime/simulation/labs/question-cluster.ts]
quiz-pictures:
  modules: [src/features/quiz/worker/draw-run.ts]
failed-run:
  modules:
    - src/runtime/simulation/failed-run.ts
    - labs/grading/replay/step-into.ts
    - labs/grading/replay/harm.ts
    - labs/format/shop/outages.ts
failure-clip:
  modules: [src/workbench/worker/failure-clip.ts]
custom-labs:
  modules: [src/runtime/simulation/labs/custom-lab.ts]

# Each reader in src/pictures/drawings is a part too, which is named `NAME-drawing`.
drawings:
  modules: [src/pictures/drawings/read.ts]
