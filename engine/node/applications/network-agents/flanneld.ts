// flanneld with --kube-subnet-mgr: it publishes its node's end of the network in annotations of the Node, and sets up a path to every node that has done the same.
// After flannel 0.26, main.go and pkg/subnet/kube. Its log has the main lines only. Not modeled: removing the entries of a deleted Node, the periodic repair of
// routes and rules, the NetworkUnavailable condition.
// Its requests to the API server do not pass the node's tables.
import { BR_NETFILTER } from "../../os/system/system.ts";
import type { Node } from "../../../api/generated/types.ts";
import { formatIpv4, parseCidr } from "../../../network/stack/address.ts";
import { randomMac } from "../../../network/stack/random-mac.ts";
import { isWithin, routeTo } from "../../../network/stack/routing.ts";
import { fileAt } from "../../os/files/file-system.ts";
import { withKlogHeader } from "../../os/system/proxy-start.ts";
import { emit } from "../../os/processes/output.ts";
import { requestApiServer } from "../../os/connections/api-server.ts";
import { API_PORT } from "../../os/connections/well-known.ts";
import { type FlannelState, type InstalledNetworkRows, NOTHING_INSTALLED } from "./agent-state.ts";
import { makeDirectory, type AgentReport, type AgentInput, environmentVariable, writeAgentFile } from "./agent.ts";
import { type FlannelConfig, parseFlannelConfig, SUBNET_MANAGER_ERROR } from "./flannel-config.ts";
import {
  flannelChains,
  type FlannelLease,
  tunnelDevice,
  VXLAN_OVERHEAD_BYTES,
  withRoute,
  withTunnelTo,
} from "./flannel-tables.ts";

const CONFIG_PATH = "/etc/kube-flannel/net-conf.json";
export const SUBNET_FILE = "/run/flannel/subnet.env";
const ANNOTATION_PREFIX = "flannel.alpha.coreos.com";
const NOT_REGISTERED = "E main.go:359] Error registering network:";

interface FlannelSetup {
  readonly installed: InstalledNetworkRows;
  readonly flannel: FlannelState;
}

export function flanneld(input: AgentInput): AgentReport {
  const { installed = NOTHING_INSTALLED, flannel } = input.state.agent ?? {};
  const running = input.isFirst || flannel === undefined ? initialize(input, installed) : { installed, flannel };
  if (typeof running === "string") return { fatal: formatLogLine(input, running) };
  const listed = callApi(input, "/api/v1/nodes");
  const nodes = typeof listed === "string" ? [] : (listed as { readonly items: readonly Node[] }).items;
  const leases = nodes.filter(({ metadata }) => metadata.name !== input.state.settings.node.name).flatMap(leaseOf);
  return { agent: leases.reduce((setup, lease) => withLease(input, setup, lease), running) };
}

function formatLogLine({ context }: AgentInput, text: string): string {
  return text.startsWith("flanneld:") ? text : withKlogHeader(text, 1, context.epochMillis + context.now);
}

function log(input: AgentInput, text: string): void {
  emit(input.context, "stderr", `${formatLogLine(input, text)}\n`);
}

/** Calls the API server as the Pod's service account. Returns the object, or an error message. */
function callApi({ state, context }: AgentInput, path: string, patch?: object): object | string {
  const token = fileAt(context.disk, "/var/run/secrets/kubernetes.io/serviceaccount/token")?.text ?? "";
  const headers = { authorization: `Bearer ${token}`, "content-type": "application/merge-patch+json" };
  const change = patch === undefined ? {} : { method: "PATCH", body: JSON.stringify(patch) };
  const response = requestApiServer(
    state,
    { kind: "http", port: API_PORT, isTls: true, path, headers, ...change },
    30_000,
    { now: 0, client: state.settings.node.ip },
  );
  if (response.kind !== "http") return `Get "https://10.96.0.1:443${path}": dial tcp 10.96.0.1:443: i/o timeout`;
  const body = JSON.parse(response.body ?? "{}") as { readonly message?: string };
  return response.status === 200 ? body : (body.message ?? "");
}

function leaseOf({ metadata: { annotations = {} }, spec }: Node): readonly FlannelLease[] {
  const [backend, publicIp = "", data = ""] = ["backend-type", "public-ip", "backend-data"].map(
    (key) => annotations[`${ANNOTATION_PREFIX}/${key}`],
  );
  const mac = /"VtepMAC":"([^"]+)"/.exec(data)?.[1] ?? "";
  return backend === undefined || spec?.podCIDR === undefined ? [] : [{ subnet: spec.podCIDR, publicIp, backend, mac }];
}

/** Returns the error that stops flanneld before it parses its configuration, if any. */
function startProblem(input: AgentInput): string | undefined {
  const { args, context } = input;
  const unsupportedArg = args.find((word) => !["--ip-masq", "--kube-subnet-mgr", "--iface=eth0"].includes(word));
  if (unsupportedArg !== undefined) return `flanneld: not simulated: the argument ${unsupportedArg}`;
  if (!args.includes("--kube-subnet-mgr")) return "flanneld: not simulated: leases in etcd; add --kube-subnet-mgr";
  if (context.inside?.isHostNetwork !== true) return "flanneld: not simulated: a Pod without hostNetwork: true";
  const [name, namespace] = ["POD_NAME", "POD_NAMESPACE"].map((key) => environmentVariable(context, key));
  if (name === undefined || namespace === undefined)
    return `${SUBNET_MANAGER_ERROR} env variables POD_NAME and POD_NAMESPACE must be set`;
  const pod = callApi(input, `/api/v1/namespaces/${namespace}/pods/${name}`);
  if (typeof pod === "string")
    return `${SUBNET_MANAGER_ERROR} error retrieving pod spec for '${namespace}/${name}': ${pod}`;
  if (fileAt(context.disk, CONFIG_PATH) === undefined)
    return `${SUBNET_MANAGER_ERROR} failed to read net conf: open ${CONFIG_PATH}: no such file or directory`;
  const nodes = callApi(input, "/api/v1/nodes");
  return typeof nodes === "string" ? `E reflector.go:158] failed to list *v1.Node: ${nodes}` : undefined;
}

function initialize(input: AgentInput, before: InstalledNetworkRows): FlannelSetup | string {
  const { context, state, space } = input;
  const config = startProblem(input) ?? parseFlannelConfig(fileAt(context.disk, CONFIG_PATH)?.text ?? "");
  if (typeof config === "string") return config;
  const { name, ip: publicIp, podCidr: subnet } = state.settings.node;
  const { network, backend, vni, port, isDirect } = config;
  log(input, `I main.go:231] Created subnet manager: Kubernetes Subnet Manager - ${name}`);
  log(input, `I main.go:452] Found network config - Backend type: ${backend}`);
  if (space.settings[BR_NETFILTER] === "0")
    return "E main.go:268] Failed to check br_netfilter: stat /proc/sys/net/bridge/bridge-nf-call-iptables: no such file or directory";
  log(input, `I match.go:264] Using interface with name eth0 and address ${publicIp}`);
  if (context.isNetworkAdmin !== true) return `${NOT_REGISTERED} operation not permitted`;
  const localLease = { subnet, publicIp, backend, mac: randomMac(`${name} flannel`) };
  const mtu = (space.devices["eth0"]?.mtu ?? 0) - (backend === "vxlan" ? VXLAN_OVERHEAD_BYTES : 0);
  const problem = acquireLease(input, localLease, config);
  if (problem !== undefined) return `${NOT_REGISTERED} failed to acquire lease: ${problem}`;
  const isMasquerading = input.args.includes("--ip-masq");
  const { first = 0, prefixLength } = parseCidr(subnet) ?? {};
  const variables = { NETWORK: network, SUBNET: `${formatIpv4(first + 1)}/${prefixLength}`, MTU: mtu };
  const lines = Object.entries({ ...variables, IPMASQ: isMasquerading }).map(
    ([key, value]) => `FLANNEL_${key}=${value}\n`,
  );
  // Without the volume the file stays in the container, where the CNI plugin does not find it.
  makeDirectory(context, "/run/flannel");
  writeAgentFile(context, SUBNET_FILE, lines.join(""));
  log(input, `I main.go:412] Wrote subnet file to ${SUBNET_FILE}`);
  log(input, "I main.go:416] Running backend.");
  const tunnel =
    backend === "vxlan" ? { [`flannel.${vni}`]: tunnelDevice(localLease, { vni, port: port || 8472, mtu }) } : {};
  const chains = flannelChains(network, subnet, isMasquerading);
  return {
    installed: { ...before, devices: { ...before.devices, ...tunnel }, chains },
    flannel: { backend, vni, isDirect, seen: [] },
  };
}

function acquireLease(
  input: AgentInput,
  localLease: FlannelLease,
  { network, vni }: FlannelConfig,
): string | undefined {
  const { name } = input.state.settings.node;
  const annotations = {
    [`${ANNOTATION_PREFIX}/backend-data`]: JSON.stringify(
      localLease.backend === "vxlan" ? { VNI: vni, VtepMAC: localLease.mac } : null,
    ),
    [`${ANNOTATION_PREFIX}/backend-type`]: localLease.backend,
    [`${ANNOTATION_PREFIX}/kube-subnet-manager`]: "true",
    [`${ANNOTATION_PREFIX}/public-ip`]: localLease.publicIp,
  };
  const patched = callApi(input, `/api/v1/nodes/${name}/status`, { metadata: { annotations } });
  if (typeof patched === "string") return patched;
  const { podCIDR } = (patched as Node).spec ?? {};
  if (podCIDR === undefined) return `node "${name}" pod cidr not assigned`;
  if (podCIDR !== localLease.subnet) return `not simulated: a podCIDR other than ${localLease.subnet} on this node`;
  const [ip, length] = localLease.subnet.split("/");
  const [, networkLength] = network.split("/");
  return isWithin(network, ip) && Number(networkLength) <= Number(length)
    ? undefined
    : `subnet "${network}" specified in the flannel net config doesn't contain "${localLease.subnet}" PodCIDR of the "${name}" node`;
}

function withLease(input: AgentInput, { installed, flannel: before }: FlannelSetup, lease: FlannelLease): FlannelSetup {
  const { subnet, publicIp, backend } = lease;
  const text = JSON.stringify(lease);
  if (before.seen.includes(text)) return { installed, flannel: before };
  const flannel = { ...before, seen: [...before.seen.filter((seenLease) => !seenLease.includes(`"${subnet}"`)), text] };
  if (backend !== flannel.backend) {
    log(input, `W route_network.go:87] Ignoring non-${flannel.backend} subnet: type=${backend}`);
    return { installed, flannel };
  }
  const path = routeTo(input.space, publicIp);
  const isOnLink = path !== undefined && path.via === undefined;
  if (backend === "vxlan" && !(flannel.isDirect && isOnLink))
    return { installed: withTunnelTo(installed, `flannel.${flannel.vni}`, lease), flannel };
  if (backend === "host-gw") log(input, `I route_network.go:93] Subnet added: ${subnet} via ${publicIp}`);
  if (isOnLink)
    return { installed: withRoute(installed, { to: subnet, via: publicIp, device: "eth0", by: "boot" }), flannel };
  const route = `{Ifindex: 2 Dst: ${subnet} Src: <nil> Gw: ${publicIp} Flags: [] Table: 0 Realm: 0}`;
  log(input, `E route_network.go:168] Error adding route to ${route}: network is unreachable`);
  // flanneld has deleted the former route before it fails to add the new one.
  const routes = Object.fromEntries(Object.entries(installed.routes).filter(([, { to }]) => to !== subnet));
  return { installed: { ...installed, routes }, flannel };
}
