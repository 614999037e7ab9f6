import { observe, SCENARIO, show } from "../../../authoring/steps.ts";
import { matchesFromTheStart, type ExpectedValue } from "../../../checks/subset-match.ts";
import { always, atMoment, atTheEnd } from "../../../checks/temporal.ts";
import { areReady } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run } from "../../../model/run.ts";
import { diagnoses } from "./diagnoses.ts";
import { IDLE_WORKERS_MAX, onApi } from "./on-api.ts";
import { mailingTimes, queueUpdates, queueLengthIn, workersIn } from "./queue.ts";

/** Limits on the queue length. The second is lower, because the workers from the first mailing can still be running. */
const FIRST_BACKLOG_MAX = 50;
const SECOND_BACKLOG_MAX = 25;
/** No schedule starts the second burst sooner. */
const SECOND_BURST_SECONDS_MIN = 135;
/** The Deployment must have scaled down this soon after the second mailing. */
const SCALE_DOWN_SECONDS = 150;
/** The cost limit: the running time of all workers together. */
const WORKER_MINUTES_MAX = 32;

/** The fields that the learner must not change. */
const WORKER: ExpectedValue = {
  spec: {
    minReadySeconds: 20,
    template: {
      spec: { containers: [{ name: "worker", image: "workbook.example/queue-worker:1.0", command: null, env: null }] },
    },
  },
};

const RUNS: readonly Run[] = [
  {
    steps: [
      SCENARIO,
      show("kubectl get hpa"),
      observe("cpu", ({ lines }) => {
        const peakReplicas = Math.max(
          1,
          ...lines.flatMap(({ reason, facts }) => (reason === "ReplicaSetScaled" ? [Number(facts?.["to"])] : [])),
        );
        if (peakReplicas === 1) return "one";
        return peakReplicas < 5 ? "some" : "many";
      }),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => areReady(world, "worker", 1) && workersIn(world).available >= 1,
  faults: queueUpdates,
  limits: {
    queue: {
      limits: [{ most: FIRST_BACKLOG_MAX }, { most: SECOND_BACKLOG_MAX, fromSeconds: SECOND_BURST_SECONDS_MIN }],
      idleReplicas: IDLE_WORKERS_MAX,
    },
  },
  checks: {
    first: always((evidence) => {
      return elapsedSeconds(evidence) > mailingTimes(evidence.drawn).second
        ? undefined
        : checkBacklog(evidence, "first", FIRST_BACKLOG_MAX);
    }),
    second: always((evidence) => {
      return elapsedSeconds(evidence) > mailingTimes(evidence.drawn).second
        ? checkBacklog(evidence, "second", SECOND_BACKLOG_MAX)
        : undefined;
    }),
    "let-go": atMoment(({ drawn }) => (mailingTimes(drawn).end + SCALE_DOWN_SECONDS) * 1000, checkScaledDown),
    bill: atTheEnd(checkCost),
    "same-worker": matchesFromTheStart("same-worker", [{ plural: "deployments", name: "worker", want: WORKER }]),
  },
  onApi,
  runs: RUNS,
  diagnoses,
};

function elapsedSeconds({ world, forkedAt }: Evidence): number {
  return (world.simulation.now - forkedAt) / 1000;
}

function checkBacklog(evidence: Evidence, reason: string, limit: number): Failure | undefined {
  const waiting = queueLengthIn(evidence.world);
  if (waiting <= limit) return undefined;
  const { available } = workersIn(evidence.world);
  return {
    kind: "failed",
    reason,
    facts: { waiting, most: limit, workers: available },
    at: evidence.world.simulation.now,
  };
}

function checkScaledDown({ world }: Evidence): Failure | undefined {
  const { wanted } = workersIn(world);
  if (wanted <= IDLE_WORKERS_MAX) return undefined;
  return { kind: "failed", reason: "let-go", facts: { workers: wanted }, at: world.simulation.now };
}

/** Sums the worker time over the intervals between scaling events. */
function checkCost({ before, world, lines, forkedAt }: Evidence): Failure | undefined {
  let { wanted: workers } = workersIn(before);
  let since = forkedAt;
  let millis = 0;
  for (const { reason, at, facts } of lines) {
    if (reason !== "ReplicaSetScaled") continue;
    millis += workers * (at - since);
    workers = Number(facts?.["to"]);
    since = at;
  }
  const minutes = Math.ceil((millis + workers * (world.simulation.now - since)) / 60_000);
  return minutes <= WORKER_MINUTES_MAX
    ? undefined
    : { kind: "failed", reason: "bill", facts: { minutes, most: WORKER_MINUTES_MAX } };
}
