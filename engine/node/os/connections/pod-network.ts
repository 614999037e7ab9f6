// Allocates Pod addresses for the default CNI configuration. Other configurations run the plugins (engine/node/os/network-tools/attach.ts).
// Follows containerd 2.1 internal/cri/server (sandbox_run.go setupPodNetwork, status.go), go-cni and
// plugins/ipam/host-local.
import { forEach, get, set } from "../../../foundations/kernel/sorted-map.ts";
import type { Effect, Millis } from "../../../foundations/kernel/process.ts";
import { type Cidr, formatIpv4, parseCidr, sizeOf } from "../../../network/stack/address.ts";
import { type SandboxView, holdsNetwork } from "../../container-runtime/cri.ts";
import { EMPTY_VOLUME } from "../files/file-system.ts";
import type { RuntimeState, Sandbox } from "../../state.ts";
import type { RuntimeSettings } from "../../runtime-settings.ts";
import { networkOf } from "./network-configuration.ts";

/** Writes a file on the node, or removes it if `text` is undefined. Each directory is stored as a host volume. */
export function withHostFile(
  state: RuntimeState,
  { path, text }: { readonly path: string; readonly text: string | undefined },
  now: Millis,
): RuntimeState {
  const slash = path.lastIndexOf("/");
  const directory = path.slice(0, slash);
  const file = path.slice(slash);
  const volume = get(state.hostVolumes, directory) ?? EMPTY_VOLUME;
  let files: typeof volume.files = null;
  forEach(volume.files, (content, name) => {
    if (name !== file) files = set(files, name, content);
  });
  if (text !== undefined)
    files = set(files, file, { text, sizeBytes: text.length, modifiedAt: now, isDirectory: false });
  return { ...state, hostVolumes: set(state.hostVolumes, directory, { ...volume, files }) };
}

/** Why pods can have no network, or undefined. Source of the text: test/parity/data/kubelet-kubectl/00-node-without-cni. */
export function networkProblem(state: RuntimeState): string | undefined {
  if (networkOf(state) !== undefined) return undefined;
  return "NetworkReady=false reason:NetworkPluginNotReady message:Network plugin returns error: cni plugin not initialized";
}

export type PodNetworkSetup =
  | {
      readonly kind: "address";
      readonly ip: string;
      readonly nextHost: number;
      readonly hasWrapped: boolean;
      readonly made?: CniSideEffects;
    }
  | { readonly kind: "problem"; readonly message: string; readonly notes?: readonly Effect[] };

/** The side effects of running the CNI plugins. */
export interface CniSideEffects {
  readonly hostVolumes: RuntimeState["hostVolumes"];
  readonly notes: readonly Effect[];
  /** The configuration that they followed, where it is not a plain one. */
  readonly conflist?: string;
  readonly indexes?: Sandbox["indexes"];
}

/** The node's end of a Pod's veth pair in the default network. Its index follows those of lo, eth0 and cni0. */
export function defaultVethOf({ id, ip }: SandboxView): { readonly name: string; readonly index: number } {
  return { name: `veth${id.slice(0, 8)}`, index: 3 + Number(ip.slice(ip.lastIndexOf(".") + 1)) };
}

const NONE: ReadonlySet<string> = new Set();

function usedAddresses(state: RuntimeState): ReadonlySet<string> {
  const used = new Set<string>();
  forEach(state.sandboxes, (sandbox) => {
    if (holdsNetwork(sandbox.view)) used.add(sandbox.view.ip);
  });
  return used;
}

const cidrs = new WeakMap<RuntimeSettings, Cidr>();

/** Cached, because every container start needs it. */
export function podCidrOf(settings: RuntimeSettings): Cidr {
  const cached = cidrs.get(settings);
  if (cached !== undefined) return cached;
  const cidr = parseCidr(settings.node.podCidr) ?? { first: 0, prefixLength: 24 };
  cidrs.set(settings, cidr);
  return cidr;
}

/** CNI ADD: the next free address of the node's range, or why there is none. */
export function setUpNetwork(state: RuntimeState, sandboxId: string): PodNetworkSetup {
  const prefix = `rpc error: code = Unknown desc = failed to setup network for sandbox "${sandboxId}": `;
  const network = networkOf(state);
  if (network === undefined) return { kind: "problem", message: `${prefix}cni plugin not initialized` };
  const range = rangeOf(podCidrOf(state.settings));
  // Until allocation wraps around, all later addresses are free.
  const used = state.hasWrapped ? usedAddresses(state) : NONE;
  let host = state.nextHost > range.last ? range.first : state.nextHost;
  for (let tries = range.first; tries <= range.last; tries++) {
    const ip = formatIpv4(range.base + host);
    const nextHost = host >= range.last ? range.first : host + 1;
    if (!used.has(ip)) return { kind: "address", ip, nextHost, hasWrapped: state.hasWrapped || nextHost <= host };
    host = nextHost;
  }
  // plugins/ipam/host-local/backend/allocator: host-local keeps the first address for the bridge.
  const rangeText = `${formatIpv4(range.base + 1)}-${formatIpv4(range.base + range.last)}`;
  const reason = `failed to allocate for range 0: no IP addresses available in range set: ${rangeText}`;
  return { kind: "problem", message: `${prefix}plugin type="${network.type}" failed (add): ${reason}` };
}

/** Host numbers that pods get: from 2 (1 is the bridge) to the last before the broadcast address. */
function rangeOf(cidr: Cidr): { readonly base: number; readonly first: number; readonly last: number } {
  return { base: cidr.first, first: 2, last: Math.max(1, sizeOf(cidr) - 2) };
}

/** A line of the trace for each call of the plugin. */
export function cniNote(state: RuntimeState, command: "ADD" | "DEL", sandbox: SandboxView): Effect {
  const network = networkOf(state);
  return {
    kind: "note",
    note: {
      reason: "CniCalled",
      object: { kind: "Pod", namespace: sandbox.namespace, name: sandbox.name, uid: sandbox.uid },
      facts: {
        command,
        plugin: network?.type ?? "",
        network: network?.name ?? "",
        interface: "eth0",
        ip: sandbox.ip,
        sandbox: sandbox.id,
      },
    },
  };
}
