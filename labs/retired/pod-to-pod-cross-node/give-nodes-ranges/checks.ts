import { boot, countPlan, type World } from "@workbook/engine";
import { observe } from "../../../authoring/steps.ts";
import { tableOf } from "../../../checks/fork.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run, Truth } from "../../../model/run.ts";

const MASKS = ["24", "26"];
const NODE_COUNT = 18;

const RUNS: readonly Run[] = [
  {
    start: manyNodes,
    steps: [
      "kubectl get nodes -o custom-columns=NAME:.metadata.name,POD_CIDR:.spec.podCIDR",
      observe("range", ({ stdout }) => new RegExp(`^worker-${NODE_COUNT} +(\\S+)`, "m").exec(stdout)?.[1] ?? ""),
    ],
  },
];

/** The kubelet's default for `maxPods`. */
const PODS_MAX = 110;

export const code: LabCode = { runs: RUNS, calculated };

/** Boots a minimal cluster, to show which Pod CIDR the last node gets. */
function manyNodes(): World {
  const nodes = Array.from({ length: NODE_COUNT }, (_, index) => ({ name: `worker-${index + 1}` }));
  return boot({ nodes, bootstrap: "minimal", heartbeats: "once", controllers: [] }, { seed: 305 });
}

function calculated(): Truth {
  return {
    sizes: tableOf(
      MASKS,
      (mask) =>
        countPlan({
          nodes: "192.168.64.0/20",
          pods: "10.244.0.0/16",
          services: "10.96.0.0/12",
          nodeMask: Number(mask),
        }),
      { nodes: (plan) => plan?.nodeBlocks ?? 0, pods: (plan) => Math.min(PODS_MAX, plan?.podsPerNode ?? 0) },
    ),
  };
}
