import { labOf, prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import type { PictureRun } from "../../drawings/contract.ts";
import { readerOf } from "../../drawings/read.ts";
import { createSight, SEES_ALL } from "../../drawings/reading/sight.ts";

test.each([
  ["probes/slow-starter", '"key":"startup"'],
  ["images/pull-secret", "ServiceAccount"],
  ["images/leave-the-key-behind", "COPY"],
  ["autoscaling/ready-for-noon", "cpuRequest"],
  ["capstone/let-it-grow", "noRequest"],
  ["kube-proxy/node-local", "NoSchedule"],
  ["outages/sign-in-day-before", "fencer"],
  ["outages/campus-day-before", "admission"],
  ["resources/killed-without-a-limit", "LimitRange"],
  ["compromised-pod/enforce-without-an-outage", "debug"],
])("in %s, a failed run shows %s only once the learner has seen it", (id, cause) => {
  const lab = labOf(id)!;
  const { start } = prepare(lab);
  const reader = typeof lab.picture === "object" ? readerOf(lab.picture) : undefined;
  const contentAt = (moment: PictureRun["moment"], hasSeen = createSight([])): string =>
    JSON.stringify(
      reader?.read({
        start,
        world: start,
        worlds: [start],
        moment,
        hasSeen,
      }),
    );
  expect(contentAt("live")).not.toContain(cause);
  expect(contentAt("failed")).not.toContain(cause);
  expect(contentAt("failed", SEES_ALL)).toContain(cause);
});
