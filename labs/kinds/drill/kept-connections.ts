// Explains the losses of clients that keep their connections, which no change to the manifests prevents.
import { type Repair, repair } from "./patches/repair.ts";
import type { DrillId } from "./report.ts";
import type { Subject } from "./subject.ts";
import { sentence } from "./text/catalog.ts";
import { beginDrill, runTrial, type Stages } from "./trial.ts";

/**
 * Returns undefined unless this failed drill stops a container that leaves its connections open. No patch can pass then, so
 * the other causes come from a run with new connections. They therefore match a baseline of such a run.
 */
export function explainKeptConnections(subject: Subject, drill: DrillId, stages: Stages): Repair | undefined {
  const { id: workload, assumptions, targets } = subject;
  if (assumptions.keepAlive !== true || (drill !== "rollout" && drill !== "drain")) return undefined;
  const containers = new Set(targets.flatMap((it) => (it.onSigterm === "close" ? [] : it.container.name)));
  if (containers.size === 0) return undefined;
  const kept = [...containers].map((container) => ({
    id: "kept-connections",
    chapter: "termination",
    message: sentence("cause kept-connections", { container }),
  }));
  const plain = { ...subject, assumptions: { ...assumptions, keepAlive: false } };
  const { failing } = runTrial(beginDrill(plain, drill, stages), { workload, drill });
  if (failing === undefined) return { causes: kept, noPatch: sentence("noPatchProgram") };
  const { causes, noPatch = sentence("noPatchBeforeProgram") } = repair(plain, drill, failing, stages);
  return { causes: [...causes, ...kept], noPatch };
}
