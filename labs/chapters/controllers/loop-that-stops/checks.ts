// The learner's controller must keep as many `herd` Pods as the ConfigMap `herd` specifies.
import type { World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { advanceWhen, exec } from "../../../checks/fork.ts";
import { observe, SCENARIO } from "../../../authoring/steps.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { podNamesOf } from "../../../checks/pod-lines.ts";
import type { Drawn, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";

/** How long the controller has for each repair. */
const REPAIR_MILLIS = 20_000;

/** A pause between changes, chosen so that a controller that polls every 30 seconds has just gone back to sleep. */
const QUIET_MILLIS = 35_000;

/**
 * The message budget of one schedule: about twice what the reference solution needs, and a third of what polling every
 * 100 ms causes. Source: measured, see the lab's mistakes.
 */
const MESSAGES_MAX = 3000;

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      "kubectl get pods",
      observe("after-return", ({ stdout }) => (stdout.match(/^herd-/gm)?.length === 2 ? "nothing" : "repairs")),
    ],
  },
];

export const code: LabCode = {
  faults: (drawn) => {
    const { deleted, resized, stray } = timesOf(drawn);
    const patch = `{"data":{"replicas":"${drawn["wish"] ?? 4}"}}`;
    return [
      { atMillis: 500, told: "begins", steps: [{ kind: "command", line: "node controller.ts" }] },
      { atMillis: deleted, told: "deleted", steps: [({ world }) => [{ background: deleteOnePod(world) }]] },
      {
        atMillis: resized,
        told: "wished",
        steps: [{ background: `kubectl patch configmap herd --type=merge -p '${patch}'` }],
      },
      {
        atMillis: stray,
        told: "stray",
        // The name varies with the schedule, so a controller cannot pass by hard-coding it.
        steps: [
          {
            background: `kubectl run stray-${drawn["wish"] ?? 4} --image=workbook.example/web-app:1.0 --labels=app=herd`,
          },
        ],
      },
    ];
  },
  durationMillis: (drawn) => timesOf(drawn).stray + REPAIR_MILLIS,
  limits: { withinSeconds: REPAIR_MILLIS / 1000 },
  checks: {
    replaces: atMoment(
      ({ drawn }) => timesOf(drawn).resized,
      (evidence) => checkPodCount(evidence, "replaces", 3) ?? checkReactionTime(evidence.world, [deletion, deletion]),
    ),
    grows: atMoment(
      ({ drawn }) => timesOf(drawn).stray,
      (evidence) => {
        return (
          checkPodCount(evidence, "grows", evidence.drawn["wish"] ?? 4) ??
          checkReactionTime(evidence.world, [0, 8, 1].map(resizeTo))
        );
      },
    ),
    shrinks: atTheEnd((evidence) => checkPodCount(evidence, "shrinks", evidence.drawn["wish"] ?? 4)),
    "no-busy-loop": atTheEnd(checkMessageBudget),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "program-stopped",
      checks: ["replaces", "grows", "shrinks"],
      fits: ({ lines }) => lines.some(({ reason }) => reason === "ProgramStopped"),
    },
    {
      reason: "replaces/ended",
      checks: ["replaces", "grows", "shrinks"],
      misconception: "controllers/loop-ends-when-equal",
      fits: (evidence) => controllerExitOf(evidence)?.facts?.["exitCode"] === 0,
    },
    failedCommand("node controller.ts", ["replaces", "grows", "shrinks"]),
  ],
};

function timesOf({ firstSeconds = 15 }: Drawn): {
  readonly deleted: number;
  readonly resized: number;
  readonly stray: number;
} {
  const deleted = firstSeconds * 1000;
  const resized = deleted + QUIET_MILLIS;
  return { deleted, resized, stray: resized + REPAIR_MILLIS };
}

function deleteOnePod(world: World): readonly string[] {
  const [pod] = podNamesOf(world, "herd");
  return pod === undefined ? [] : [`kubectl delete pod ${pod} --wait=false`];
}

function checkPodCount({ world }: Evidence, reason: string, desired: number): Failure | undefined {
  const actual = podNamesOf(world, "herd").length;
  return actual === desired ? undefined : { kind: "failed", reason, facts: { actual, desired } };
}

function controllerExitOf({ lines }: Evidence): Evidence["lines"][number] | undefined {
  return lines.find((line) => line.reason === "CommandEnded" && line.facts?.["line"] === "node controller.ts");
}

function checkMessageBudget({ world, before }: Evidence): Failure | undefined {
  const messages = world.simulation.sent - before.simulation.sent;
  return messages <= MESSAGES_MAX
    ? undefined
    : { kind: "failed", reason: "no-busy-loop", facts: { messages, most: MESSAGES_MAX } };
}

/** A command, and the number of Pods that must follow it. */
type Change = (world: World) => readonly [command: string, desired: number];

function deletion(world: World): ReturnType<Change> {
  return [deleteOnePod(world).join(""), podNamesOf(world, "herd").length];
}

function resizeTo(desired: number): Change {
  return () => [`kubectl patch configmap herd --type=merge -p '{"data":{"replicas":"${desired}"}}'`, desired];
}

/** Makes each change, in a fork, just after the last one was corrected: the worst moment for a loop that sleeps. */
function checkReactionTime(start: World, changes: readonly Change[]): Failure | undefined {
  let world = start;
  for (const change of changes) {
    const [command, desired] = change(world);
    const isCorrected = (now: World): boolean => podNamesOf(now, "herd").length === desired;
    const waited = advanceWhen(exec(world, command).world, isCorrected, REPAIR_MILLIS + 500);
    if (!waited.isReached) return { kind: "failed", reason: "too-slow", facts: { desired } };
    world = waited.world;
  }
  return undefined;
}
