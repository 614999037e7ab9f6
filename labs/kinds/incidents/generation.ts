// A generation is one way to draw and build incidents. A code names its generation, so it opens the same incident in
// every later release. In the first, the cluster is a minute old. From the second on, it has a past. The
// third adds the shapes other than three tiers. In the fourth, no commit message or annotation points at a cause.
// The fifth has kubeadm's probes in the control plane's manifests.
import type { DataFiles } from "../../templating/data-files.ts";
import { readRoutines } from "./routine-catalog.ts";

export interface Generation {
  readonly number: number;
  /** How many of the routines may be drawn, so that later ones do not alter the past. */
  readonly routines: number;
}

export const FIRST_GENERATION: Generation = { number: 1, routines: 0 };

const LATEST_NUMBER = 5;

/** Begins the codes of all later generations. The first has a level or 0 here, so its releases reject them. */
const MARK = 15;

export function latestGeneration(files: DataFiles): Generation {
  return { number: LATEST_NUMBER, routines: readRoutines(files).changes.length };
}

export function hasPast({ number }: Generation): boolean {
  return number > FIRST_GENERATION.number;
}

/** From the third generation on, young objects and errors in logs may be harmless, and a latent cause leaves a trace. */
export function isRevised({ number }: Generation): boolean {
  return number >= 3;
}

/** From the fourth generation on, what people wrote about a cause looks like what they wrote about any other change. */
export function isDiscreet({ number }: Generation): boolean {
  return number >= 4;
}

/** Readiness probes take steps, so the earlier generations keep the manifests that had none. */
export function hasKubeadmProbes({ number }: Generation): boolean {
  return number >= 5;
}

export function withGeneration(generation: Generation, numbers: readonly number[]): readonly number[] {
  return hasPast(generation) ? [MARK, generation.number, generation.routines, ...numbers] : numbers;
}

/** Undefined for the code of a later release. */
export function splitGeneration(
  files: DataFiles,
  numbers: readonly number[],
): { readonly generation: Generation; readonly rest: readonly number[] } | undefined {
  const [mark, number = 0, routines = 0, ...rest] = numbers;
  if (mark !== MARK) return { generation: FIRST_GENERATION, rest: numbers };
  const generation = { number, routines };
  const latest = latestGeneration(files);
  const isKnown = hasPast(generation) && number <= latest.number && routines <= latest.routines;
  return isKnown ? { generation, rest } : undefined;
}
