// What a plugin of CNI is asked, and what it answers. After containernetworking/cni SPEC.md 1.0.0, pkg/types and pkg/skel. Not modelled: IPv6, names (dns), older forms of
// a result.
import type { Fabric, Table } from "../network/fabric.ts";
import { type Result as Change, isRefusal, type Place } from "../network/netlink.ts";

/** A machine as a plugin finds it, and as it leaves it. */
export interface Host {
  readonly fabric: Fabric;
  /** The network namespace of the machine itself. */
  readonly machine: string;
  /** What host-local has written below /var/lib/cni/networks, by `NETWORK/FILE`. */
  readonly reservations: Table<string>;
  /** Which plugins were called, in that order. */
  readonly calls: readonly Called[];
}

export interface Called {
  readonly plugin: string;
  readonly verb: Verb;
  readonly caller: string;
  /** Whether it was given what the plugin before it in the list has answered. */
  readonly hasPrevious: boolean;
}

export type Verb = "ADD" | "DEL";

export interface Call {
  readonly verb: Verb;
  readonly container: string;
  /** The path of the container's network namespace. */
  readonly netns: string;
  /** The namespace at that path; absent where nothing is there. */
  readonly space?: string | undefined;
  readonly interface: string;
  /** An address that is wished for, by CNI_ARGS. */
  readonly ip?: string | undefined;
  readonly config: Config;
}

/** One plugin's part of a network configuration, with what the runtime adds to it. */
export interface Config extends Rates {
  readonly cniVersion?: string;
  readonly name?: string;
  readonly type?: string;
  readonly capabilities?: Readonly<Record<string, boolean>>;
  readonly runtimeConfig?: { readonly bandwidth?: Rates };
  readonly prevResult?: Result;
  readonly ipam?: Ipam;
  readonly bridge?: string;
  readonly isGateway?: boolean;
  readonly isDefaultGateway?: boolean;
  readonly ipMasq?: boolean;
  readonly hairpinMode?: boolean;
  readonly promiscMode?: boolean;
  readonly mtu?: number;
  readonly master?: string;
  readonly mode?: string;
  readonly vlanId?: number;
  /** What `flannel` passes on to the plugin that it calls. */
  readonly delegate?: Config;
  /** What ipamd has told `aws-cni`: the Pod's address, and the device number of its ENI. */
  readonly assignment?: { readonly ip: string; readonly eni: number };
}

/** In bits. */
export interface Rates {
  readonly ingressRate?: number;
  readonly ingressBurst?: number;
  readonly egressRate?: number;
  readonly egressBurst?: number;
}

export interface Ipam extends Range {
  readonly type?: string;
  readonly ranges?: readonly (readonly Range[])[];
  readonly routes?: readonly Route[];
}

export interface Range {
  readonly subnet?: string;
  readonly rangeStart?: string;
  readonly rangeEnd?: string;
  readonly gateway?: string;
}

export interface Route {
  readonly dst: string;
  readonly gw?: string | undefined;
}

export interface Result {
  readonly interfaces?: readonly Interface[];
  readonly ips?: readonly Address[];
  readonly routes?: readonly Route[];
}

export interface Interface {
  readonly name: string;
  readonly mac: string;
  /** The path of the namespace that it is in; absent of the machine's own. */
  readonly sandbox?: string;
}

export interface Address {
  /** Which of the interfaces has it. */
  readonly interface?: number;
  readonly address: string;
  /** Empty of a loopback. */
  readonly gateway?: string | undefined;
}

/** The result is empty where a plugin has nothing to say: after DEL. */
export type Outcome = Done | Refused;

export interface Done {
  readonly host: Host;
  readonly result: Result;
}

export interface Refused {
  readonly host: Host;
  readonly refusal: string;
}

export type Plugin = (host: Host, call: Call) => Outcome;

export function isRefused(outcome: Outcome): outcome is Refused {
  return "refusal" in outcome;
}

/** Changes of the machine's networks, one after another, until the kernel refuses one. */
export function changed(host: Host, ...changes: readonly ((fabric: Fabric) => Change)[]): Host | Refused {
  let { fabric } = host;
  for (const change of changes) {
    const next = change(fabric);
    if (isRefusal(next)) return { host: { ...host, fabric }, refusal: next.refusal };
    fabric = next;
  }
  return { ...host, fabric };
}

/** An interface as a result names it. */
export function interfaceAt({ fabric }: Host, { space, device }: Place, sandbox?: string): Interface {
  const mac = fabric.spaces[space]?.devices[device]?.mac ?? "";
  return { name: device, mac, ...(sandbox === undefined ? {} : { sandbox }) };
}

/** The path in the call leads nowhere. */
export function noNamespace(host: Host, { netns }: Call): Refused {
  return { host, refusal: `failed to open netns "${netns}": failed to Statfs "${netns}": no such file or directory` };
}
