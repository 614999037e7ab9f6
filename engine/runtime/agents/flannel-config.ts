// Flannel's net-conf.json. After flannel 0.26, pkg/subnet/config.go and pkg/backend/manager.go.
import { jsonProblem } from "../../api/json-problem.ts";
import { formatIpv4, parseCidr } from "../../network/address.ts";
import type { FlannelState } from "./agent-state.ts";

export interface FlannelConfig extends Omit<FlannelState, "seen"> {
  readonly network: string;
  /** 0 selects the kernel's default, 8472. */
  readonly port: number;
}

export const NO_MANAGER = "E main.go:226] Failed to create SubnetManager:";

type Fields = Readonly<Record<string, unknown>>;

/** Go matches JSON keys in any letter case. */
function fieldsOf(value: unknown): Fields {
  return Object.fromEntries(Object.entries(value ?? {}).map(([key, one]) => [key.toLowerCase(), one]));
}

/** The configuration, or the line with which flanneld exits. */
export function flannelConfigIn(text: string): FlannelConfig | string {
  const syntax = jsonProblem(text);
  if (syntax !== undefined) return `${NO_MANAGER} error parsing subnet config: ${syntax}`;
  const { network = "", backend: given, enablenftables = false, ...rest } = fieldsOf(JSON.parse(text));
  const { type = "udp", vni = 1, port = 0, directrouting = false, ...more } = fieldsOf(given);
  const cidr = parseCidr(String(network));
  if (cidr === undefined) return `${NO_MANAGER} error parsing subnet config: invalid CIDR address: ${String(network)}`;
  const [other] = [...Object.keys({ ...rest, ...more }), ...(enablenftables === false ? [] : ["EnableNFTables"])];
  if (other !== undefined) return `flanneld: not simulated: ${other} in net-conf.json`;
  if (typeof vni !== "number" || typeof port !== "number" || typeof directrouting !== "boolean")
    return "flanneld: not simulated: a VNI or Port that is not a number, or a DirectRouting that is not true or false";
  const backend = String(type).toLowerCase();
  if (backend !== "vxlan" && backend !== "host-gw") return unknownBackend(backend);
  return { network: `${formatIpv4(cidr.first)}/${cidr.prefixLength}`, backend, vni, port, isDirect: directrouting };
}

function unknownBackend(type: string): string {
  return ["udp", "wireguard", "ipip", "ipsec", "alloc", "extension", "tencent-vpc"].includes(type)
    ? `flanneld: not simulated: the backend ${type}; use vxlan or host-gw`
    : `E main.go:351] Error fetching backend: unknown backend type: ${type}`;
}
