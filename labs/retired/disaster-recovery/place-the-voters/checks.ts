import { majorityOf } from "@workbook/engine";
import { observe, succeeded } from "../../../authoring/steps.ts";
import { answerTo, propertyOf } from "../../../model/answer.ts";
import { behavior } from "../../../checks/temporal.ts";
import { quantityOf } from "../../../model/quantity.ts";
import type { Evidence, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run, Truth } from "../../../model/run.ts";
import {
  DATA_CENTERS,
  bootDataCenters,
  type EtcdPlacement,
  acceptsWrites,
  withoutDataCenter,
} from "../../../chapters/disaster-recovery/data-centers.ts";

/** How many members there are to place. Source: the task. */
const MEMBERS = 5;

const WRITE = "kubectl create configmap probe";

const TWO_CENTER_PLACEMENTS: Readonly<Record<string, EtcdPlacement>> = {
  "three-and-two": [3, 0, 2],
  "three-and-three": [3, 0, 3],
};

/** In both placements, data center 1 has at least as many members as the other, so its loss is the harder case. */
const RUNS: readonly Run[] = [
  ...Object.entries(TWO_CENTER_PLACEMENTS).map(([id, placement]): Run => ({
    start: () => bootDataCenters(placement),
    steps: [{ kind: "crash-site", site: "centre-1" }, "sleep 10", WRITE, observe(`two-centres/${id}`, succeeded)],
  })),
  {
    start: () => bootDataCenters(),
    steps: [
      { kind: "crash-city", city: "a" },
      "sleep 10",
      WRITE,
      "sleep 120",
      WRITE,
      { kind: "boot-city", city: "a" },
      "sleep 10",
      `${WRITE}-again`,
      observe(
        "city-a",
        ({ results }) => ["goes-on", "shrinks", "waits"][results.findIndex(({ exitCode }) => exitCode === 0)] ?? "lost",
      ),
    ],
  },
];

export const code: LabCode = {
  checks: {
    "any-centre": behavior(survivesLossOfAnyCenter),
  },
  runs: RUNS,
  calculated,
};

/** Places the members as the learner chose, then fails each data center in a separate fork and tries a write. */
function survivesLossOfAnyCenter(evidence: Evidence): Judgement {
  const placement = placementIn(evidence);
  const total = placement.reduce((sum, count) => sum + count, 0);
  if (total !== MEMBERS) return { kind: "failed", reason: "any-centre/not-five", facts: { total } };
  const world = bootDataCenters(placement);
  const lost = DATA_CENTERS.findIndex((site) => !acceptsWrites(withoutDataCenter(world, site)));
  if (lost < 0) return { kind: "passed" };
  const left = MEMBERS - (placement[lost] ?? 0);
  return { kind: "failed", reason: "any-centre", facts: { centre: lost + 1, left, quorum: majorityOf(MEMBERS) } };
}

/** An unreadable cell counts as zero members. */
function placementIn(evidence: Evidence): EtcdPlacement {
  const answer = answerTo(evidence, "placement");
  const [first = 0, second = 0, third = 0] = DATA_CENTERS.map((row) =>
    quantityOf(propertyOf(propertyOf(answer, row), "members"), "count"),
  );
  return [first, second, third];
}

function calculated(observed: Truth): Truth {
  return {
    "two-centres":
      Object.keys(TWO_CENTER_PLACEMENTS).find((id) => propertyOf(observed["two-centres"], id) === "yes") ?? "none",
  };
}
