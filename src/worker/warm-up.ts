import { createHost } from "../workbench/worker/host.ts";
import { findLab } from "../runtime/simulation/labs/labs.ts";

/**
 * Runs typical first commands in a copy of a lab's cluster, and discards it. The browser compiles a function when it is first called,
 * so the learner's first command would otherwise take several times as long as the next.
 */
export function* warmUp(id: string): Generator<void> {
  const { handIn, solution } = findLab(id);
  const labCommands = [...handIn, ...solution.commands].slice(0, 1).filter((line) => line.startsWith("kubectl "));
  const host = createHost(() => undefined);
  for (const line of [...labCommands, "kubectl get pods"]) {
    host.receive({ kind: "start", lab: id, files: {} });
    host.receive({ kind: "command", line });
    yield;
    host.pass(1000, () => true);
    host.queries.moment();
    yield;
  }
}
