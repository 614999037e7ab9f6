// The learner's operator must reconcile each Website object into a Deployment and report its status.
import { objectAt, objectsIn, type World } from "@workbook/engine";
import { failedCommand } from "../../../checks/failed-command.ts";
import { observe, show } from "../../../authoring/steps.ts";
import { atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { tryCreate } from "../../../checks/admission-trials.ts";
import { advanceWhen, fork } from "../../../checks/fork.ts";
import type { Drawn, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { phrase } from "../../../model/phrase.ts";

const RUN_OPERATOR = "node operator.ts";

/** How long the operator has to react to each change. */
const STEP_MILLIS = 12_000;
const CREATED_BY_MILLIS = STEP_MILLIS;
const SCALED_BY_MILLIS = 2 * STEP_MILLIS;
const REPAIRED_BY_MILLIS = 3 * STEP_MILLIS;
const RESTARTED_BY_MILLIS = 4 * STEP_MILLIS;

/** How many messages a schedule may cause: about twice what the reference needs. */
const MESSAGES_MAX = 3500;

const RUNS: readonly Run[] = [
  {
    steps: [
      show("kubectl get -f blog.yaml"),
      "sleep 60",
      "kubectl get deployments,pods",
      observe("alone", ({ world, stdout }) => {
        if (deploymentsIn(world).length > 0) return "deployment";
        return stdout === "" ? "nothing" : "pods";
      }),
    ],
  },
];

export const code: LabCode = {
  faults: ({ wish: desired = 3 }) => [
    { atMillis: 500, told: "begins", steps: [{ kind: "command", line: RUN_OPERATOR }] },
    {
      atMillis: CREATED_BY_MILLIS,
      told: "wished",
      steps: [{ background: `kubectl patch website blog --type=merge -p '{"spec":{"replicas":${desired}}}'` }],
    },
    {
      atMillis: SCALED_BY_MILLIS,
      told: "drifted",
      steps: [{ background: "kubectl scale deployments --all --replicas=1" }],
    },
    { atMillis: REPAIRED_BY_MILLIS, told: "second", steps: [{ kind: "command", line: RUN_OPERATOR }] },
    { atMillis: RESTARTED_BY_MILLIS, told: "deleted", steps: [{ background: "kubectl delete website blog" }] },
  ],
  checks: {
    creates: atMoment(
      () => CREATED_BY_MILLIS,
      ({ world }) => hasDeployment(world) ?? checkReplicas(world, "creates", 2),
    ),
    follows: atMoment(
      () => SCALED_BY_MILLIS,
      ({ world, drawn }) => checkReplicas(world, "follows", desiredReplicas(drawn)) ?? reconcilesSecondWebsite(world),
    ),
    repairs: atMoment(
      () => REPAIRED_BY_MILLIS,
      ({ world, drawn }) => checkReplicas(world, "repairs", desiredReplicas(drawn)),
    ),
    reports: atMoment(
      () => RESTARTED_BY_MILLIS,
      ({ world }) => checkStatus(world) ?? checkStatus(withoutReadyPods(world)) ?? reportsZero(world),
    ),
    "cleans-up": atTheEnd(cleansUp),
    "runs-on": atTheEnd(keepsRunning),
    "no-busy-loop": atTheEnd(checkMessageBudget),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "program-stopped",
      checks: ["follows", "repairs", "reports", "runs-on"],
      fits: ({ lines }) => lines.some(({ reason }) => reason === "ProgramStopped"),
    },
    failedCommand(RUN_OPERATOR, ["creates", "follows", "repairs", "reports", "runs-on"]),
    {
      reason: "follows/ended",
      checks: ["follows", "repairs", "reports"],
      misconception: "crds/reconcile-runs-once",
      fits: (evidence) => operatorExitIn(evidence) !== undefined,
    },
    {
      reason: "reports/none-ready",
      checks: ["reports"],
      fits: (_, { facts }) => facts["ready"] === 0 && typeof facts["said"] === "number",
    },
  ],
};

function desiredReplicas({ wish: desired = 3 }: Drawn): number {
  return desired;
}

interface DeploymentObject {
  readonly spec?: { readonly replicas?: number };
  readonly status?: { readonly readyReplicas?: number };
}

/** The operator may give them any names. There is only one, except while a check adds a second Website. */
function deploymentsIn(world: World): readonly DeploymentObject[] {
  return objectsIn(world, { plural: "deployments", namespace: "default" }) as readonly DeploymentObject[];
}

function hasDeployment(world: World): Failure | undefined {
  return deploymentsIn(world).length > 0 ? undefined : { kind: "failed", reason: "creates/none", facts: {} };
}

function checkReplicas(world: World, reason: string, desired: number): Failure | undefined {
  const replicas = deploymentsIn(world).reduce((sum, { spec }) => sum + (spec?.replicas ?? 0), 0);
  return replicas === desired ? undefined : { kind: "failed", reason, facts: { replicas, wish: desired } };
}

function checkStatus(world: World): Failure | undefined {
  const ready = deploymentsIn(world)[0]?.status?.readyReplicas ?? 0;
  const reported = reportedReadyIn(world, "blog");
  return reported === ready
    ? undefined
    : { kind: "failed", reason: "reports", facts: { ready, said: reported ?? phrase("not-reported") } };
}

/** The garbage collector deletes the Deployment only if it has an owner reference. */
function cleansUp({ world, lines }: Evidence): Failure | undefined {
  const wasCreated = lines.some(({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Deployment");
  if (!wasCreated) return { kind: "failed", reason: "cleans-up/none", facts: {} };
  return deploymentsIn(world).length === 0 ? undefined : { kind: "failed", reason: "cleans-up", facts: {} };
}

function operatorExitIn({ lines }: Evidence): Evidence["lines"][number] | undefined {
  return lines.find((line) => line.reason === "CommandEnded" && line.facts?.["line"] === RUN_OPERATOR);
}

function keepsRunning(evidence: Evidence): Failure | undefined {
  const end = operatorExitIn(evidence);
  if (end === undefined) return undefined;
  const seconds = Math.floor((end.at - evidence.forkedAt) / 1000);
  return { kind: "failed", reason: "runs-on", facts: { seconds }, at: end.at };
}

function checkMessageBudget({ world, before }: Evidence): Failure | undefined {
  const messages = world.simulation.sent - before.simulation.sent;
  return messages <= MESSAGES_MAX
    ? undefined
    : { kind: "failed", reason: "no-busy-loop", facts: { messages, most: MESSAGES_MAX } };
}

/** The Pods are deleted and their replacements stay Pending, so the ready count differs from the desired one, and is absent from the status. */
function withoutReadyPods(world: World): World {
  const command = "kubectl cordon worker-1; kubectl delete pods --all --force --grace-period=0";
  return fork(world, [command, { waitMillis: STEP_MILLIS }]).world;
}

/** A second Website, which never has a Pod. */
const NEWS = { apiVersion: "shop.example.com/v1", kind: "Website", metadata: { name: "news" }, spec: { replicas: 0 } };

function reconcilesSecondWebsite(world: World): Failure | undefined {
  const isReconciled = (now: World): boolean =>
    deploymentsIn(now).length > 1 && deploymentsIn(now).some(({ spec }) => spec?.replicas === 0);
  const { isReached } = advanceWhen(tryCreate(world, NEWS).world, isReconciled, STEP_MILLIS);
  return isReached ? undefined : { kind: "failed", reason: "follows/others", facts: {} };
}

/** One pass may create the Deployment, and the next one write the status. */
function reportsZero(world: World): Failure | undefined {
  const isReported = (now: World): boolean => reportedReadyIn(now, "news") === 0;
  const { isReached } = advanceWhen(tryCreate(world, NEWS).world, isReported, 2 * STEP_MILLIS);
  return isReached ? undefined : { kind: "failed", reason: "reports/zero", facts: {} };
}

function reportedReadyIn(world: World, name: string): number | undefined {
  const ref = { group: "shop.example.com", plural: "websites", namespace: "default", name };
  return (objectAt(world, ref) as { readonly status?: { readonly ready?: number } } | undefined)?.status?.ready;
}
