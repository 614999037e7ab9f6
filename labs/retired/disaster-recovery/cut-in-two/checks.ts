import { observe, stdoutIncludes, rows } from "../../../authoring/steps.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { CUT, SIDES, withShop } from "../../../chapters/disaster-recovery/stretched-cluster.ts";

const REQUESTS = { fresh: "get key", old: "get key --consistency=s", writes: "put key new" };

const RUNS: readonly Run[] = [
  ...rows(
    "sides",
    SIDES,
    ({ node, member }) => [
      "etcdctl put key old",
      "sleep 1",
      CUT,
      "sleep 20",
      ...Object.entries(REQUESTS).flatMap(([column, request]) => [
        `etcdctl ${request} --endpoints=https://${member}:2379`,
        observe(column, ({ stdout }) => stdout !== ""),
      ]),
      `ssh ${node} crictl ps`,
      observe("running", stdoutIncludes("shop-")),
      `kubectl run new --image=workbook.example/web-app:1.0 --overrides='{"spec":{"nodeName":"${node}"}}'`,
      "sleep 20",
      "kubectl get pod new",
      observe("starting", stdoutIncludes("Running")),
    ],
    () => withShop(5),
  ),
  {
    start: () => withShop(1),
    steps: [
      CUT,
      "sleep 600",
      ...Object.values(SIDES).map(({ node }) => `ssh ${node} crictl ps`),
      observe(
        "copies",
        ({ results }) =>
          results.flatMap(({ stdout }) => stdout.split("\n")).filter((line) => line.includes("shop-")).length,
      ),
    ],
  },
];

export const code: LabCode = {
  runs: RUNS,
};
