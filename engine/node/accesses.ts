// What a command has changed on a node or in a container, for the access log. It compares the states around one step, so no program has to report.
import { isEqual } from "../api/semantic-equal.ts";
import { type Access, type AccessEffect, VISITOR } from "../foundations/kernel/access-log.ts";
import { forEachDifference } from "../foundations/kernel/difference.ts";
import type { Address, Effect } from "../foundations/kernel/process.ts";
import { get, type SortedMap } from "../foundations/kernel/sorted-map.ts";
import type { File, Files, Volume } from "./os/files/file-system.ts";
import { hostVolumesOf } from "./os/files/node-disk.ts";
import type { TaskContext } from "./os/processes/task.ts";
import { type Container, type RuntimeState, sandboxOf } from "./state.ts";

type Change = Pick<Access, "how" | "name">;

interface AccessStep {
  readonly state: RuntimeState;
  readonly context: TaskContext;
}

interface NodeStep extends AccessStep {
  /** The files that the line found, with those that are derived from the node's Pods. */
  readonly originalVolumes: SortedMap<string, Volume>;
  /** The effects that its programs have emitted. */
  readonly orders: readonly Effect[];
}

export function logNodeAccesses(
  before: RuntimeState,
  { state, context, originalVolumes, orders }: NodeStep,
  by: Address,
): readonly AccessEffect[] {
  const { name: node } = state.settings.node;
  const changes = [
    ...compareVolumes(originalVolumes, hostVolumesOf(context.disk)),
    ...listParts({
      network: context.networks?.networks?.isEdited === true && !isEqual(before.networks, state.networks),
      system: !isEqual(before.system, state.system),
      services:
        before.kubelet !== state.kubelet ||
        before.containerd !== state.containerd ||
        orders.some(({ kind }) => kind === "service"),
      processes: orders.some(({ kind }) => kind === "send") || !isEqual(listDaemons(before), listDaemons(state)),
    }),
  ];
  const accesses: readonly Change[] = [
    { how: "read", name: node },
    ...changes.map(({ how, name }) => ({ how, name: `${node} ${name}` })),
  ];
  return accesses.map((access) => ({ kind: "access", by, access: { ...access, place: "node" } }));
}

export function logContainerWrites(
  before: { readonly state: RuntimeState; readonly container: Container },
  { state, container, context }: AccessStep & { readonly container: Container },
): readonly AccessEffect[] {
  const sandbox = sandboxOf(state, container);
  if (sandbox === undefined) return [];
  const changes = [
    ...compareFiles("", before.container.root, container.root),
    ...compareVolumes(get(before.state.sandboxes, sandbox.view.id)?.volumes ?? null, sandbox.volumes),
    ...compareVolumes(before.state.hostVolumes, state.hostVolumes),
    ...listParts({ network: context.networks?.networks?.isEdited === true, processes: context.sent.length > 0 }),
  ];
  const pod = `${sandbox.view.namespace}/${sandbox.view.name}`;
  return changes.map(({ how, name }) => ({
    kind: "access",
    by: VISITOR,
    access: { how, place: "container", name: `${pod} ${name}` },
  }));
}

function listParts(hasChanged: Readonly<Record<string, boolean>>): readonly Change[] {
  return Object.keys(hasChanged).flatMap((name) => (hasChanged[name] ? [{ how: "changed", name }] : []));
}

/** A BGP session changes by itself, so only BIRD's configuration counts. */
function listDaemons({ detached = [] }: RuntimeState): readonly unknown[] {
  return detached.map(({ pid, bird }) => [
    pid,
    bird?.protocols.map((one) => ({ ...one, since: 0, session: undefined })),
  ]);
}

function compareVolumes(before: SortedMap<string, Volume>, after: SortedMap<string, Volume>): readonly Change[] {
  const changes: Change[] = [];
  forEachDifference(before, after, (name, old, current) => {
    changes.push(...compareFiles(name === "/" ? "" : name, old?.files ?? null, current?.files ?? null));
    if (current === undefined) changes.push({ how: "deleted", name });
    else if (old !== undefined && old.ipc !== current.ipc) changes.push({ how: "changed", name });
  });
  return changes;
}

function compareFiles(directory: string, before: Files, after: Files): readonly Change[] {
  const changes: Change[] = [];
  forEachDifference(before, after, (path, old, current) => {
    if (!isEqual(old, current)) changes.push({ how: howChanged(old, current), name: directory + path });
  });
  return changes;
}

function howChanged(old: File | undefined, current: File | undefined): Change["how"] {
  if (current === undefined || current.isRemoved === true) return "deleted";
  return old === undefined ? "created" : "changed";
}
