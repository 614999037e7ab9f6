// A sandbox joins the node's network, and leaves it, by the plugins that the configuration names. After containerd 2.1 internal/cri/server/sandbox_run.go, go-cni. Not modelled:
// loopback and the network are set up at the same time there.
import type { Effect, Millis } from "../../kernel/process.ts";
import { withChanges } from "../../network/changes.ts";
import type { Fabric } from "../../network/fabric.ts";
import { addSpace } from "../../network/netlink.ts";
import { type Host, isRefused } from "../../cni/call.ts";
import { addNetwork, removeNetwork, withLoopback } from "../../cni/list.ts";
import { resolvedConflist } from "../agents/delegate.ts";
import type { SandboxConfig, SandboxView } from "../cri.ts";
import { netnsName } from "../node/namespaces.ts";
import { withoutPluginFiles, withPluginFiles } from "../files/plugin-files.ts";
import { configurationOf, networkOf } from "../traffic/network-configuration.ts";
import type { Made, Setup } from "../traffic/pod-network.ts";
import type { RuntimeState, Sandbox } from "../state.ts";
import { nodeFabric, podSpace } from "./node-fabric.ts";
import { callFor, listIn } from "./own-networks.ts";
import { reservationsIn, withReservations } from "./reservations.ts";

function hostOf(state: RuntimeState, now: Millis): Host {
  const derived: Fabric = nodeFabric(state, now);
  const fabric = state.networks === undefined ? derived : withChanges(derived, state.networks);
  const reservations = reservationsIn(withPluginFiles(state));
  return { fabric, machine: state.settings.node.name, reservations, calls: [] };
}

/** The configuration that holds. */
function textOf(state: RuntimeState): string {
  return configurationOf({ ...state, hostVolumes: withPluginFiles(state) })?.text ?? "{}";
}

export function attach(
  state: RuntimeState,
  { id, config }: { readonly id: string; readonly config: SandboxConfig },
  now: Millis,
): Setup {
  const text = resolvedConflist(state, textOf(state));
  const failed = `rpc error: code = Unknown desc = failed to setup network for sandbox "${id}":`;
  if (typeof text !== "string") return { kind: "problem", message: `${failed} ${text.refusal}` };
  const before = hostOf(state, now);
  const call = callFor(podSpace(before.machine, id), id, config);
  const space = addSpace(before.fabric, call.space ?? "", { machine: before.machine, name: netnsName(id) });
  const done = addNetwork(withLoopback({ ...before, fabric: space }, call), listIn(text), call);
  const notes = notesOf(done.host, config);
  const [ip = ""] = isRefused(done) ? [] : (done.result.ips?.[0]?.address.split("/") ?? []);
  if (isRefused(done) || ip === "") {
    const why = isRefused(done) ? done.refusal : `failed to find network info for sandbox "${id}"`;
    return { kind: "problem", message: `${failed} ${why}`, notes };
  }
  const hostVolumes = reserved(state, done.host, now);
  const made = { hostVolumes, notes, ...(networkOf(state)?.isPlain === true ? {} : { conflist: text }) };
  return { kind: "address", ip, nextHost: state.nextHost, hasWrapped: state.hasWrapped, made };
}

export function detach(state: RuntimeState, { view, config, conflist }: Sandbox, now: Millis): Made {
  const before = hostOf(state, now);
  const call = callFor(podSpace(before.machine, view.id), view.id, config);
  const after = removeNetwork(before, listIn(conflist ?? textOf(state)), call);
  return {
    hostVolumes: reserved(state, after, now),
    notes: notesOf(after, config),
  };
}

/** The node's files with what the plugins have written. */
function reserved(state: RuntimeState, { reservations }: Host, now: Millis): Made["hostVolumes"] {
  const shown = withPluginFiles(state);
  return withoutPluginFiles(state, shown, withReservations(shown, reservations, now));
}

/** A line of the trace for each plugin that was called. */
function notesOf(
  { calls }: Host,
  { uid, name, namespace }: Pick<SandboxView, "uid" | "name" | "namespace">,
): readonly Effect[] {
  return calls.map(({ plugin, verb, caller, hasPrevious }) => ({
    kind: "note",
    note: {
      reason: "PluginCalled",
      object: { kind: "Pod", namespace, name, uid },
      facts: { plugin, verb, caller, hasPrevious: String(hasPrevious) },
    },
  }));
}
