// ipamd, the agent in the aws-node Pod: it attaches ENIs and keeps a warm pool of their secondary addresses. After amazon-vpc-cni-k8s, pkg/ipamd/ipamd.go and
// pkg/networkutils/network.go. Not modeled: prefix delegation, custom networking, security groups, the cooldown of a released address, a full subnet.
import { values } from "../../../foundations/kernel/sorted-map.ts";
import type { Device, RouteEntry } from "../../../network/stack/fabric.ts";
import { INSTANCE_TYPES, VPC_MTU, vpcAddresses } from "../../../network/stack/vpc.ts";
import { gatewayOf, macOf, NODE_PREFIX, routesOf, switchOf } from "../../os/network-tools/node-fabric.ts";
import type { RuntimeState } from "../../state.ts";
import { type InstalledNetworkRows, NOTHING_INSTALLED, type EniPool } from "./agent-state.ts";
import { type AgentReport, type AgentInput, environmentVariable, writeAgentFile } from "./agent.ts";
import { awsRules } from "./aws-rules.ts";
import { holdsNetwork } from "../../container-runtime/cri.ts";

const CONFLIST = `{
  "cniVersion": "1.0.0",
  "name": "aws-cni",
  "plugins": [
    { "name": "aws-cni", "type": "aws-cni", "vethPrefix": "eni", "mtu": "${VPC_MTU}" },
    { "type": "portmap", "capabilities": { "portMappings": true }, "snat": true }
  ]
}
`;

const TARGETS = ["WARM_ENI_TARGET", "WARM_IP_TARGET", "MINIMUM_IP_TARGET"] as const;
const EXTERNAL_SNAT = "AWS_VPC_K8S_CNI_EXTERNALSNAT";

type Enis = EniPool["enis"];

interface Sizing {
  /** How many ENIs the instance can have, and how many secondary addresses each. */
  readonly enisMax: number;
  readonly perEni: number;
  /** The addresses that the VPC would assign to an ENI, the primary one first. */
  readonly addressesOf: (eni: number) => readonly string[];
  readonly used: readonly string[];
}

export function ipamd(input: AgentInput): AgentReport {
  const { state, context } = input;
  const { labels = {}, vpcBlock } = state.settings.node;
  const type = INSTANCE_TYPES[labels["node.kubernetes.io/instance-type"] ?? ""];
  if (vpcBlock === undefined || type === undefined || context.inside?.isHostNetwork !== true)
    return { fatal: "aws-node: not simulated: it needs hostNetwork: true on a node of a simulated VPC" };
  const [unsupported] = context.environment.find(([name]) => isUnsupportedSetting(name)) ?? [];
  if (unsupported !== undefined) return { fatal: `aws-node: not simulated: the variable ${unsupported}` };
  if (input.isFirst && writeAgentFile(context, "/host/etc/cni/net.d/10-aws.conflist", CONFLIST) !== undefined)
    return { fatal: "aws-node: not simulated: a Pod that does not mount /host/etc/cni/net.d" };
  const addressesOf = (eni: number): readonly string[] =>
    vpcAddresses(vpcBlock).slice(eni * type.addresses, (eni + 1) * type.addresses);
  const sizing = { enisMax: type.enis, perEni: type.addresses - 1, addressesOf, used: podAddresses(state) };
  const enis = resizePool(input, sizing);
  const pool = { enis, isExternalSnat: environmentVariable(context, EXTERNAL_SNAT) === "true" };
  return { agent: { pool, installed: installedFor(state, pool, sizing) }, metrics: metricsOf(enis, sizing) };
}

/** A target that is not a whole number is ignored. Either target in addresses overrides WARM_ENI_TARGET. */
function resizePool({ state, context }: AgentInput, sizing: Sizing): Enis {
  const [warmEnis = 1, warmIps = 0, minimum = 0] = TARGETS.map((name) => {
    const text = environmentVariable(context, name) ?? "";
    return /^\d+$/.test(text) ? Number(text) : undefined;
  });
  const before = state.agent?.pool?.enis ?? [[]];
  return warmIps + minimum > 0
    ? resizeByIpTarget(before, sizing, warmIps, minimum)
    : resizeByEniTarget(before, sizing, warmEnis);
}

function isUnsupportedSetting(name: string): boolean {
  const isSetting = /^(?:AWS_VPC_|WARM_|MINIMUM_|MAX_ENI|ENABLE_(?:PREFIX|POD_ENI|IPv6))/.test(name);
  return isSetting && ![...TARGETS, EXTERNAL_SNAT].includes(name);
}

export function podAddresses({ sandboxes }: RuntimeState): readonly string[] {
  return values(sandboxes).flatMap(({ view, config }) => (holdsNetwork(view) && !config.isHostNetwork ? view.ip : []));
}

function countAddresses(enis: Enis): number {
  return enis.flatMap((ips) => ips ?? []).length;
}

/** Makes one EC2 call: adds addresses to an ENI that has room, or else attaches a new ENI. */
function growPool(enis: Enis, { enisMax, perEni, addressesOf }: Sizing, count: number): Enis {
  const open = enis.findIndex((ips) => ips !== null && ips.length < perEni);
  const deviceNumber = open >= 0 ? open : [...enis, null].indexOf(null);
  if (deviceNumber >= enisMax) return enis;
  const assigned = enis[deviceNumber] ?? [];
  const available = addressesOf(deviceNumber)
    .slice(1)
    .filter((ip) => !assigned.includes(ip));
  return [...enis.slice(0, deviceNumber), [...assigned, ...available.slice(0, count)], ...enis.slice(deviceNumber + 1)];
}

/** Keeps WARM_ENI_TARGET ENIs' worth of addresses free. Only an ENI without Pods is detached. */
function resizeByEniTarget(enis: Enis, sizing: Sizing, target: number): Enis {
  const { perEni, used } = sizing;
  const free = countAddresses(enis) - used.length;
  if (free < Math.max(1, target * perEni)) return growPool(enis, sizing, perEni);
  const idle = enis.findLastIndex(
    (ips, deviceNumber) => deviceNumber > 0 && ips?.every((ip) => !used.includes(ip)) === true,
  );
  return idle > 0 && free - perEni >= Math.max(1, target * perEni) ? enis.with(idle, null) : enis;
}

/** WARM_IP_TARGET addresses are free, and the node has at least MINIMUM_IP_TARGET in all. */
function resizeByIpTarget(enis: Enis, sizing: Sizing, warm: number, minimum: number): Enis {
  const { used } = sizing;
  const shortfall = Math.max(used.length + warm, minimum) - countAddresses(enis);
  if (shortfall >= 0) return shortfall === 0 ? enis : growPool(enis, sizing, shortfall);
  const surplus = enis.flatMap((ips) => ips?.filter((ip) => !used.includes(ip)) ?? []).slice(shortfall);
  return enis
    .map((ips) => ips?.filter((ip) => !surplus.includes(ip)) ?? null)
    .map((ips, deviceNumber) => (deviceNumber > 0 && ips?.length === 0 ? null : ips));
}

function installedFor({ settings: { node } }: RuntimeState, pool: EniPool, sizing: Sizing): InstalledNetworkRows {
  const attached = pool.enis.flatMap((secondary, deviceNumber) =>
    secondary === null ? [] : [{ secondary, at: deviceNumber }],
  );
  const devices = attached.map(({ secondary, at: deviceNumber }): readonly [string, Device] => {
    const ip = deviceNumber === 0 ? node.ip : (sizing.addressesOf(deviceNumber)[0] ?? "");
    const link = { index: 0, kind: "ethernet", mac: macOf(ip), mtu: VPC_MTU, isUp: true } as const;
    const addresses = [{ ip, prefixLength: NODE_PREFIX }];
    return [`eth${deviceNumber}`, { ...link, wire: switchOf(node.ip), addresses, assigned: [ip, ...secondary] }];
  });
  const via = gatewayOf(node.ip);
  const routes = attached.slice(1).flatMap(({ at: deviceNumber }): readonly RouteEntry[] => {
    const common = { device: `eth${deviceNumber}`, table: String(deviceNumber + 1), by: "boot" } as const;
    return [
      { ...common, to: "0.0.0.0/0", via },
      { ...common, to: `${via}/32` },
    ];
  });
  return {
    ...NOTHING_INSTALLED,
    devices: Object.fromEntries(devices),
    routes: routesOf(...routes),
    ...awsRules(node.ip, pool),
  };
}

function metricsOf(enis: Enis, { enisMax, perEni, used }: Sizing): string {
  const gauges = {
    assigned_ip_addresses: used.length,
    eni_allocated: enis.filter((ips) => ips !== null).length,
    eni_max: enisMax,
    ip_max: enisMax * perEni,
    total_ip_addresses: countAddresses(enis),
  };
  return Object.entries(gauges)
    .map(([name, value]) => `awscni_${name} ${value}\n`)
    .join("");
}
