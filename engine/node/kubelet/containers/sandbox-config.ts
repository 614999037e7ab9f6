import type { KubeletFileSettings } from "../../../api/kubelet-configuration.ts";
import type { Pod } from "../pod-type.ts";
import type { SandboxConfig, VolumeContent } from "../../container-runtime/cri.ts";
import { wholeValue } from "../../../api/quantity.ts";
import type { JobInput } from "../pod-worker/job.ts";
import { memoryLimitOf } from "./pod-resources.ts";

/** Builds the CRI configuration for a Pod's sandbox and volumes. */
export function sandboxConfigOf(
  { pod, settings }: JobInput,
  {
    attempt,
    volumes,
    runtimeHandler,
  }: {
    readonly attempt: number;
    readonly volumes: readonly VolumeContent[];
    readonly runtimeHandler: string | undefined;
  },
): SandboxConfig {
  const { name, namespace, uid, labels } = pod.metadata;
  return {
    uid,
    name,
    namespace,
    attempt,
    ...(labels && { labels }),
    ...namesOf(pod, settings.node.name),
    ...(runtimeHandler === undefined ? {} : { runtimeHandler }),
    ...memoryLimitOf(pod),
    ...bandwidthOf(pod),
    ...portMappingsOf(pod),
    isHostNetwork: pod.spec.hostNetwork === true,
    isProcessNamespaceShared: pod.spec.shareProcessNamespace === true || pod.spec.hostPID === true,
    ...(pod.spec.hostPID === true ? { isHostPid: true } : {}),
    ...(pod.spec.hostIPC === true ? { isHostIpc: true } : {}),
    ...(pod.spec.hostUsers === false ? { isHostUser: false } : {}),
    ...(pod.spec.securityContext?.fsGroup === undefined ? {} : { volumeGroup: pod.spec.securityContext.fsGroup }),
    volumes,
    resolvConf: resolvConfOf(pod, settings.fromFile ?? {}),
    hostAliases: (pod.spec.hostAliases ?? []).map((alias) => `${alias.ip}\t${(alias.hostnames ?? []).join("\t")}`),
  };
}

/** Source: pkg/kubelet/kuberuntime/kuberuntime_sandbox.go, which leaves out the ports of init containers. */
function portMappingsOf({ spec }: Pod): Pick<SandboxConfig, "portMappings"> {
  const portMappings = (spec.hostNetwork === true ? [] : spec.containers)
    .flatMap(({ ports = [] }) => ports)
    .flatMap(({ hostPort = 0, containerPort, protocol = "TCP", hostIP }) =>
      hostPort === 0 ? [] : [{ hostPort, containerPort, protocol: protocol.toLowerCase(), hostIP }],
    );
  return portMappings.length === 0 ? {} : { portMappings };
}

/** Source: kubernetes pkg/util/bandwidth/utils.go; the runtime allows any burst, containerd internal/cri/server/sandbox_run.go toCNIBandWidth. */
function bandwidthOf({ metadata: { annotations = {} } }: Pod): Pick<SandboxConfig, "bandwidth"> {
  const sides = ["ingress", "egress"].flatMap((side) => {
    const text = annotations[`kubernetes.io/${side}-bandwidth`];
    if (text === undefined) return [];
    return [
      [`${side}Rate`, wholeValue(text)],
      [`${side}Burst`, 2 ** 32 - 1],
    ] as const;
  });
  return sides.length === 0 ? {} : { bandwidth: Object.fromEntries(sides) };
}

/**
 * The hostname defaults to the Pod's name, truncated to 63 characters. A subdomain adds a domain, which
 * setHostnameAsFQDN appends to the hostname.
 * Source: pkg/kubelet/kubelet_pods.go GeneratePodHostNameAndDomain; test/parity/data/kubelet/28-inside-a-pod.
 */
function namesOf({ spec, metadata }: Pod, node: string): Pick<SandboxConfig, "hostname" | "domain"> {
  if (spec.hostNetwork === true) return { hostname: node };
  if (spec.hostnameOverride !== undefined) return { hostname: spec.hostnameOverride };
  const hostname = spec.hostname ?? metadata.name.slice(0, 63);
  if (spec.subdomain === undefined || spec.subdomain === "") return { hostname };
  const domain = `${spec.subdomain}.${metadata.namespace ?? "default"}.svc.cluster.local`;
  return { hostname: spec.setHostnameAsFQDN === true ? `${hostname}.${domain}` : hostname, domain };
}

/** The cluster's DNS address. Source: kubeadm, the tenth address of the service range. */
const CLUSTER_DNS = "10.96.0.10";

/** Source: pkg/kubelet/network/dns/dns.go; test/parity/data/kubelet/28-inside-a-pod. */
function resolvConfOf(pod: Pod, file: KubeletFileSettings): string {
  const cluster = clusterDnsOf(pod, file);
  const isCluster = cluster !== undefined;
  const searches = cluster?.searches ?? [];
  const dnsConfig = pod.spec.dnsConfig;
  const nameservers = [...(cluster?.servers ?? nodeServers(pod.spec.dnsPolicy)), ...(dnsConfig?.nameservers ?? [])];
  const options = mergeDnsOptions(isCluster ? ["ndots:5"] : [], (dnsConfig?.options ?? []).map(optionText));
  const allSearches = [...searches, ...(dnsConfig?.searches ?? [])];
  const lines = [
    ...(allSearches.length === 0 ? [] : [`search ${allSearches.join(" ")}`]),
    ...nameservers.map((it) => `nameserver ${it}`),
  ];
  return `${[...lines, ...(options.length === 0 ? [] : [`options ${options.join(" ")}`])].join("\n")}\n`;
}

/** Undefined for a Pod that does not use the cluster's DNS. */
function clusterDnsOf(
  { spec, metadata }: Pod,
  { clusterDNS: servers = [CLUSTER_DNS], clusterDomain: domain = "cluster.local" }: KubeletFileSettings,
): Readonly<Record<"servers" | "searches", readonly string[]>> | undefined {
  const policy = spec.dnsPolicy ?? "ClusterFirst";
  const isCluster = policy === "ClusterFirstWithHostNet" || (policy === "ClusterFirst" && spec.hostNetwork !== true);
  if (!isCluster || servers.length === 0) return undefined;
  return {
    servers,
    searches: domain === "" ? [] : [`${metadata.namespace ?? "default"}.svc.${domain}`, `svc.${domain}`, domain],
  };
}

/** A Pod that does not use the cluster's DNS uses the node's name server. */
function nodeServers(policy: string | undefined): readonly string[] {
  return policy === "None" ? [] : ["172.18.0.1"];
}

/** A Pod's option replaces the default with the same name. Source: pkg/kubelet/network/dns/dns.go mergeDNSOptions. */
function mergeDnsOptions(defaults: readonly string[], overrides: readonly string[]): readonly string[] {
  const byName = new Map([...defaults, ...overrides].map((option) => [option.replace(/:.*$/, ""), option] as const));
  return [...byName.values()];
}

function optionText({ name = "", value }: { readonly name?: string; readonly value?: string }): string {
  return value === undefined ? name : `${name}:${value}`;
}
