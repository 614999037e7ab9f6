import { objectsIn, podActivities, shopHealthOf, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { exec, fork } from "../../../checks/fork.ts";
import { outputOf, valuesAt } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { behavior, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { phrase } from "../../../model/phrase.ts";
import { firstLineOf, routingIn, statusOf, visit } from "../gateway.ts";
import { code as firstStage } from "../open/checks.ts";
import { cronJobOf, lastWordsOf, podsIn, quoted } from "../parts.ts";
import { causeIn, errorsOf, isReady, podsOf, runsVersion, SERVERS, shopFailure } from "../shop.ts";

const STAGING = "https://staging.tea.example";
const ORDER = visit(`${STAGING}/orders`, "-d tea=sencha -d reference=rehearsal");
const WAREHOUSE = "http://192.0.2.25/reports";
/** Long enough for a new endpoint to reach every kube-proxy. */
const CALM_MILLIS = 2000;

export const code: LabCode = {
  isSettled: areBothSettled,
  checks: {
    staging: fromTheStart(({ world }) => findClosedStaging(world)),
    "staging-apart": fromTheStart(({ world }) => findWrongPods(world) ?? findSharedData(world) ?? findReport(world)),
    migration: behavior(judgeRelease),
  },
};

export function areBothSettled(world: World): boolean {
  const workloads = ["deployments", "statefulsets"].flatMap((plural) =>
    objectsIn(world, { plural, namespace: "staging" }),
  );
  return (
    firstStage.isSettled?.(world) === true &&
    workloads.every((one) => (valuesAt(one, "status.readyReplicas")[0] ?? 0) === valuesAt(one, "spec.replicas")[0]) &&
    podActivities(world, "staging").every(({ container }) => container?.state !== "starting") &&
    isStagingCalm(world)
  );
}

function isStagingCalm({ simulation }: World): boolean {
  for (let link = simulation.trace; link !== null && simulation.now - link.line.at < CALM_MILLIS; link = link.before)
    if (link.line.object?.namespace === "staging" && link.line.object.kind === "EndpointSlice") return false;
  return true;
}

function findWrongPods(world: World): Failure | undefined {
  return firstOf(SERVERS, (program) => {
    const pods = podsIn(world, "staging", program);
    const [pod] = pods;
    if (pod === undefined || pods.length > 1) return ruleFailure("staging/pods", { program, count: pods.length });
    const image = pod.spec.containers[0]?.image ?? "";
    if (!runsVersion(pod, "2.0")) return ruleFailure("staging/version", { program, image });
    return isReady(pod) ? undefined : ruleFailure("staging/ready", { found: lastWordsOf(world, program, "staging") });
  });
}

function findClosedStaging(world: World): Failure | undefined {
  const failure = findWrongPods(world);
  if (failure !== undefined) return failure;
  const page = outputOf(world, [visit(`${STAGING}/`)]);
  const [served] = /Version [\d.]+, served by [\w-]+/.exec(page) ?? [];
  if (served?.endsWith(` ${podsIn(world, "staging", "web")[0]?.metadata.name}`) !== true)
    return ruleFailure("staging", { found: served ?? firstLineOf(page), cause: routingIn(world, "staging") });
  const ordered = exec(world, ORDER);
  if (statusOf(ordered.stdout) === 201) return undefined;
  const cause = lastWordsOf(ordered.world, statusOf(ordered.stdout) === 500 ? "api" : "web", "staging");
  return ruleFailure("staging/orders", { found: firstLineOf(ordered.stdout + ordered.stderr), cause });
}

/** Which worker takes a receipt from a shared queue is a matter of chance, so production's queue is stopped. */
function findSharedData(world: World): Failure | undefined {
  const stop = "kubectl scale -n provider deployment/redis --replicas=0";
  const ordered = fork(world, [stop, "sleep 3", ORDER, "sleep 7"]).world;
  if (outputOf(ordered, ["sh provided/sql.sh 'SELECT reference FROM orders'"]).includes("rehearsal"))
    return ruleFailure("staging-apart/database");
  const logs = outputOf(ordered, ["kubectl logs -n staging -l 'app in (api,worker)' --tail=10"]);
  if (logs.includes("sent the receipt for rehearsal")) return undefined;
  const program = logs.includes("gets no receipt") ? "api" : "worker";
  return ruleFailure("staging-apart/queue", { found: lastWordsOf(ordered, program, "staging") });
}

function findReport(world: World): Failure | undefined {
  const cronJob = cronJobOf(world, "report", "staging");
  if (cronJob === undefined || cronJob.spec.suspend === true) return undefined;
  const name = cronJob.metadata.name;
  const later = fork(world, [`kubectl create job rehearsal -n staging --from=cronjob/${name}`, "sleep 12"]).world;
  const { report } = shopHealthOf(later, { namespace: "staging", reportUrl: WAREHOUSE });
  return report && ruleFailure("staging-apart/report", { name });
}

function judgeRelease({ before, world, isOver }: Evidence): Judgement {
  if (podsOf(before, "api").some((pod) => runsVersion(pod, "2.0"))) return ruleFailure("migration/early");
  const { total } = shopHealthOf(world).requests;
  const limits = { requests: { maxFailed: 0 }, orders: { maxLost: 0 } };
  const harm = total === 0 ? undefined : shopFailure(world, "migration", limits, ["web", "api"]);
  if (harm !== undefined) return withErrorOfApi(world, harm);
  const program = SERVERS.find((one) => !isReleased(world, one));
  if (program === undefined && isDatabaseMigrated(world)) return { kind: "passed" };
  if (!isOver) return { kind: "undecided" };
  return ruleFailure("migration/unfinished", { program: program ?? "api", cause: causeIn(world, [program ?? "api"]) });
}

/** During a rollout some Pod is always starting, which is not the cause. */
function withErrorOfApi(world: World, failure: Failure): Failure {
  const [pod, error] = errorsOf(world, podsOf(world, "api"))[0] ?? [];
  if (pod === undefined || error === undefined) return failure;
  return { ...failure, facts: { ...failure.facts, cause: phrase("pod-logs", { pod, error: quoted(error) }) } };
}

function isReleased(world: World, program: string): boolean {
  const pods = podsOf(world, program);
  return pods.length > 0 && pods.every((pod) => runsVersion(pod, "2.0") && isReady(pod));
}

/** The migration for version 2.0 adds the column `gift` to the table `orders`. */
function isDatabaseMigrated(world: World): boolean {
  return exec(world, "sh provided/sql.sh 'SELECT gift FROM orders'").exitCode === 0;
}
