import { parseSchedule, trace, type TraceLine } from "@workbook/engine";
import { observe, rows } from "../../../authoring/steps.ts";
import { atTheEnd } from "../../../checks/temporal.ts";
import { readyReplicasOf } from "../../../checks/ready-replicas.ts";
import type { Evaluator, Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Run, Truth } from "../../../model/run.ts";
import type { Seen } from "../../../scenario/step.ts";

const CHANGES: Readonly<Record<string, string>> = {
  image: "kubectl set image deployment/shop app=workbook.example/web-app:2.0",
  "lost-pod": "kubectl delete $(kubectl get pods -l app=shop -o name | head -1) --wait=false",
  "new-service": "kubectl expose deployment shop --name=front --port=80 --target-port=8080",
  database: "kubectl scale statefulset db --replicas=1",
  claim: "kubectl apply -f claim.yaml",
  "load-balancer": `kubectl patch service shop -p '{"spec":{"type":"LoadBalancer"}}'`,
};

/** The accounts under which controllers write. Source: kube-controller-manager, `--use-service-account-credentials`. */
const ACCOUNTS: Readonly<Record<string, string>> = {
  deployment: "deployment-controller",
  "replica-set": "replicaset-controller",
  "stateful-set": "statefulset-controller",
  "endpoint-slice": "endpointslice-controller",
  "volume-binder": "persistent-volume-binder",
  service: "service-controller",
};

const RUNS: readonly Run[] = rows("reactions", CHANGES, (line) => [
  line,
  "sleep 1",
  observe("", reactionIn, (observation) => controllerWritesIn(observation)[0]),
]);

export const code: LabCode = {
  checks: {
    "daemon-set": controllerWrote(
      "daemon-set",
      "daemon-set-controller",
      ({ reason, object }) => reason === "ObjectCreated" && object?.kind === "Pod",
    ),
    "cron-job": atTheEnd(ranEveryMinute),
    "garbage-collector": controllerWrote(
      "garbage-collector",
      "generic-garbage-collector",
      ({ facts }) => facts?.["verb"] === "delete",
    ),
    namespace: controllerWrote("namespace", "namespace-controller", () => true),
    "shop-open": atTheEnd(({ world }) =>
      readyReplicasOf(world, "shop") === 2 ? undefined : { kind: "failed", reason: "shop-open", facts: {} },
    ),
  },
  runs: RUNS,
  diagnoses: [
    {
      reason: "job-by-hand",
      checks: ["cron-job"],
      fits: ({ world }, { reason }) =>
        reason === "cron-job" && writesIn(trace(world)).some((line) => line.object?.kind === "Job"),
    },
  ],
};

/** Passes if the controller's service account has made a matching write. */
function controllerWrote(id: string, account: string, isExpectedWrite: (line: TraceLine) => boolean): Evaluator {
  return atTheEnd(({ world }) => {
    const hasWritten = writesIn(trace(world)).some((line) => accountOf(line) === account && isExpectedWrite(line));
    return hasWritten ? undefined : { kind: "failed", reason: id, facts: {} };
  });
}

/** The trace has the schedule of each Job, so the CronJob may be deleted afterward. */
function ranEveryMinute({ world }: Evidence): Failure | undefined {
  const schedules = trace(world).flatMap(({ reason, facts }) =>
    reason === "CronJobDue" ? [String(facts?.["schedule"])] : [],
  );
  const found = schedules.at(-1);
  if (found === undefined) return { kind: "failed", reason: "cron-job", facts: {} };
  return schedules.some(isEveryMinute) ? undefined : { kind: "failed", reason: "cron-job/schedule", facts: { found } };
}

function isEveryMinute(text: string): boolean {
  const schedule = parseSchedule(text);
  if (typeof schedule === "string") return false;
  if (schedule.kind === "every") return schedule.millis <= 60_000;
  const { minutes, hours, days, months, weekdays } = schedule;
  return minutes.size === 60 && hours.size === 24 && days.size === 31 && months.size === 12 && weekdays.size === 7;
}

/** Returns the API writes, except status updates and Events. */
function writesIn(lines: readonly TraceLine[]): readonly TraceLine[] {
  return lines.filter(
    ({ reason, object, facts }) =>
      reason.startsWith("Object") && object?.kind !== "Event" && !String(facts?.["verb"]).endsWith(" status"),
  );
}

function accountOf(line: TraceLine): string {
  return String(line.facts?.["user"]).split(":").at(-1);
}

function controllerOf(line: TraceLine): string | undefined {
  return Object.keys(ACCOUNTS).find((name) => ACCOUNTS[name] === accountOf(line));
}

function controllerWritesIn({ lines }: Seen): readonly TraceLine[] {
  return writesIn(lines).filter((line) => controllerOf(line) !== undefined);
}

/** The first controller to write, and the kinds that it writes. */
function reactionIn(observation: Seen): Truth {
  const writes = controllerWritesIn(observation);
  const [controller] = writes.map(controllerOf);
  if (controller === undefined) return { who: "nobody", writes: "nothing" };
  const kinds = writes
    .filter((line) => controllerOf(line) === controller)
    .map((line) => String(line.object?.kind).toLowerCase());
  return { who: controller, writes: [...new Set(kinds)] };
}
