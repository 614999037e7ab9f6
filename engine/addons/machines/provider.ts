// Provisions and removes machines, like a Cluster API infrastructure provider. Its behavior and wording are this
// model's own.
import type { StoredObject } from "../../api/object.ts";
import type { ApiRequest } from "../../api/wire.ts";
import { type Change, type Informer, isFor, openInformer, receive } from "../../api-client/informer.ts";
import { asCaller, deleteRequest, patchRequest } from "../../api-client/requests.ts";
import { callerOf } from "../../control-plane/controllers/library/connection.ts";
import type { Address, Birth, Effect, Millis, Moment, Outcome, Process } from "../../foundations/kernel/process.ts";
import { get, remove, set, type SortedMap } from "../../foundations/kernel/sorted-map.ts";
import { type Machine, machines } from "./kinds.ts";

/** The default time to provision a machine. This is the model's choice: cloud providers state one to three minutes. */
export const MACHINE_BOOT_MILLIS: Millis = 60_000;

/** What a machine runs when it is up. */
export interface MachineSpec {
  readonly name: string;
  readonly bootMillis: Millis;
  readonly processes: readonly { readonly address: Address; readonly program: string; readonly settings: unknown }[];
}

export interface ProviderSettings {
  readonly server: Address;
  readonly machines: readonly MachineSpec[];
}

interface ProviderState {
  readonly settings: ProviderSettings;
  readonly informer: Informer<Machine>;
  /** The state of each provisioned machine, by name. */
  readonly rented: SortedMap<string, "booting" | "up">;
}

const CALLER = callerOf("capi-manager");
const INFORMER_ID = 1;
/** The ID of requests whose responses are ignored. */
const IGNORED_RESPONSE_ID = 2;

/** Provisions a machine for each Machine object, and removes it when the object is deleted. */
export const machineProvider: Process<ProviderState, unknown> = {
  name: "machine-provider",
  start: ({ settings: rawSettings }: Birth): Outcome<ProviderState> => {
    const settings = rawSettings as ProviderSettings;
    const source = { resource: machines.resource, server: settings.server, caller: CALLER, id: INFORMER_ID };
    const opened = openInformer<Machine>(source);
    return { state: { settings, informer: opened.informer, rented: null }, effects: opened.effects };
  },
  step: (state, message, moment) => {
    if (isFor(state.informer as Informer<StoredObject>, message)) return handleInformerMessage(state, message, moment);
    const { kind, key } = message as { readonly kind?: unknown; readonly key?: unknown };
    return kind === "wake" && typeof key === "string" ? boot(state, key) : { state, effects: [] };
  },
};

function handleInformerMessage(state: ProviderState, message: unknown, moment: Moment): Outcome<ProviderState> {
  const update = receive(state.informer, message, moment.now);
  const effects: Effect[] = [...update.effects];
  let next: ProviderState = { ...state, informer: update.informer };
  for (const change of update.changes) {
    const outcome = handleChange(next, change, moment);
    next = outcome.state;
    effects.push(...outcome.effects);
  }
  return { state: next, effects };
}

function handleChange(
  state: ProviderState,
  { before, after }: Change<Machine>,
  { now }: Moment,
): Outcome<ProviderState> {
  const machine = after ?? before;
  const name = machine?.metadata.name ?? "";
  const spec = state.settings.machines.find((candidate) => candidate.name === name);
  if (spec === undefined || machine === undefined) return { state, effects: [] };
  const phase = get(state.rented, name);
  if (after === undefined) return phase === undefined ? { state, effects: [] } : deprovision(state, spec);
  if (phase !== undefined) return { state, effects: [] };
  const object = { kind: "Machine", namespace: machine.metadata.namespace, name };
  return {
    state: { ...state, rented: set(state.rented, name, "booting") },
    effects: [
      { kind: "note", note: { reason: "MachineOrdered", object, facts: { seconds: spec.bootMillis / 1000 } } },
      patchStatus(machine, { phase: "Provisioning" }),
      { kind: "wake", key: name, at: now + spec.bootMillis },
    ],
  };
}

function sendRequest(request: ApiRequest): Effect {
  const message = {
    kind: "request",
    id: IGNORED_RESPONSE_ID,
    request: asCaller(request, CALLER),
    identity: CALLER.identity,
  };
  return { kind: "send", to: "control-plane/kube-apiserver", message };
}

function patchStatus({ metadata }: Machine, status: object): Effect {
  const { namespace, name } = metadata;
  const target = { resource: machines.resource, namespace, name, subresource: "status" };
  return sendRequest(patchRequest(target, { dialect: "merge", body: { status } }));
}

/** Starts the machine's processes. Its kubelet then registers the node. */
function boot(state: ProviderState, name: string): Outcome<ProviderState> {
  const spec = state.settings.machines.find((candidate) => candidate.name === name);
  const machine = get(state.informer.items, `default/${name}`);
  if (spec === undefined || machine === undefined || get(state.rented, name) !== "booting")
    return { state, effects: [] };
  const object = { kind: "Machine", namespace: "default", name };
  return {
    state: { ...state, rented: set(state.rented, name, "up") },
    effects: [
      { kind: "note", note: { reason: "MachineBooted", object } },
      ...spec.processes.map((process): Effect => ({ kind: "spawn", ...process })),
      patchStatus(machine, { phase: "Running", nodeRef: { name } }),
    ],
  };
}

function deprovision(state: ProviderState, { name, processes }: MachineSpec): Outcome<ProviderState> {
  const rented = remove(state.rented, name);
  if (get(state.rented, name) === "booting")
    return { state: { ...state, rented }, effects: [{ kind: "cancel", key: name }] };
  const settings = { processes: processes.map(({ address }) => address.slice(address.indexOf("/") + 1)) };
  const nodes = { group: "", version: "v1", plural: "nodes" };
  return {
    state: { ...state, rented },
    effects: [
      { kind: "note", note: { reason: "MachineReturned", object: { kind: "Machine", namespace: "default", name } } },
      { kind: "spawn", address: `${name}/power-off`, program: powerOff.name, settings },
      sendRequest(deleteRequest({ resource: nodes, name })),
    ],
  };
}

/** Stops the processes on its machine, and exits. */
export const powerOff: Process<null, unknown> = {
  name: "power-off",
  start: ({ settings }) => {
    const { processes } = settings as { readonly processes: readonly string[] };
    const effects = processes.map((name): Effect => ({ kind: "service", name, to: "stopped" }));
    return { state: null, effects: [...effects, { kind: "exit" }] };
  },
  step: (state) => ({ state, effects: [] }),
};
