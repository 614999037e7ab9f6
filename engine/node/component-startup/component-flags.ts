// The flags that the control plane components accept. Checked against `--help` of the 1.34.3 binaries and of etcd 3.5; the families also cover later flags.
import { usageText } from "../../foundations/formats/usage-text.ts";

const SERVING =
  "allow-metric-labels allow-metric-labels-manifest bind-address cert-dir client-ca-file contention-profiling disable-http2-serving disabled-metrics emulated-version " +
  "feature-gates help http2-max-streams-per-connection log-* logging-format min-compatibility-version permit-address-sharing permit-port-sharing profiling " +
  "requestheader-allowed-names requestheader-client-ca-file requestheader-extra-headers-prefix requestheader-group-headers requestheader-uid-headers " +
  "requestheader-username-headers secure-port show-hidden-metrics-for-version tls-cert-file tls-cipher-suites tls-curve-preferences tls-min-version " +
  "tls-private-key-file tls-sni-cert-key v version vmodule";

const CLIENT =
  "authentication-kubeconfig authentication-skip-lookup authentication-token-webhook-cache-ttl authentication-tolerate-lookup-failure " +
  "authorization-always-allow-paths authorization-kubeconfig authorization-webhook-* kube-api-* kubeconfig leader-elect leader-elect-* master";

const API_SERVER =
  "admission-control admission-control-config-file advertise-address aggregator-reject-forwarding-redirect allow-privileged anonymous-auth api-audiences apiserver-count " +
  "audit-log-* audit-policy-file audit-webhook-* authentication-config authentication-token-webhook-* authorization-config authorization-mode " +
  "authorization-policy-file authorization-webhook-* coordinated-leadership-* cors-allowed-origins debug-socket-path default-* delete-collection-workers " +
  "disable-admission-plugins egress-selector-config-file emulation-forward-compatible enable-admission-plugins enable-aggregator-routing " +
  "enable-bootstrap-token-auth enable-garbage-collector enable-logs-handler enable-priority-and-fairness encryption-provider-config " +
  "encryption-provider-config-automatic-reload endpoint-reconciler-type etcd-cafile etcd-certfile etcd-compaction-interval etcd-count-metric-poll-period " +
  "etcd-db-metric-poll-interval etcd-healthcheck-timeout etcd-keyfile etcd-prefix etcd-readycheck-timeout etcd-servers etcd-servers-overrides event-ttl " +
  "external-hostname goaway-chance kubelet-certificate-authority kubelet-client-certificate kubelet-client-key kubelet-port kubelet-preferred-address-types kubelet-read-only-port " +
  "kubelet-timeout kubernetes-service-node-port lease-reuse-duration-seconds livez-grace-period max-* min-request-timeout oidc-* peer-* proxy-client-cert-file " +
  "proxy-client-key-file request-timeout runtime-config runtime-config-* service-account-extend-token-expiration service-account-issuer " +
  "service-account-jwks-uri service-account-key-file service-account-lookup service-account-max-token-expiration service-account-signing-endpoint " +
  "service-account-signing-key-file service-cluster-ip-range service-node-port-range shutdown-* storage-* strict-transport-security-directives " +
  "token-auth-file tracing-config-file watch-cache watch-cache-sizes";

const CONTROLLER_MANAGER =
  "allocate-node-cidrs allow-untagged-cloud attach-detach-reconcile-sync-period cidr-allocator-type cloud-* cluster-cidr cluster-name cluster-signing-* concurrent-* " +
  "configure-cloud-routes controller-* controllers disable-* enable-* endpoint-updates-batch-period endpointslice-updates-batch-period " +
  "external-cloud-volume-plugin flex-volume-plugin-dir horizontal-pod-autoscaler-* large-cluster-size-threshold leader-migration-config " +
  "legacy-service-account-token-clean-up-period max-endpoints-per-slice min-resync-period mirroring-* namespace-sync-period node-cidr-mask-size* " +
  "node-eviction-rate node-monitor-grace-period node-monitor-period node-startup-grace-period pv-recycler-* pvclaimbinder-sync-period " +
  "resource-quota-sync-period root-ca-file route-reconciliation-period secondary-node-eviction-rate service-account-private-key-file " +
  "service-cluster-ip-range terminated-pod-gc-threshold unhealthy-zone-threshold use-service-account-credentials";

const ETCD =
  "advertise-client-urls auth-token* auto-compaction-* auto-tls backend-* bcrypt-cost cert-file cipher-suites client-cert-* client-crl-file client-key-file compact* " +
  "config-file corrupt-check-time cors data-dir discovery* distributed-tracing-* election-timeout enable-* experimental-* feature-gates force-new-cluster grpc-* " +
  "heartbeat-interval host-whitelist initial-advertise-peer-urls initial-cluster initial-cluster-state initial-cluster-token initial-election-tick-advance " +
  "key-file listen-client-http-urls listen-client-urls listen-metrics-urls listen-peer-urls log-* logger max-* metrics name peer-* pre-vote " +
  "bootstrap-defrag-threshold-megabytes downgrade-check-time help lease-* memory-mlock raft-* v2-deprecation version " +
  "quota-backend-bytes self-signed-cert-validity snapshot-* socket-* strict-reconfig-check tls-* trusted-ca-file unsafe-no-fsync wal-dir warning-* watch-progress-notify-interval";

/** From the kubelet's command line reference. */
const KUBELET =
  "address allowed-unsafe-sysctls anonymous-auth application-metrics-count-limit authentication-token-webhook* authorization-mode authorization-webhook-* boot-id-file " +
  "bootstrap-kubeconfig cert-dir cgroup-* cgroups-per-qos client-ca-file cloud-provider cluster-dns cluster-domain config config-dir container-* containerd* " +
  "contention-profiling cpu-* enable-* enforce-node-allocatable event-* eviction-* exit-on-lock-contention experimental-* fail-cgroupv1 fail-swap-on feature-gates " +
  "file-check-frequency hairpin-mode healthz-* hostname-override housekeeping-interval http-check-frequency image-* kernel-memcg-notification kube-api-* kube-reserved* " +
  "kubeconfig kubelet-cgroups local-storage-capacity-isolation lock-file log-* logging-format make-iptables-util-chains manifest-url* max-open-files max-pods " +
  "maximum-dead-containers* memory-manager-policy minimum-* node-ip node-labels node-status-* oom-score-adj pod-cidr pod-manifest-path pod-max-pids pods-per-core port " +
  "protect-kernel-defaults provider-id qos-reserved read-only-port register-* registry-* reserved-* resolv-conf root-dir rotate-* runonce runtime-* seccomp-default " +
  "serialize-image-pulls streaming-connection-idle-timeout sync-frequency system-* tls-* topology-manager-* v vmodule volume-*";

/** By component. A trailing `*` covers a family of flags. */
const FLAGS: Readonly<Record<string, string>> = {
  "kube-apiserver": `${SERVING} ${API_SERVER}`,
  "kube-controller-manager": `${SERVING} ${CLIENT} ${CONTROLLER_MANAGER}`,
  "kube-scheduler": `${SERVING} ${CLIENT} config pod-max-in-unschedulable-pods-duration write-config-to`,
  etcd: ETCD,
  kubelet: KUBELET,
};

export function helpOf(component: string): string {
  return usageText({
    usage: [`${component} [OPTION]...`],
    about:
      "It accepts these flags, but not all have an effect here, and their defaults are not shown. A * covers several.",
    options: (FLAGS[component] ?? "")
      .split(" ")
      .toSorted()
      .map((flag) => `--${flag}`),
  });
}

export function acceptsFlag(component: string, flag: string): boolean {
  return (FLAGS[component] ?? "")
    .split(" ")
    .some((known) => (known.endsWith("*") ? flag.startsWith(known.slice(0, -1)) : flag === known));
}

export type Flags = ReadonlyMap<string, string>;

/** Repeating one of these adds to its list. Source: the flags of type `strings` in the components' help. */
const LIST_FLAGS: readonly string[] =
  "api-audiences authorization-mode controllers disable-admission-plugins enable-admission-plugins etcd-servers tls-cipher-suites".split(
    " ",
  );

/** The last value of a repeated flag counts, unless it is one of `lists`. */
export function parseFlags(args: readonly string[], lists: readonly string[] = LIST_FLAGS): Flags {
  const flags = new Map<string, string>();
  for (const [index, word] of args.entries()) {
    const [, name, attached] = /^--?([^=]+)(?:=(.*))?$/s.exec(word) ?? [];
    if (name === undefined) continue;
    const next = args[index + 1] ?? "-";
    const value = attached ?? (next.startsWith("-") ? "true" : next);
    const earlier = lists.includes(name) ? flags.get(name) : undefined;
    flags.set(name, earlier === undefined ? value : `${earlier},${value}`);
  }
  return flags;
}

/** The items of a flag whose value is a comma-separated list. */
export function listFlag(flags: Flags, name: string): readonly string[] {
  return (flags.get(name) ?? "")
    .split(",")
    .map((item) => item.trim())
    .filter((item) => item !== "");
}

/** Returns the first argument that is neither a flag nor the value of the flag before it. */
export function findPositionalArgument(args: readonly string[]): string | undefined {
  return args.find((word, at) => !word.startsWith("-") && !/^-[^=]+$/.test(args[at - 1] ?? ""));
}
