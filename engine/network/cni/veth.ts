// Creates and removes the veth pair between a host and a container, and the container's masquerade rules.
// Follows containernetworking/plugins pkg/ip (link_linux.go, ipmasq_iptables_linux.go).
import { stream, uint32At } from "../../foundations/kernel/prng.ts";
import { addDevice, changeDevice, rangeOf, removeDevice } from "../stack/netlink.ts";
import { randomMac } from "../stack/random-mac.ts";
import type { Chain } from "../stack/fabric.ts";
import { withRows } from "../stack/fabric.ts";
import { type CniCall, applyChanges, type CniHost, type CniFailure } from "./call.ts";

/**
 * Returns `count` groups of eight hex digits derived from the container ID. The real plugins use random or hashed
 * names.
 */
function hexDigits({ container, interface: name }: CniCall, purpose: string, count = 1): string {
  const { key } = stream(0, `${purpose} ${container} ${name}`);
  return Array.from({ length: count }, (_, at) => uint32At(key, at).toString(16).padStart(8, "0")).join("");
}

export function hostVethName(call: CniCall): string {
  return call.config.type === "aws-cni"
    ? `eni${hexDigits(call, "veth", 2).slice(0, 11)}`
    : `veth${hexDigits(call, "veth")}`;
}

/** Creates a veth pair with one end in the container, and brings the host's end up. */
export function addVethPair(host: CniHost, call: CniCall, space: string): CniHost | CniFailure {
  const { interface: name, container, config } = call;
  const wire = `veth ${container} ${name}`;
  const common = {
    kind: "veth",
    wire,
    hasNoQueue: true,
    ...(config.mtu === undefined || config.mtu === 0 ? {} : { mtu: config.mtu }),
  } as const;
  if (host.fabric.spaces[space]?.devices[name] !== undefined)
    return { host, refusal: `container veth name provided (${name}) already exists` };
  const hostSide = { space: host.machine, device: hostVethName(call) };
  return applyChanges(
    host,
    (fabric) => addDevice(fabric, { space, device: name }, { ...common, mac: randomMac(`${wire} inner`) }),
    (fabric) => addDevice(fabric, hostSide, { ...common, mac: randomMac(`${wire} outer`) }),
    (fabric) => changeDevice(fabric, hostSide, { isUp: true }),
  );
}

/** Removes the container's interface and its masquerade rules. */
export function removeVethPair(host: CniHost, call: CniCall): CniHost {
  const { space, interface: device } = call;
  const fabric = space === undefined ? host.fabric : removeDevice(host.fabric, { space, device });
  return removeMasquerade({ ...host, fabric }, call);
}

const POSTROUTING = "nat POSTROUTING";

function chainOf(call: CniCall): string {
  return `CNI-${hexDigits(call, "chain", 3)}`;
}

/** Masquerades the container's traffic to destinations outside its subnet. */
export function addMasquerade(host: CniHost, call: CniCall, address: string): CniHost {
  const [ip, length = ""] = address.split("/");
  const chain = chainOf(call);
  const comment = `-m comment --comment "name: \\"${call.config.name ?? ""}\\" id: \\"${call.container}\\""`;
  const rules = [`-d ${rangeOf(ip, Number(length))} ${comment} -j ACCEPT`, `! -d 224.0.0.0/4 ${comment} -j MASQUERADE`];
  const { policy = "ACCEPT", rules: before = [] } = host.fabric.spaces[host.machine]?.chains[POSTROUTING] ?? {};
  const postrouting: Chain = { policy, rules: [...before, `-s ${ip}/32 ${comment} -j ${chain}`] };
  const rows = { [POSTROUTING]: postrouting, [`nat ${chain}`]: { rules } };
  return { ...host, fabric: withRows(host.fabric, host.machine, { table: "chains", rows }) };
}

function removeMasquerade(host: CniHost, call: CniCall): CniHost {
  const { chains = {} } = host.fabric.spaces[host.machine] ?? {};
  const chain = `nat ${chainOf(call)}`;
  const postrouting = chains[POSTROUTING];
  if (chains[chain] === undefined || postrouting === undefined) return host;
  const rules = postrouting.rules.filter((rule) => !rule.endsWith(` -j ${chainOf(call)}`));
  const rows = { [POSTROUTING]: { ...postrouting, rules }, [chain]: undefined };
  return { ...host, fabric: withRows(host.fabric, host.machine, { table: "chains", rows }) };
}
