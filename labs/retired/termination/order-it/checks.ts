import { propertyOf } from "../../../model/answer.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";
import { fixedOrderOf, PAIR_IDS, RUNS } from "./runs.ts";

/** The lane of each card: the kubelet's work on the node, or other components' work for the Service. */
const LANES = {
  hook: "node",
  term: "node",
  exit: "node",
  "network-gone": "node",
  "slice-marked": "service",
  rules: "service",
  "slice-emptied": "service",
} as const;

export const code: LabCode = {
  isSettled: (world) => areReady(world, "web", 1),
  faults: () => [{ atMillis: 5000, told: "deleted", steps: [{ background: "kubectl delete pod web --wait=false" }] }],
  runs: RUNS,
  calculated,
};

function calculated({ pairs }: Truth): Truth {
  return {
    lanes: LANES,
    pairs: Object.fromEntries(PAIR_IDS.map((pair) => [pair, { order: fixedOrderOf(propertyOf(pairs, pair)) }])),
  };
}
