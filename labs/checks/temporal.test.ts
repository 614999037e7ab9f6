import type { TraceLine, World } from "@workbook/engine";
import { describe, expect, test } from "vitest";
import type { Evaluator, Evidence, Failure, Judgement } from "../model/lab.ts";
import { always, atTheEnd, behavior, eventually, fromTheStart, never } from "./temporal.ts";

const BAD: Failure = { kind: "failed", reason: "bad", facts: {} };

function line(id: number, at: number, reason: string): TraceLine {
  return { id, at, reason, cause: 0, actor: "worker-1/kubelet" };
}

interface Circumstances {
  readonly now?: number;
  readonly isOver?: boolean;
  readonly lines?: readonly TraceLine[];
}

/** As much evidence as these checks look at. */
function evidence({ now = 0, isOver = false, lines = [] }: Circumstances): Evidence {
  const world = { simulation: { now } } as unknown as World;
  return { world, lines, isOver } as unknown as Evidence;
}

const broken = (moment: Evidence): Failure | undefined =>
  moment.lines.some((one) => one.reason === "Broken") ? BAD : undefined;
const isLate: Evaluator = eventually({
  since: (moment) => moment.lines.filter((one) => one.reason === "Fault"),
  until: (moment, since) => moment.lines.find((one) => one.reason === "Healed" && one.at >= since.at),
  withinMillis: 100,
  late: () => BAD,
});

describe("when a check decides", () => {
  const cases: readonly (readonly [says: string, check: Evaluator, moment: Circumstances, kind: Judgement["kind"]])[] =
    [
      ["at the end: not before", atTheEnd(() => BAD), {}, "undecided"],
      ["at the end: then", atTheEnd(() => BAD), { isOver: true }, "failed"],
      ["at the end: nothing wrong", atTheEnd(() => undefined), { isOver: true }, "passed"],
      ["always: a breach counts at once", always(broken), { lines: [line(1, 5, "Broken")] }, "failed"],
      ["always: no breach is only known at the end", always(broken), {}, "undecided"],
      ["always: held to the end", always(broken), { isOver: true }, "passed"],
      ["never: it happened", never(broken), { lines: [line(1, 5, "Broken")], isOver: true }, "failed"],
      ["never: it did not", never(broken), { isOver: true }, "passed"],
      ["from the start: asked once", fromTheStart(() => undefined), {}, "passed"],
      ["eventually: there is time left", isLate, { now: 90, lines: [line(1, 0, "Fault")] }, "undecided"],
      ["eventually: the time is over", isLate, { now: 101, lines: [line(1, 0, "Fault")] }, "failed"],
      [
        "eventually: in time",
        isLate,
        { now: 500, isOver: true, lines: [line(1, 0, "Fault"), line(2, 100, "Healed")] },
        "passed",
      ],
      [
        "eventually: too late is a failure, though it came",
        isLate,
        { now: 500, lines: [line(1, 0, "Fault"), line(2, 101, "Healed")] },
        "failed",
      ],
      [
        "eventually: each fault counts",
        isLate,
        { now: 400, lines: [line(1, 0, "Fault"), line(2, 9, "Healed"), line(3, 200, "Fault")] },
        "failed",
      ],
      ["behaviour: as the rule says", behavior(() => ({ kind: "passed" })), {}, "passed"],
    ];
  test.each(cases)("%s", (_, check, moment, kind) => {
    expect(check.judge(evidence(moment)).kind).toBe(kind);
  });
});
