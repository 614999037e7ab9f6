// The nodes' capacity, the requests that fill it, and the Pods that wait for room.
import { podActivities } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import type { Reader } from "../contract.ts";
import { outputOf } from "../reading/commands.ts";
import { type Film, filmReader, type Judged, type Look } from "../reading/film.ts";
import { listObjects } from "../reading/lookup.ts";
import {
  amountOf,
  type DrawnNode,
  type DrawnPod,
  type FoundPod,
  MEBIBYTE,
  missingPod,
  nodeObjectsIn,
  nodesIn,
  podsIn,
  requestOf,
  type Resource,
  sum,
} from "../reading/objects.ts";
import { untilChanged } from "../reading/sampling.ts";

type Amounts = Readonly<Record<Resource, number>>;

export interface Capacity extends Judged {
  readonly resources: readonly Resource[];
  readonly nodes: readonly (DrawnNode & { readonly allocatable: Amounts })[];
  readonly pods: readonly FittedPod[];
  /** From the lowest to the highest. Empty while the priorities are not shown. */
  readonly classes: readonly PriorityStep[];
  /** The Pods that were there at the start, and that the scheduler has since preempted. */
  readonly preempted: readonly { readonly app: string; readonly priority: number }[];
  readonly ready: number;
  readonly wanted: number;
  /** The learner must measure the use, so its number appears only after a check. */
  readonly showsUse: boolean;
  /** The millicores that all Pods use, once the metrics server knows. */
  readonly usedCpu?: number;
}

export interface FittedPod extends DrawnPod, Judged {
  readonly color: number;
  readonly requests: Amounts;
  readonly usedMemory: number | undefined;
  readonly priority: number;
  /** A resource of which it requests less than the task demands. */
  readonly understated: Resource | undefined;
}

export interface PriorityStep {
  /** Empty for Pods without a class. */
  readonly name: string;
  readonly value: number;
  readonly isDefault: boolean;
}

const NODES_MAX = 2;

const requestsReader = filmReader<"capacity", Capacity>({
  stateOf: capacityOf,
  rehearsalsOf: ({ rehearsals }) => rehearsals,
  isAtRest: ({ pods }) => pods.every(({ state }) => state !== "stopping" && state !== "starting"),
  measures: ({ ready, wanted }) => [{ kind: "pods", count: ready, total: wanted }],
});

/** The use of CPU needs a command, so only the last state has it. */
export const capacityReader: Reader<"capacity", Film<Capacity>> = {
  ...requestsReader,
  read: (run, options) => {
    const film = requestsReader.read(run, options).data;
    const last = film.states.at(-1);
    if (last === undefined || options.honest !== true) return { data: film };
    const table = untilChanged(run, options, () => outputOf(run.world, "kubectl top pods --no-headers"));
    const uses = [...table.matchAll(/^\S+ +(\d+)m/gm)].map(([, milli]) => Number(milli));
    if (uses.length === 0) return { data: film };
    return { data: { ...film, states: film.states.with(film.states.length - 1, { ...last, usedCpu: sum(uses) }) } };
  },
};

function capacityOf(look: Look, options: PictureOptions["capacity"]): Capacity {
  const { world, isChecked } = look;
  const { apps, resources, honest = false } = options;
  const found = podsIn(world).filter(({ object }) => !/Failed|Succeeded/.test(object.status?.phase ?? ""));
  const uses = honest ? podActivities(world) : [];
  const names = [...new Set([...apps.map(({ name }) => name), ...found.map(({ pod }) => pod.app)])];
  const readyOf = (app: string): number => found.filter(({ pod }) => pod.app === app && pod.state === "ready").length;
  const pods = names.flatMap((name, color) => {
    const wanted = apps[color]?.ready ?? 0;
    const present = found
      .filter(({ pod }) => pod.app === name)
      .map(({ pod, object }): FittedPod => {
        const bytes = uses.find((use) => use.pod === object)?.container?.memoryBytes;
        const usedMemory = bytes && Math.round(bytes / MEBIBYTE);
        const requests = { cpu: requestOf(object, "cpu"), memory: requestOf(object, "memory") };
        const least = { cpu: 1, memory: usedMemory ?? 1 };
        const understated = resources.findLast((resource) => honest && requests[resource] < least[resource]);
        const isGood = understated === undefined && (/ready|stopping/.test(pod.state) || readyOf(name) >= wanted);
        return { ...pod, color, requests, usedMemory, priority: object.spec.priority ?? 0, understated, isGood };
      });
    const lacking = Math.max(0, wanted - present.filter(({ state }) => state !== "stopping").length);
    const nothing = { requests: { cpu: 0, memory: 0 }, usedMemory: undefined, priority: 0, understated: undefined };
    const missing = Array.from({ length: lacking }, (_, index) => missingPod(name, index));
    return [...present, ...missing.map((pod) => ({ ...pod, ...nothing, color, isGood: false }))];
  });
  return {
    resources,
    nodes: nodesIn(world)
      .slice(0, NODES_MAX)
      .map((node) => {
        const { status } = nodeObjectsIn(world).find(({ metadata }) => metadata.name === node.name) ?? {};
        const { cpu, memory } = status?.allocatable ?? {};
        return { ...node, allocatable: { cpu: amountOf("cpu", cpu), memory: amountOf("memory", memory) } };
      }),
    pods,
    classes: isChecked || options.priorities === true ? classesOf(look, found) : [],
    preempted: preemptedIn(look),
    ready: sum(apps.map(({ name, ready }) => Math.min(ready, readyOf(name)))),
    wanted: sum(apps.map(({ ready }) => ready)),
    showsUse: isChecked,
    isGood: pods.every(({ isGood }) => isGood),
  };
}

function preemptedIn({ start, world }: Look): Capacity["preempted"] {
  const events = listObjects(world, "events").filter(({ reason }) => reason === "Preempted");
  return podsIn(start)
    .filter(({ pod }) => events.some(({ metadata }) => metadata.name?.startsWith(`${pod.name}.`)))
    .map(({ pod, object }) => ({ app: pod.app, priority: object.spec.priority ?? 0 }));
}

/** A Pod keeps its priority when its class is deleted. */
function classesOf({ world }: Look, pods: readonly FoundPod[]): readonly PriorityStep[] {
  const classes = listObjects(world, "priorityclasses")
    .map(({ metadata, value = 0, globalDefault }) => ({ name: metadata.name ?? "", value, isDefault: !!globalDefault }))
    .filter(({ name }) => !name.startsWith("system-"));
  const ofPods = pods.map(({ object: { spec } }) => ({
    name: spec.priorityClassName ?? "",
    value: spec.priority ?? 0,
    isDefault: false,
  }));
  const steps = [...classes, ...ofPods, { name: "", value: 0, isDefault: false }]
    .filter((step, index, all) => all.findIndex(({ value }) => value === step.value) === index)
    .toSorted((a, b) => a.value - b.value);
  return steps.length > 1 ? steps : [];
}
