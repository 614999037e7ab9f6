import { objectsIn, type World } from "@workbook/engine";
import { fork } from "../../../checks/fork.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";

const OLD_READER = "old-reader";

function runPod(name: string, app: string): string {
  return `kubectl run ${name} --image=workbook.example/web-app:1.0 --labels=app=${app}`;
}

/** The world after the reader is stopped, the commands run, and the reader is started again. */
function restartReader(world: World, commands: readonly string[]): World {
  const steps = [
    "kubectl scale deployment reader --replicas=0",
    "kubectl delete pods -l app=reader --now",
    "sleep 5",
    ...commands,
    "kubectl scale deployment reader --replicas=1",
  ].map((command) => ({ command }));
  return fork(world, [...steps, "sleep 10"]).world;
}

/** The nodes of the Deployment's Pods. */
function readerNodes(world: World): string[] {
  return objectsIn(world, { plural: "pods", namespace: "default" })
    .filter(({ metadata }) => metadata.labels?.["app"] === "reader" && metadata.name !== OLD_READER)
    .flatMap((pod) => valuesAt(pod, "spec.nodeName").map(String));
}

function checkNoStrayReader(world: World, reason: string) {
  const nodes = readerNodes(world).filter((node) => node !== "worker-2");
  return nodes.length === 0 ? undefined : ruleFailure(reason, { found: phrase("placed", { nodes }) });
}

export const code: LabCode = {
  checks: {
    follows: atTheEnd(({ world }) => {
      const moved = restartReader(world, [
        "kubectl delete pod store --now",
        "kubectl cordon worker-2",
        runPod("store", "store"),
        "sleep 5",
        "kubectl uncordon worker-2",
      ]);
      const nodes = readerNodes(moved);
      if (nodes.length > 0 && nodes.every((node) => node === "worker-1")) return undefined;
      return ruleFailure("follows", { found: nodes.length === 0 ? phrase("no-node") : phrase("placed", { nodes }) });
    }),
    "only-there": atTheEnd(({ world }) => {
      const cordoned = restartReader(world, ["kubectl cordon worker-2"]);
      const stray = checkNoStrayReader(cordoned, "only-there");
      if (stray !== undefined) return stray;
      // A selector that is too broad shows only once other Pods run on worker-1.
      const crowded = restartReader(cordoned, [runPod("mail", "mail"), runPod(OLD_READER, "reader"), "sleep 5"]);
      return checkNoStrayReader(crowded, "only-there/selector");
    }),
  },
};
