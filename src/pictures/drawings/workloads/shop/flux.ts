// Reads the objects with which Flux delivers both shops, and when a commit reached each.
import { hostedFiles, type StoredObject, objectsIn, type Stored, type World } from "@workbook/engine";
import { valuesAt } from "@workbook/labs";
import { historyOf } from "../../../worker/views/history.ts";
import type { PictureRun } from "../../contract.ts";
import { listObjects } from "../../reading/lookup.ts";
import { isReady } from "../../sketch/pods.ts";
import { answeredWorld } from "../../sketch/reading.ts";

export interface Flux {
  readonly source: FluxObject | undefined;
  readonly shops: readonly DeliveredShop[];
}

export interface FluxObject {
  readonly interval: string;
  readonly isReady: boolean;
  readonly error: string | undefined;
}

export interface DeliveredShop {
  readonly name: string;
  readonly kustomization: FluxObject | undefined;
  readonly pods: readonly Stored.Pod[];
  readonly isStarting: boolean;
}

export interface Commit {
  /** Undefined on a day without a commit. */
  readonly pushedAt: number | undefined;
  readonly fetch: Reconciliation;
  readonly applies: readonly Reconciliation[];
}

/** One of Flux's objects fetches or applies the commit. */
export interface Reconciliation {
  readonly name: string;
  readonly interval: string;
  readonly doneAt: number | undefined;
}

const SHOPS = [
  { name: "production", namespace: "default" },
  { name: "staging", namespace: "staging" },
];

export function readFlux({ world, moment }: PictureRun): Flux {
  const shops = SHOPS.map(({ name, namespace }): DeliveredShop => {
    const pods = listObjects(world, "pods", namespace).filter(({ spec }) => spec.restartPolicy === "Always");
    const isStarting = moment === "live" && !pods.every(isReady);
    return { name, kustomization: stateOf(kustomizationIn(world, name)), pods, isStarting };
  });
  return { source: stateOf(sourceIn(world)), shops };
}

export function readCommit(run: PictureRun): Commit {
  const keyframes = run.worlds.slice(1);
  const hasCommit = new Set(keyframes.map(filesIn)).size > 1;
  const worlds = hasCommit ? historyOf(keyframes) : keyframes;
  const firstChangeOf = (read: (world: World) => string): number | undefined => {
    const initial = read(answeredWorld(run));
    return worlds.find((world) => read(world) !== initial)?.simulation.now;
  };
  const stepOf = (name: string, objectIn: typeof sourceIn, revisionField: string): Reconciliation => ({
    name,
    interval: textAt(objectIn(run.world), "spec.interval"),
    doneAt: firstChangeOf((world) => textAt(objectIn(world), revisionField)),
  });
  return {
    pushedAt: firstChangeOf(filesIn),
    fetch: stepOf("GitRepository", sourceIn, "status.artifact.revision"),
    applies: SHOPS.map(({ name }) => stepOf(name, (one) => kustomizationIn(one, name), "status.lastAppliedRevision")),
  };
}

function stateOf(object: StoredObject | undefined): FluxObject | undefined {
  if (object === undefined) return undefined;
  const conditions = valuesAt(object, "status.conditions.*") as readonly Readonly<Record<string, string>>[];
  const { status, message = "" } = conditions.find(({ type }) => type === "Ready") ?? {};
  const error = status === "False" ? message.split(": ")[0] : undefined;
  return { interval: textAt(object, "spec.interval"), isReady: status === "True", error };
}

function filesIn(world: World): string {
  return JSON.stringify([...(hostedFiles(world, "shop") ?? [])]);
}

function sourceIn(world: World): StoredObject | undefined {
  return objectsIn(world, { group: "source.toolkit.fluxcd.io", plural: "gitrepositories" })[0];
}

function kustomizationIn(world: World, directory: string): StoredObject | undefined {
  const all = objectsIn(world, { group: "kustomize.toolkit.fluxcd.io", plural: "kustomizations" });
  return all.find((one) => textAt(one, "spec.path").includes(directory));
}

function textAt(object: StoredObject | undefined, path: string): string {
  const [value] = valuesAt(object, path);
  return typeof value === "string" ? value : "";
}
