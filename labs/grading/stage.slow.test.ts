import { digest, exec } from "@workbook/engine";
import { describe, expect, test } from "vitest";
import { drawParameters } from "./draw.ts";
import { begin, startOf } from "./grade.ts";
import { labOf, labs } from "../index.ts";
import type { Lab, Submission } from "../model/lab.ts";
import { type ScheduleContext, runSchedule } from "./schedule.ts";
import { gradedCluster, killIdleProcesses, stage, stageStarter, starterOf } from "./stage.ts";

/** What each check says in the first schedules. */
function rulings(given: ScheduleContext, count: number): readonly string[] {
  return Array.from({ length: count }, (_, number) => {
    const { judgements } = runSchedule(given, drawParameters(given.lab, given.lab.seed, number));
    return judgements.map((one) => (one.kind === "failed" ? one.reason : one.kind)).join(" ");
  });
}

function reducedStart(lab: Lab) {
  return stageStarter(lab, lab.seed, gradedCluster(lab)).world;
}

function givenOf(lab: Lab, submission: Submission, start = reducedStart(lab)): ScheduleContext {
  return { lab, submission, before: stage(lab, submission, start).world, truth: {}, ran: [] };
}

const property = labs.filter((lab) => lab.play.schedules > 1 && lab.takesCommands !== true && lab.play.idle.length > 0);

describe("what a schedule has no work for may be ended before it", () => {
  test.each(property.map((lab) => [lab.id, lab] as const))("%s: the rulings are the same with it", (_, lab) => {
    const start = reducedStart(lab);
    for (const submission of [lab.solution, starterOf(lab)]) {
      const whole = givenOf(lab, submission, start);
      const quiet = { ...whole, before: killIdleProcesses(lab, whole.before) };
      expect(quiet.before).not.toBe(whole.before);
      expect(rulings(quiet, 3)).toEqual(rulings(whole, 3));
    }
  });

  test("the rulings are the same in the learner's whole cluster", () => {
    const lab = labOf("probes/slow-starter") as Lab;
    for (const submission of [lab.solution, starterOf(lab)]) {
      const whole: ScheduleContext = {
        lab,
        submission,
        before: stage(lab, submission, stageStarter(lab).world).world,
        truth: {},
        ran: [],
      };
      expect(rulings(givenOf(lab, submission), 3)).toEqual(rulings(whole, 3));
    }
  });
});

test("commands that were typed take the place of the hand-in, and may fail", () => {
  const lab = labOf("probes/slow-starter") as Lab;
  const typed = { ...lab.solution, commands: ["kubectl apply -f nothing.yaml", "kubectl apply -f app.yaml"] };
  const staged = stage(lab, typed, stageStarter(lab).world);
  expect(staged.refusal).toBeUndefined();
  expect(staged.isWarm).toBe(true);
});

test("who still sits on a node is judged from outside", () => {
  const lab = labOf("pod-to-pod-same-node/route-two-pods") as Lab;
  const typed = { ...lab.solution, commands: ["ssh worker-1", "ip netns add blue"] };
  const { world } = stage(lab, typed, stageStarter(lab).world);
  expect(exec(world, "ssh worker-1 ip netns").stdout).toContain("blue");
});

describe("a grade behaves like the learner's cluster", () => {
  test("commands run in the very cluster that the terminal shows, with the same Pod names", () => {
    const lab = labOf("controllers-tour/relabel-a-pod") as Lab;
    expect(digest(startOf(lab))).toBe(digest(stageStarter(lab).world));
  });

  const lab = labOf("probes/slow-starter") as Lab;
  const JOB = `---
apiVersion: batch/v1
kind: Job
metadata: { name: once }
spec: { template: { spec: { restartPolicy: Never, containers: [{ name: a, image: busybox, command: ["true"] }] } } }
`;
  test.each([
    ["a manifest", { files: { "app.yaml": `${lab.solution.files["app.yaml"]}${JOB}` } }],
    ["a command", { commands: [...lab.handIn, "kubectl create job once --image=busybox -- true"] }],
  ])("a Job from %s completes, although the lab itself needs no Job controller", (_, change) => {
    const { world } = begin(lab, { ...lab.solution, ...change }, { seed: lab.seed, count: 1 }).staged;
    expect(exec(world, "kubectl wait --for=condition=complete job/once --timeout=60s").exitCode).toBe(0);
  });
});

test("commands see the learner's version of a read-only file, and checks see the lab's", () => {
  const lab = labOf("probes/slow-starter") as Lab;
  const files = { ...lab.solution.files, "service.yaml": "mine\n" };
  const { world, ran } = stage(lab, { ...lab.solution, files, commands: ["cat service.yaml"] }, startOf(lab));
  expect(ran[0]?.stdout).toBe("mine\n");
  expect(exec(world, "cat service.yaml").stdout).toContain("kind: Service");
});
