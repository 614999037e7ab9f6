import { createHost } from "../workbench/worker/host.ts";
import { isAidedLevel } from "../runtime/protocol/card.ts";
import { findLab } from "../runtime/simulation/labs/labs.ts";

/**
 * Runs typical first commands in a copy of a lab's cluster, and discards it. The browser compiles a function when it is first called,
 * so the learner's first command would otherwise take several times as long as the next.
 */
export function* warmUp(id: string): Generator<void> {
  const lab = findLab(id);
  const { handIn, solution, level, takesCommands } = lab;
  // A level of files has no terminal, and any other needs the parts of its first command at the first click.
  if (isAidedLevel(lab) && takesCommands !== true) return;
  const labCommands = [...handIn, ...solution.commands]
    .slice(0, 1)
    .filter((line) => level !== undefined || line.startsWith("kubectl "));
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
