// Divides a run's requests among a row of customers.
import { type PodLife, requestsOf } from "../../reading/pod-life.ts";
import type { SampledRun } from "../../reading/samples.ts";
import type { Span } from "../../sketch/model.ts";

/** Stands for the requests around its time, and is served only if all of them are. */
export interface Customer {
  readonly at: number;
  readonly isServed: boolean;
  /** The Pod that got one of them, which is a failed one if there is any. */
  readonly pod: "own" | "other" | undefined;
}

const CUSTOMERS = 20;
const PODS = ["own", "other"] as const;

/** No customer's requests cross the edge of a goal, so the faces in its frame agree with the check. */
export function customersOf(run: SampledRun, life: PodLife, goals: readonly Span[]): readonly Customer[] {
  const requests = requestsOf(run);
  const edges = [...new Set([0, ...goals.flatMap(({ from, to }) => [from, to]), run.length])].toSorted((a, b) => a - b);
  const turns = edges.flatMap((from, index) => divide({ from, to: edges[index + 1] ?? from }, run.length / CUSTOMERS));
  return turns.flatMap(({ from, to }, index): Customer | readonly [] => {
    const own = requests.filter(({ at }) => from <= at && at < to);
    if (own.length === 0) return [];
    const failed = own.filter(({ outcome }) => outcome !== "served");
    const addresses = (failed.length > 0 ? failed : own).flatMap(({ ip }) => ip ?? []);
    const pods = PODS.filter((pod) => addresses.some((ip) => (ip === life.ip) === (pod === "own")));
    // Customers take turns between Pods that share the requests.
    return { at: (from + to) / 2, isServed: failed.length === 0, pod: pods[index % pods.length] };
  });
}

function divide({ from, to }: Span, stepMillis: number): readonly Span[] {
  const count = Math.max(1, Math.round((to - from) / stepMillis));
  const step = (to - from) / count;
  return Array.from({ length: count }, (_, index) => ({ from: from + index * step, to: from + (index + 1) * step }));
}
