import type { TraceLine } from "@workbook/engine";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { readyCounts } from "../level-checks.ts";

const REPLICAS = 4;
const LIMITS = { withinSeconds: 6, endpoints: 3, podsMax: 7 };

export const code: LabCode = {
  limits: LIMITS,
  checks: {
    "in-time": atTheEnd(({ lines }) => {
      const deadline = (writes(lines, "create")[0]?.at ?? 0) + LIMITS.withinSeconds * 1000;
      const inTime = lines.filter(({ at }) => at <= deadline);
      const isDone =
        countPods(inTime, "delete") >= REPLICAS &&
        [inTime, lines].every((part) => readyCounts(part).at(-1) === REPLICAS);
      return isDone ? undefined : ruleFailure("in-time", {});
    }),
    enough: atTheEnd(({ lines }) => {
      const ready = Math.min(...readyCounts(lines));
      return ready >= LIMITS.endpoints ? undefined : ruleFailure("enough", { ready });
    }),
    room: atTheEnd(({ lines }) => {
      const extras = writes(lines, "create").map(
        (line, index) => index + 1 - countPods(lines.slice(0, lines.indexOf(line)), "delete"),
      );
      const pods = REPLICAS + Math.max(0, ...extras);
      return pods <= LIMITS.podsMax ? undefined : ruleFailure("room", { pods });
    }),
  },
};

function writes(lines: readonly TraceLine[], verb: string): readonly TraceLine[] {
  return lines.filter(({ object, facts }) => object?.kind === "Pod" && facts?.["verb"] === verb);
}

function countPods(lines: readonly TraceLine[], verb: string): number {
  return new Set(writes(lines, verb).map(({ object }) => object?.name)).size;
}
