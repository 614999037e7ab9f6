import { objectAt } from "@workbook/engine";
import { expect, test } from "vitest";
import { labOf } from "../index.ts";
import type { Lab } from "../model/lab.ts";
import { runFullSchedule } from "./schedule.ts";
import { stage, stageStarter } from "./stage.ts";

test("a move types commands, and they take effect in the schedule", () => {
  const lab = labOf("probes/slow-starter") as Lab;
  const moves = () => [{ atMillis: 1000, steps: [{ background: "kubectl create configmap typed" }] }];
  const typing: Lab = { ...lab, play: { ...lab.play, moves, lengthMillis: () => 5000 } };
  const before = stage(typing, typing.solution, stageStarter(typing).world).world;
  const { world } = runFullSchedule({ lab: typing, submission: typing.solution, before, truth: {}, ran: [] }, {});
  const found = objectAt(world, { plural: "configmaps", namespace: "default", name: "typed" });
  expect([
    objectAt(before, { plural: "configmaps", namespace: "default", name: "typed" }),
    found === undefined,
  ]).toEqual([undefined, false]);
});
