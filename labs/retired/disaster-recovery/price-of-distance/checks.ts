import type { World } from "@workbook/engine";
import { observe } from "../../../authoring/steps.ts";
import { answerTo, unansweredFailure, answerExcerpt } from "../../../model/answer.ts";
import { behavior } from "../../../checks/temporal.ts";
import { quantityOf } from "../../../model/quantity.ts";
import type { Evidence, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { SECOND } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import type { Seen, Step } from "../../../scenario/step.ts";
import {
  bootDataCenters,
  CLIENT_MILLIS,
  endpointsFlag,
  leaderOf,
  moveLeaderTo,
} from "../../../chapters/disaster-recovery/data-centers.ts";
import { phrase } from "../../../model/phrase.ts";
import { testElectionTimeout } from "../../../chapters/disaster-recovery/continents.ts";

const WRITE: readonly Step[] = [
  ({ world }) => [`etcdctl put key value ${endpointsFlag(leaderOf(world))}`],
  { remark: "write-time" },
];

const withLeaderInCityA = (): World => moveLeaderTo(bootDataCenters(), "etcd-1");

const RUNS: readonly Run[] = [
  { start: withLeaderInCityA, steps: [...WRITE, observe("writes/leader-in-a/takes", commitMillis)] },
  {
    start: () => moveLeaderTo(bootDataCenters(), "etcd-5"),
    steps: [
      ...WRITE,
      observe("writes/leader-in-b/takes", commitMillis),
      observe("rate", (observation) => SECOND / commitMillis(observation)),
    ],
  },
  {
    start: withLeaderInCityA,
    steps: [
      { kind: "crash-site", site: "centre-2" },
      "sleep 10",
      ...WRITE,
      observe("writes/after-a-fire/takes", commitMillis),
    ],
  },
];

export const code: LabCode = {
  checks: {
    election: behavior(checkElectionTimeout),
  },
  runs: RUNS,
};

function checkElectionTimeout(evidence: Evidence): Judgement {
  const answer = answerTo(evidence, "election");
  const unanswered = unansweredFailure(answer, phrase("ten-round-trips"));
  if (unanswered !== undefined) return unanswered;
  const millis = quantityOf(answer, "ms");
  if (millis === undefined) {
    return {
      kind: "failed",
      reason: "unreadable",
      facts: { form: phrase("form-ms"), answered: answerExcerpt(answer) },
    };
  }
  const outcome = testElectionTimeout(millis);
  return outcome === "well" ? { kind: "passed" } : { kind: "failed", reason: `election/${outcome}`, facts: { millis } };
}

function commitMillis({ previous, world }: Seen): number {
  return world.simulation.now - previous.simulation.now - CLIENT_MILLIS;
}
