import { readerOf } from "../../../../../../labs/checks/objects.ts";
import { variableOf } from "../../../../../../labs/checks/equivalent.ts";
import { drainEndsOn, trafficOf, type TraceLine, type World } from "@workbook/engine";
import { behavior, fromTheStart } from "../../../../../../labs/checks/temporal.ts";
import { advance, advanceWhen, exec } from "../../../../../../labs/checks/unrecorded.ts";
import type { Drawn, Evidence, Failure, Judgement } from "../../../../../../labs/model/lab.ts";
import type { LabCode } from "../../../../../../labs/model/lab-code.ts";
import { type Fact, type Facts, phrase } from "../../../../../../labs/model/phrase.ts";
import { podIn } from "./pod.ts";

const CLIENT = "client";
/** How long the application needs to drain after SIGTERM, as set in the manifest. */
const DRAIN_MILLIS = 4000;
/** The time limit for exiting. It has some slack, because the kubelet's relist may come a second late. */
const EXIT_MILLIS_MAX = 8000;

export const code: LabCode = {
  isSettled: (world) => podIn(world)?.status?.containerStatuses?.[0]?.ready === true,
  faults: (drawn) => [
    {
      atMillis: 3000,
      steps: [
        {
          kind: "traffic",
          client: {
            name: CLIENT,
            to: { pod: "default/app" },
            exchange: { kind: "http", port: 8080, path: "/" },
            ratePerSecond: 10,
          },
        },
      ],
    },
    {
      atMillis: deletedAt(drawn),
      told: "deleted",
      steps: [{ background: "kubectl delete pod app --wait=false" }],
    },
  ],
  durationMillis: (drawn) => deletedAt(drawn) + 40_000,
  checks: {
    "in-time": behavior(checkExitsInTime),
    drained: behavior(checkDrained),
    serves: behavior(checkServes),
    "same-app": fromTheStart(({ before }) => {
      const what = findForbiddenChange(before);
      return what === undefined ? undefined : { kind: "failed", reason: "same-app", facts: { what } };
    }),
  },
};

function deletedAt(drawn: Drawn): number {
  return (drawn["deleteSeconds"] ?? 0) * 1000;
}

function exitIn(lines: readonly TraceLine[]): TraceLine | undefined {
  return lines.find((line) => line.reason === "ContainerExited");
}

/**
 * Returns the time from the deletion to the container's exit, and the exit code. Undefined while the container runs.
 */
function terminationOf({
  lines,
  forkedAt,
  drawn,
}: Evidence): { readonly millis: number; readonly code: number } | undefined {
  const exit = exitIn(lines);
  if (exit === undefined) return undefined;
  return { millis: exit.at - forkedAt - deletedAt(drawn), code: Number(exit.facts?.["exitCode"]) };
}

function checkExitsInTime(evidence: Evidence): Judgement {
  const end = terminationOf(evidence);
  if (end === undefined) return { kind: "undecided" };
  return end.millis <= EXIT_MILLIS_MAX ? { kind: "passed" } : failed("in-time", evidence, end);
}

function checkDrained(evidence: Evidence): Judgement {
  const end = terminationOf(evidence);
  if (end === undefined) return { kind: "undecided" };
  if (end.code !== 0 || end.millis < DRAIN_MILLIS) return failed("drained", evidence, end);
  return finishesItsWork(evidence.before) ? { kind: "passed" } : failed("drained/script", evidence, end);
}

/** A script can produce the exit code and the delay by itself, so this watches the application's own process during a deletion. */
function finishesItsWork(before: World): boolean {
  const deleted = exec(advance(before, { for: DRAIN_MILLIS }), "kubectl delete pod app --wait=false").world;
  const { world } = advanceWhen(deleted, (now) => drainEndsOn(now, "worker-1").length > 0, EXIT_MILLIS_MAX);
  const [end] = drainEndsOn(world, "worker-1");
  // A script can also override DRAIN_SECONDS with a longer time.
  const isUnchanged = end !== undefined && end - world.simulation.now <= DRAIN_MILLIS;
  return isUnchanged && drainEndsOn(advance(world, { until: end - 1 }), "worker-1").includes(end);
}

/** Until the deletion every request is answered. */
function checkServes(evidence: Evidence): Judgement {
  const { world, forkedAt, drawn, lines } = evidence;
  const now = world.simulation.now - forkedAt;
  const early = lines.find((line) => line.reason === "ContainerExited" && line.at < forkedAt + deletedAt(drawn));
  const tally = trafficOf(world, CLIENT);
  const firstFailure = (tally?.firstFailureAt ?? Number.POSITIVE_INFINITY) - forkedAt;
  if (early !== undefined || firstFailure < deletedAt(drawn))
    return { kind: "failed", reason: "serves", facts: {}, object: "pod/app" };
  return now >= deletedAt(drawn) ? { kind: "passed" } : { kind: "undecided" };
}

function failed(reason: string, evidence: Evidence, end: { readonly millis: number; readonly code: number }): Failure {
  const at = exitIn(evidence.lines)?.at;
  const facts: Facts = { seconds: Math.floor(end.millis / 100 + 0.5) / 10, code: end.code };
  return { kind: "failed", reason, facts, object: "pod/app", ...(at === undefined ? {} : { at }) };
}

/** Describes the first change to a setting that the task says to keep. */
function findForbiddenChange(world: World): Fact | undefined {
  const pod = podIn(world);
  const container = pod?.spec?.containers?.[0];
  if (container === undefined) return phrase("there-is-no", { kind: "Pod", name: "app" });
  if (!(container.image ?? "").startsWith("workbook.example/web-app"))
    return phrase("app-runs", { name: "app", image: container.image ?? "" });
  const drain = variableOf(readerOf(world), container, "DRAIN_SECONDS");
  if (drain !== "4") return phrase("drain", { value: drain ?? phrase("not-set") });
  const grace = pod?.spec?.terminationGracePeriodSeconds;
  return grace === 30 ? undefined : phrase("grace", { seconds: grace ?? 30 });
}
