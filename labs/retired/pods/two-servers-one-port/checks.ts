import { type Fault, objectsIn, trace, trafficOf, view, type TraceLine, type World } from "@workbook/engine";
import { APPLY_STARTER, observe, SCENARIO, show } from "../../../authoring/steps.ts";
import { readerOf } from "../../../checks/objects.ts";
import { behavior, fromTheStart } from "../../../checks/temporal.ts";
import { probeResultChangesIn, startsIn } from "../../../checks/pod-lines.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { containersIn, crossedProbeIn, findMissingPart, onApi, resolvePort, wrongDeclarationIn } from "./on-api.ts";

const CLIENTS_MILLIS = 20_000;
/** The time at which `admin` starts to hang, which its own probe must detect. */
const HANG_MILLIS = 40_000;
/** Both containers are watched at least until then. */
const WATCHED_MILLIS = 60_000;

const RUNS: readonly Run[] = [
  {
    start: "opened",
    steps: [
      APPLY_STARTER,
      SCENARIO,
      show("kubectl logs office --all-containers --prefix --tail=3"),
      observe("fails", ({ world }) => {
        const failing = (podAt(world, "office").status?.containerStatuses ?? []).filter(
          ({ restartCount = 0 }) => restartCount > 0,
        );
        return failing.length > 1 ? "both" : (failing[0]?.name ?? "none");
      }),
      "kubectl get pod office",
      observe("shown", ({ stdout }) => /\d\/2/.exec(stdout)?.[0] ?? ""),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) => startsIn(trace(world), "office").length >= 2,
  faults: () => [
    {
      atMillis: CLIENTS_MILLIS,
      told: "clients",
      steps: [{ faults: [startClient("shop", 80), startClient("admin", 81)] }],
    },
    {
      atMillis: HANG_MILLIS,
      told: "hangs",
      steps: [{ kind: "container", namespace: "default", pod: "office", container: "admin", change: "hang" }],
    },
  ],
  checks: {
    "both-run": behavior(checkBothRun),
    "shop-answers": behavior((evidence) => checkResponds(evidence, "shop")),
    "admin-answers": behavior((evidence) => checkResponds(evidence, "admin")),
    "own-probe": behavior(checkOwnProbe),
    "one-pod": fromTheStart(({ before }) => {
      const what = findPodProblem(before);
      return what === undefined ? undefined : failed("one-pod", { what });
    }),
  },
  onApi,
  runs: RUNS,
  diagnoses: [
    {
      reason: "probe-of-the-other",
      checks: ["own-probe"],
      misconception: "pods/containers-have-their-own-ip",
      fits: ({ before }, { reason }) => reason === "own-probe" && String(probePortOf(before)) === "8080",
    },
  ],
};

function startClient(name: string, port: number): Fault {
  return {
    kind: "traffic",
    client: {
      name,
      to: { service: "default/office" },
      exchange: { kind: "http", port, path: "/" },
      ratePerSecond: 20,
    },
  };
}

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "pod/office" };
}

function elapsedMillis({ world, forkedAt }: Evidence): number {
  return world.simulation.now - forkedAt;
}

/** Neither container has ended by itself, up to the moment at which one is made to hang. */
function checkBothRun(evidence: Evidence): Judgement {
  const exit = evidence.lines.find((line) => line.reason === "ContainerExited");
  const restarts = view(evidence.world).pods.find((pod) => pod.name === "office")?.restarts ?? 0;
  if (exit !== undefined || restarts > 0) {
    return failed("both-run", { container: String(exit?.facts?.["container"] ?? "admin"), restarts });
  }
  return elapsedMillis(evidence) >= HANG_MILLIS ? { kind: "passed" } : { kind: "undecided" };
}

/** Every request is answered, from when the clients begin until one container is made to hang. */
function checkResponds(evidence: Evidence, name: string): Judgement {
  if (elapsedMillis(evidence) < HANG_MILLIS) return { kind: "undecided" };
  const tally = trafficOf(evidence.world, name);
  const requests = tally?.requests ?? 0;
  const responses = requests - (tally?.failed ?? 0);
  if (requests === 0 || responses !== requests)
    return failed(`${name}-answers`, { asked: requests, answered: responses });
  // Both containers run the same image, so a response does not show which of them sent it.
  return onApi[`${name}-answers`]?.judge(readerOf(evidence.before)) ?? { kind: "passed" };
}

/** Checks that the probe of `admin` fails when it hangs, and that `shop` is unaffected. */
function checkOwnProbe(evidence: Evidence): Judgement {
  const { world, before, lines, forkedAt, isOver } = evidence;
  if (elapsedMillis(evidence) < WATCHED_MILLIS) return { kind: "undecided" };
  const crossed = crossedProbeIn(readerOf(before));
  if (crossed !== undefined) return crossed;
  const isAfterHang = ({ at }: TraceLine): boolean => at >= forkedAt + HANG_MILLIS;
  const isOfAdmin = ({ facts }: TraceLine): boolean => facts?.["container"] === "admin";
  const statuses = podAt(world, "office").status?.containerStatuses ?? [];
  const isShopReady = statuses.some((status) => status.name === "shop" && status.ready === true);
  // A liveness probe may restart admin once it hangs.
  const hasExited = lines.some((line) => line.reason === "ContainerExited" && !(isOfAdmin(line) && isAfterHang(line)));
  if (!isShopReady || hasExited) return failed("own-probe", {});
  const isNoticed = probeResultChangesIn(lines, "readiness", "office").some(
    (line) => isAfterHang(line) && line.facts?.["result"] === "failure",
  );
  if (isNoticed) return wrongDeclarationIn(readerOf(before)) ?? { kind: "passed" };
  return isOver ? failed("own-probe", {}) : { kind: "undecided" };
}

function probePortOf(world: World): number | Fact | undefined {
  const containers = containersIn(readerOf(world));
  const port = containers.find((container) => container.name === "admin")?.readinessProbe?.httpGet?.port;
  return port === undefined ? undefined : resolvePort(containers, port);
}

function findPodProblem(world: World): Fact | undefined {
  const pods = objectsIn(world, { plural: "pods", namespace: "default" });
  if (pods.length !== 1) return phrase("pod-count", { count: pods.length });
  return findMissingPart(readerOf(world));
}
