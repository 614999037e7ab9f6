// The chained CNI plugin `portmap`, which forwards a port of the host to a container. The rules are those that
// containernetworking/plugins 1.1.1 writes. Not modeled: IPv6, its nftables backend, and clearing UDP conntrack entries.
import { sha512 } from "../../foundations/formats/encoding/sha512.ts";
import { utf8 } from "../../foundations/formats/encoding/utf8.ts";
import { parseIpv4 } from "../stack/address.ts";
import { type Chain, withRows } from "../stack/fabric.ts";
import { rangeOf } from "../stack/netlink.ts";
import { routeTo } from "../stack/routing.ts";
import { type CniCall, type CniHost, type Config, NOT_CHAINED_ERROR, type Plugin, type PortMapping } from "./call.ts";

const DNAT = "CNI-HOSTPORT-DNAT";
const SET_MARK = "CNI-HOSTPORT-SETMARK";
const MASQUERADE = "CNI-HOSTPORT-MASQ";

export const portmap: Plugin = (host, call) => {
  const { prevResult, runtimeConfig: { portMappings = [] } = {} } = call.config;
  if (call.verb === "DEL") return { host: withoutForwarding(host, call), result: {} };
  if (prevResult === undefined) return { host, refusal: NOT_CHAINED_ERROR };
  const refusal = mappingProblem(portMappings, call.config);
  if (refusal !== undefined) return { host, refusal };
  const address = prevResult.ips?.[0]?.address;
  const isForwarded = typeof address === "string" && portMappings.length > 0;
  return { host: isForwarded ? withForwarding(host, call, address) : host, result: prevResult };
};

const UNSIMULATED_SETTINGS = ["backend", "conditionsV4", "externalSetMarkChain", "markMasqBit", "masqAll"];

function mappingProblem(mappings: readonly PortMapping[], config: Config): string | undefined {
  const isPort = (port: number): boolean => Number.isInteger(port) && port > 0 && port < 65_536;
  if (!Array.isArray(mappings)) return "not simulated: portMappings that are not a list";
  for (const mapping of mappings as readonly (Partial<PortMapping> | null)[]) {
    const { containerPort = 0, hostPort = 0, protocol = "", hostIP = "" } = mapping ?? {};
    if (typeof hostIP !== "string") return "not simulated: a hostIP that is not a string";
    if (!isPort(containerPort)) return `failed to parse config: Invalid container port number: ${containerPort}`;
    if (!isPort(hostPort)) return `failed to parse config: Invalid host port number: ${hostPort}`;
    if (!["tcp", "udp", "sctp"].includes(protocol)) return `not simulated: the protocol "${protocol}"`;
  }
  const setting = UNSIMULATED_SETTINGS.find((name) => mappings.length > 0 && name in config);
  return setting && `not simulated: the setting ${setting} of portmap`;
}

function chainOf({ config: { name = "" }, container }: CniCall): string {
  return `CNI-DN-${sha512(utf8(name + container)).slice(0, 21)}`;
}

/** A reply to a client in the container's subnet, or on the host's loopback address, would bypass the host unless the client is masqueraded. */
function withForwarding(host: CniHost, call: CniCall, address: string): CniHost {
  const { name = "", snat = true, runtimeConfig: { portMappings = [] } = {} } = call.config;
  const [ip = "", length] = address.split("/");
  const space = host.fabric.spaces[host.machine];
  if (space === undefined || parseIpv4(ip) === undefined) return host;
  const chain = chainOf(call);
  const rows: Record<string, Chain> = {};
  const ensure = (key: string, rule: string, position: "first" | "last" = "last"): void => {
    const empty: Chain = key.startsWith("CNI-") ? { rules: [] } : { policy: "ACCEPT", rules: [] };
    const current = rows[`nat ${key}`] ?? space.chains[`nat ${key}`] ?? empty;
    const rules = position === "first" ? [rule, ...current.rules] : [...current.rules, rule];
    rows[`nat ${key}`] = current.rules.includes(rule) ? current : { ...current, rules };
  };
  if (snat) {
    ensure(SET_MARK, '-m comment --comment "CNI portfwd masquerade mark" -j MARK --set-xmark 0x2000/0x2000');
    ensure(MASQUERADE, "-m mark --mark 0x2000/0x2000 -j MASQUERADE");
    ensure("POSTROUTING", `-m comment --comment "CNI portfwd requiring masquerade" -j ${MASQUERADE}`, "first");
  }
  for (const hook of ["PREROUTING", "OUTPUT"]) ensure(hook, `-m addrtype --dst-type LOCAL -j ${DNAT}`);
  const masqueraded = snat ? [rangeOf(ip, Number(length)), "127.0.0.1/32"] : [];
  rows[`nat ${chain}`] = { rules: portMappings.flatMap((mapping) => rulesFor(mapping, ip, masqueraded)) };
  const comment = `-m comment --comment "dnat name: \\"${name}\\" id: \\"${call.container}\\""`;
  for (const protocol of ["sctp", "tcp", "udp"]) {
    const ports = portMappings.filter((mapping) => mapping.protocol === protocol).map(({ hostPort }) => hostPort);
    if (ports.length > 0)
      ensure(DNAT, `-p ${protocol} ${comment} -m multiport --dports ${ports.join(",")} -j ${chain}`);
  }
  const fabric = withRows(host.fabric, host.machine, { table: "chains", rows });
  const device = snat ? routeTo(space, ip)?.device : undefined;
  const settings = device === undefined ? {} : { [`net.ipv4.conf.${device}.route_localnet`]: "1" };
  return { ...host, fabric: withRows(fabric, host.machine, { table: "settings", rows: settings }) };
}

function rulesFor(mapping: PortMapping, ip: string, masqueraded: readonly string[]): readonly string[] {
  const { hostPort, containerPort, protocol } = mapping;
  const hostIp = mapping.hostIP || "0.0.0.0";
  if (parseIpv4(hostIp) === undefined) return [];
  const match = `${hostIp === "0.0.0.0" ? "" : `-d ${hostIp}/32 `}-p ${protocol} -m ${protocol} --dport ${hostPort}`;
  return [
    ...masqueraded.map((source) => `-s ${source} ${match} -j ${SET_MARK}`),
    `${match} -j DNAT --to-destination ${ip}:${containerPort}`,
  ];
}

/** The chains that all containers share stay. */
function withoutForwarding(host: CniHost, call: CniCall): CniHost {
  const entries = host.fabric.spaces[host.machine]?.chains[`nat ${DNAT}`];
  if (entries === undefined) return host;
  const chain = chainOf(call);
  const rules = entries.rules.filter((rule) => !rule.endsWith(` -j ${chain}`));
  const rows = { [`nat ${DNAT}`]: { rules }, [`nat ${chain}`]: undefined };
  return { ...host, fabric: withRows(host.fabric, host.machine, { table: "chains", rows }) };
}
