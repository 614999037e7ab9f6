import type { Mistake } from "../../../verify/mistake.ts";
import { triesOf, wrong } from "../../../verify/variants.ts";
import { solution } from "./solution.ts";

const { answered, typed } = triesOf(solution);
const seen = solution.answers["seen"] as Readonly<Record<string, Readonly<Record<string, string>>>>;

function cell(row: string, column: string, answer: string, reason: string = column): Mistake {
  const changed = { ...seen, [row]: { ...seen[row], [column]: answer } };
  return wrong(answered(`${row}-${column}`, `${row}: ${column} ${answer}`, { seen: changed }), reason);
}

/** Wrong answers that people give, each with the check that must refuse it and the words that they must read. */
export const mistakes: readonly Mistake[] = [
  cell("pid", "processes", "no", "processes/old-proc"),
  cell("container", "processes", "yes", "processes/sees-all"),
  cell("proc", "processes", "yes"),
  cell("net", "interfaces", "yes"),
  cell("container", "interfaces", "yes", "interfaces/pod-net"),
  cell("mount", "files", "no", "files/copy"),
  cell("container", "files", "yes"),
  cell("container", "memory", "no", "memory/machine"),
  wrong(typed("nothing", "builds nothing", ["ssh worker-1 ps -e"]), "built"),
  wrong(typed("bare", "no new namespace", [`ssh worker-1 'ps -e; ip link'`]), "built/processes"),
  wrong(
    typed("old-proc", "forgets /proc", [`ssh worker-1 'unshare --net --pid --fork sh -c "ps -e; ip link"'`]),
    "built/processes",
  ),
  wrong(
    typed("no-net", "forgets the network", [`ssh worker-1 'unshare --pid --fork --mount-proc sh -c "ps -e; ip link"'`]),
    "built/interfaces",
  ),
  {
    id: "filters",
    says: "filters the lists instead of isolating them",
    submission: {
      ...solution,
      commands: ["ssh worker-1 'unshare --pid --fork --mount-proc sh -c \"ps -e; ip link show lo\"'"],
    },
    refusedBy: "built",
    reason: "built/interfaces",
  },
];
