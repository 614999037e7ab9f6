// The history of an application's containers. It comes from the trace, so it includes the lab's set-up.
import { podActivities, type PodActivity, trace, type TraceLine, type World } from "@workbook/engine";
import type { PictureRun } from "../contract.ts";
import { untilChanged } from "../reading/sampling.ts";
import { beginsWithName } from "./pods.ts";

export interface ProbeEvent {
  readonly at: number;
  readonly probe: string;
}

/** One container, from its start to its exit. */
export interface ContainerRun {
  readonly id: string;
  readonly node: string;
  readonly pod: string;
  readonly podUid: string | undefined;
  readonly container: string;
  readonly from: number;
  readonly exit?: { readonly at: number; readonly code: number };
  /** `probe` is empty if it was stopped for another reason. */
  readonly kill?: ProbeEvent;
  readonly hangAt?: number;
  /** A grade traces only the first and the last of a series. */
  readonly failures: readonly ProbeEvent[];
  readonly results: readonly (ProbeEvent & { readonly isOk: boolean })[];
}

/** Oldest first. Without `app`, it has those of every Pod. `options` keys the cache of a live picture. */
export function containerRunsOf(run: PictureRun, app: string | undefined, options: object): readonly ContainerRun[] {
  return untilChanged(run, options, () => {
    const runs: ContainerRun[] = [];
    // The runtime reports a container's id, and the kubelet of the same node then reports its Pod.
    const latestIds = new Map<string, string>();
    for (const line of trace(run.world)) {
      const { reason, facts = {}, object, actor, at } = line;
      const [node] = actor.split("/");
      const nodeAndName = `${node} ${containerOf(line)}`;
      if (reason === "ContainerStarted") latestIds.set(nodeAndName, String(facts["id"]));
      if (reason === "Started" && object !== undefined && (app === undefined || beginsWithName(object.name, app))) {
        const names = { node, pod: object.name, podUid: object.uid, container: containerOf(line) };
        runs.push({ id: latestIds.get(nodeAndName) ?? "", ...names, from: at, failures: [], results: [] });
      }
      const index = reason in CHANGES ? runs.findLastIndex((one) => concerns(line, one)) : -1;
      const known = runs[index];
      if (known !== undefined) runs[index] = { ...known, ...CHANGES[reason]?.(line, known) };
    }
    return runs;
  });
}

function containerOf({ facts = {} }: TraceLine): string {
  return /\{(.*)\}/.exec(String(facts["fieldPath"]))?.[1] ?? String(facts["container"]);
}

function concerns(line: TraceLine, { id, pod, container }: ContainerRun): boolean {
  const { reason, facts = {}, object } = line;
  if (reason === "ContainerDisturbed") return String(facts["pod"]).endsWith(`/${pod}`);
  return facts["id"] === id || facts["container"] === id || (object?.name === pod && containerOf(line) === container);
}

function probeIn({ facts, at }: TraceLine): ProbeEvent {
  return {
    at,
    probe: /(startup|liveness|readiness) probe/i.exec(String(facts?.["message"]))?.[1]?.toLowerCase() ?? "",
  };
}

const CHANGES: Readonly<Record<string, (line: TraceLine, run: ContainerRun) => Partial<ContainerRun>>> = {
  ContainerExited: ({ at, facts }) => ({ exit: { at, code: Number(facts?.["exitCode"]) } }),
  ContainerDisturbed: ({ at, facts }, { exit }) =>
    facts?.["change"] === "hang" && exit === undefined ? { hangAt: at } : {},
  Killing: (line, { kill }) => ({ kill: kill ?? probeIn(line) }),
  Unhealthy: (line, { failures }) => ({ failures: [...failures, probeIn(line)] }),
  ProbeResultChanged: ({ at, facts }, { results }) => ({
    results: [...results, { at, probe: String(facts?.["probe"]), isOk: facts?.["result"] === "success" }],
  }),
};

const activities = new WeakMap<World, readonly PodActivity[]>();

/** What the Pod and its container were last seen doing, which the trace does not say. */
export function lastSeen({ worlds }: PictureRun, { id, from, exit }: ContainerRun): PodActivity | undefined {
  const world = worlds.findLast(({ simulation: { now } }) => now >= from && now < (exit?.at ?? Infinity));
  if (world === undefined) return undefined;
  const known = activities.get(world) ?? podActivities(world);
  activities.set(world, known);
  return known.find(({ container }) => container?.id === id);
}
