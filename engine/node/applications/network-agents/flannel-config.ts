// Flannel's net-conf.json. After flannel 0.26, pkg/subnet/config.go and pkg/backend/manager.go.
import { jsonProblem } from "../../../api/json-problem.ts";
import { formatIpv4, parseCidr } from "../../../network/stack/address.ts";
import type { FlannelState } from "./agent-state.ts";

export interface FlannelConfig extends Omit<FlannelState, "seen"> {
  readonly network: string;
  /** 0 selects the kernel's default, 8472. */
  readonly port: number;
}

export const SUBNET_MANAGER_ERROR = "E main.go:226] Failed to create SubnetManager:";

type Fields = Readonly<Record<string, unknown>>;

/** Go ignores a key that the configuration lacks, such as a misplaced one of the backend. */
const OTHER_TOP_KEYS = /^(?:EnableIPv[46]|IPv6Network|(?:IPv6)?Subnet(?:Min|Max|Len))$/i;

/** Go matches JSON keys in any letter case. */
function fieldsOf(value: unknown): Fields {
  return Object.fromEntries(Object.entries(value ?? {}).map(([key, field]) => [key.toLowerCase(), field]));
}

/** The configuration, or the line with which flanneld exits. */
export function parseFlannelConfig(text: string): FlannelConfig | string {
  const syntaxError = jsonProblem(text);
  if (syntaxError !== undefined) return `${SUBNET_MANAGER_ERROR} error parsing subnet config: ${syntaxError}`;
  const { network = "", backend: backendConfig, enablenftables = false, ...rest } = fieldsOf(JSON.parse(text));
  const { type = "udp", vni = 1, port = 0, directrouting = false, ...backendRest } = fieldsOf(backendConfig);
  const cidr = parseCidr(String(network));
  if (cidr === undefined)
    return `${SUBNET_MANAGER_ERROR} error parsing subnet config: invalid CIDR address: ${String(network)}`;
  const [unsupportedKey] = [
    ...Object.keys(rest).filter((key) => OTHER_TOP_KEYS.test(key)),
    ...Object.keys(backendRest),
    ...(enablenftables === false ? [] : ["EnableNFTables"]),
  ];
  if (unsupportedKey !== undefined) return `flanneld: not simulated: ${unsupportedKey} in net-conf.json`;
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
