// A large workload runs with fewer replicas, so every limit that counts Pods shrinks with it.
import type { Budget, Member } from "./subject.ts";

type Amount = number | string;

/** Resolves a number or a percentage. */
export function countOf(amount: Amount, total: number, round: (count: number) => number): number {
  return typeof amount === "number" ? amount : round((Number.parseInt(amount, 10) * total) / 100);
}

/** The same share of fewer Pods. None stays none, all stays all, and nothing else becomes either. */
export function scaled(count: number, desired: number, running: number): number {
  if (count <= 0) return 0;
  if (count >= desired) return running;
  return Math.max(1, Math.min(running - 1, Math.ceil((count * running) / desired)));
}

export interface Limits {
  readonly maxUnavailable?: number;
  readonly maxSurge?: number;
  readonly partition?: number;
}

/** The limits that the workload sets for a rolling update, as numbers of the Pods that run. */
export function limitsOf({ workload, desired, replicas }: Member): Limits {
  const { kind, spec } = workload.object;
  const { maxUnavailable, maxSurge, partition } = (spec.strategy ?? spec.updateStrategy)?.rollingUpdate ?? {};
  const shrunk = (amount: Amount, round: (count: number) => number): number =>
    scaled(countOf(amount, desired, round), desired, replicas);
  const surge = maxSurge === undefined ? undefined : shrunk(maxSurge, Math.ceil);
  // Source: a Deployment rounds down, but lets one Pod go if it could otherwise do nothing.
  const round = kind === "Deployment" ? Math.floor : Math.ceil;
  return {
    ...(maxUnavailable !== undefined && {
      maxUnavailable: Math.max(shrunk(maxUnavailable, round), surge === 0 ? 1 : 0),
    }),
    ...(surge !== undefined && { maxSurge: surge }),
    ...(partition !== undefined && { partition: shrunk(partition, Math.floor) }),
  };
}

/**
 * How many of its running Pods the budget lets go at once. The workloads that do not run count as available.
 * Source: the disruption controller rounds both percentages up. A budget with neither field allows nothing.
 */
export function allowedEvictions({ object, covered, present, running }: Budget): number {
  const { minAvailable = covered, maxUnavailable } = object.spec;
  const allowed =
    maxUnavailable === undefined
      ? covered - countOf(minAvailable, covered, Math.ceil)
      : countOf(maxUnavailable, covered, Math.ceil);
  return scaled(allowed, present, running);
}
