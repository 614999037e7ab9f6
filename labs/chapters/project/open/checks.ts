import { type Api, objectAt, objectsIn, podActivities, type Stored, type World } from "@workbook/engine";
import { variableOf } from "../../../checks/equivalent.ts";
import { outputOf, valuesAt } from "../../../checks/goals.ts";
import { readerOf, ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd, fromTheStart } from "../../../checks/temporal.ts";
import { truncateMiddle } from "../../../checks/truncate.ts";
import type { Evidence, Failure } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { allPodsIn, causeIn, failedVisits, isReady, podsOf, SERVERS } from "../shop.ts";

/** The visits of half a second. Losing none takes a preStop hook, which a later chapter teaches. */
const FAILED_VISITS_MAX = 5;
const REPLICAS_MAX = 3;

/** Each of these would make a bad day easier than it is. */
const TEST_SETTINGS = ["START_SECONDS", "RECEIPT_SECONDS", "JOB_SECONDS", "SHOP_VERSION"].flatMap((name) => [
  name,
  `${name}_FILE`,
]);

/** Long enough for a change of a Pod to reach every kube-proxy. */
const CALM_MILLIS = 2000;

export const code: LabCode = {
  isSettled: (world) => isCalm(world) && isRunning(world),
  limits: { limits: { failedVisits: FAILED_VISITS_MAX } },
  checks: {
    open: fromTheStart(({ world }) => findClosedShop(world)),
    "pod-deleted": atTheEnd(findHarmOfDeletion),
    released: fromTheStart(({ world }) => findTestSetting(world)),
    budget: fromTheStart(({ world }) => findExtraPods(world)),
  },
};

function isCalm({ simulation }: World): boolean {
  for (let link = simulation.trace; link !== null; link = link.before) {
    const { at, reason, object } = link.line;
    if (simulation.now - at >= CALM_MILLIS) return true;
    if (reason.startsWith("Object") && object?.namespace === "default" && object.kind !== "Event") return false;
  }
  return true;
}

/** Without a probe, a Pod is ready before its program has started. */
function isRunning(world: World): boolean {
  const workloads = ["deployments", "statefulsets"].flatMap((plural) =>
    objectsIn(world, { plural, namespace: "default" }),
  );
  return (
    workloads.every((one) => (valuesAt(one, "status.readyReplicas")[0] ?? 0) === valuesAt(one, "spec.replicas")[0]) &&
    SERVERS.every((program) => podsOf(world, program).every(isReady)) &&
    podActivities(world, "default").every(({ container }) => container?.state !== "starting")
  );
}

function findClosedShop(world: World): Failure | undefined {
  if (!podsOf(world, "web").some(isReady)) return ruleFailure("open/pods", { found: causeIn(world, ["web"]) });
  const service = objectAt(world, { plural: "services", namespace: "default", name: "web" }) as
    | Stored.Service
    | undefined;
  if (service === undefined) return ruleFailure("open/service");
  const address = service.status?.loadBalancer?.ingress?.[0]?.ip;
  if (address === undefined) return ruleFailure("open/address", { type: service.spec?.type ?? "ClusterIP" });
  const page = outputOf(world, [`curl -sS -m 5 http://${address}/`]);
  if (page.includes('action="/orders"')) return undefined;
  return ruleFailure("open", { address, found: truncateMiddle(page.replaceAll(/\s+/g, " "), 120) });
}

function findHarmOfDeletion({ before, world }: Evidence): Failure | undefined {
  const [earlier = 0, now = 0] = [before, world].map((one) => podsOf(one, "web").length);
  if (now < earlier) return ruleFailure("pod-deleted/gone", { earlier, now });
  const found = failedVisits(world, FAILED_VISITS_MAX);
  return found === undefined ? undefined : ruleFailure("pod-deleted", { found, earlier });
}

function findTestSetting(world: World): Failure | undefined {
  const cronJobs = objectsIn(world, { plural: "cronjobs", namespace: "default" });
  const containers = [
    ...allPodsIn(world).flatMap(({ spec }) => spec.containers),
    ...cronJobs.flatMap((one) => valuesAt(one, "spec.jobTemplate.spec.template.spec.containers.*") as Api.Container[]),
  ];
  const read = readerOf(world);
  for (const container of containers) {
    const commandLine = [container.command ?? [], container.args ?? []].flat().join(" ");
    const setting = TEST_SETTINGS.find(
      (name) => commandLine.includes(`${name}=`) || variableOf(read, container, name) !== undefined,
    );
    if (setting !== undefined) return ruleFailure("released", { container: container.name, setting });
  }
  return undefined;
}

function findExtraPods(world: World): Failure | undefined {
  const program = SERVERS.find((one) => podsOf(world, one).length > REPLICAS_MAX);
  return program === undefined ? undefined : ruleFailure("budget", { program, count: podsOf(world, program).length });
}
