import { hostedFiles, type KubernetesObject, objectAt, objectsIn } from "@workbook/engine";
import { parseYaml, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd, behavior, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Fact } from "../../../model/phrase.ts";
import { podsOf, shopFailure } from "../shop.ts";
import { areBothSettled } from "../staging/checks.ts";
import { endlessWaitOf, errorOf, kustomizationsIn, managedIn, markOf, nameOf, ownerOf, stateOfFlux } from "./flux.ts";

const DELIVERY_SECONDS = 120;
const NAMESPACES = ["default", "staging"];

/** The port that the change by hand sets, and a time by which it has been made. */
const WRONG_PORT = 9090;
const CHANGED_MILLIS = 5000;

const PASSED: Judgement = { kind: "passed" };
const UNDECIDED: Judgement = { kind: "undecided" };

/** The earlier checks that need a running shop and have no prerequisite. */
const NEED_A_SHOP = [
  "pod-deleted orders report-hangs paged quiet stalled leak database backup plain-http staging",
  "intruder-network intruder-database intruder-credentials intruder-node",
].flatMap((line) => line.split(" "));

/** The checks whose day needs Flux to act, and the failures that its delay would explain. */
const NEED_FLUX = ["slow-start", "paged", "quiet", "leak", "migration", "git", "drift", "bad-commit"];
const DELAYS: ReadonlySet<string> = new Set([
  "slow-start/unfinished",
  "unreleased",
  "paged/pending",
  "quiet",
  "leak/untested",
  "migration/unfinished",
  "git",
  "drift",
  "bad-commit/stayed",
  "bad-commit/orders",
]);

/** With either of these, Flux neither updates nor prunes an object. */
const IGNORED = ["reconcile: disabled", "ssa: Ignore"];

export const code: LabCode = {
  diagnoses: [
    {
      reason: "no-shop",
      checks: NEED_A_SHOP,
      fits: ({ before }) => webIn(before, "default") === undefined,
      commonCause: ({ before }) => stateOfFlux(before),
    },
    {
      reason: "flux-stalled",
      checks: NEED_FLUX,
      fits: (evidence, { reason }) => DELAYS.has(reason) && whyStalled(evidence) !== undefined,
      commonCause: whyStalled,
    },
  ],
  isSettled: (world) => hasDelivered(world) && areBothSettled(world),
  checks: {
    git: behavior(judgeCommit),
    drift: behavior(judgeDrift),
    "git-replicas": fromTheStart(({ world }) => findUndelivered(world, ["default"]) ?? findReplicasInGit(world)),
    "bad-commit": atTheEnd(findHarmOfCommit),
  },
};

function hasDelivered(world: World): boolean {
  return kustomizationsIn(world).length === 0 || NAMESPACES.every((one) => webIn(world, one) !== undefined);
}

function webIn(world: World, namespace: string): KubernetesObject | undefined {
  return objectAt(world, { plural: "services", namespace, name: "web" });
}

function ownerIn(world: World, namespace: string): KubernetesObject | undefined {
  return ownerOf(world, webIn(world, namespace));
}

function findUndelivered(world: World, namespaces: readonly string[]): Failure | undefined {
  const namespace = namespaces.find((one) => ownerIn(world, one) === undefined);
  return namespace === undefined ? undefined : ruleFailure("git/flux", { namespace, cause: stateOfFlux(world) });
}

/** What holds up production's Kustomization, or one that it depends on. */
function whyStalled({ before, world }: Evidence): Fact | undefined {
  const owner = ownerIn(world, "default");
  const names = [owner?.metadata.name, ...valuesAt(owner, "spec.dependsOn.*.name")];
  const neededIn = (one: World): readonly KubernetesObject[] =>
    kustomizationsIn(one).filter(({ metadata }) => names.includes(metadata.name));
  return firstOf(neededIn(world), errorOf) ?? firstOf(neededIn(before), (one) => endlessWaitOf(before, one)?.cause);
}

/** A commit waits for the run before it, so the day's own commit would be in time only by chance. */
function findLongWait(world: World): Failure | undefined {
  return firstOf(kustomizationsIn(world), (owner) => {
    const wait = endlessWaitOf(world, owner);
    return wait !== undefined && wait.seconds > DELIVERY_SECONDS ? ruleFailure("git/waits", { ...wait }) : undefined;
  });
}

function judgeCommit({ before, world, isOver }: Evidence): Judgement {
  const failure = findUndelivered(before, NAMESPACES) ?? findLongWait(before);
  if (failure !== undefined) return failure;
  const namespace = NAMESPACES.find((one) => webIn(world, one)?.metadata.annotations?.["owner"] !== "Mei");
  if (namespace === undefined) return PASSED;
  return isOver ? ruleFailure("git", { namespace, cause: stateOfFlux(world) }) : UNDECIDED;
}

function judgeDrift({ before, world, forkedAt, isOver }: Evidence): Judgement {
  const failure = findUndelivered(before, ["default"]) ?? findUnwatched(before);
  if (failure !== undefined) return failure;
  const isWrong = valuesAt(webIn(world, "default"), "spec.ports.0.targetPort")[0] === WRONG_PORT;
  if (!isWrong && world.simulation.now - forkedAt > CHANGED_MILLIS) return PASSED;
  return isOver ? ruleFailure("drift", { cause: stateOfFlux(world) }) : UNDECIDED;
}

/** Whether Flux runs during the sale is a matter of chance, so this looks for the field that it would reset. */
function findReplicasInGit(world: World): Failure | undefined {
  const parsed = parseYaml(new Map(hostedFiles(world, "shop")).get("production/shop.yaml") ?? "");
  const manifests = parsed.kind === "error" ? [] : parsed.documents.map(({ value }): unknown => value);
  const scaled = manifests.flatMap((manifest) => valuesAt(manifest, "spec.scaleTargetRef.name"));
  return firstOf(manifests, (manifest) => {
    const [kind, name, replicas] = ["kind", "metadata.name", "spec.replicas"].map(
      (path) => valuesAt(manifest, path)[0],
    );
    if (kind !== "Deployment" || !scaled.includes(name) || typeof replicas !== "number") return undefined;
    return ruleFailure("git-replicas", { name: String(name), replicas });
  });
}

function findHarmOfCommit({ before, world }: Evidence): Failure | undefined {
  const failure = findUndelivered(before, ["default"]) ?? findUnpruned(before);
  if (failure !== undefined) return failure;
  const [old, now] = [before, world].map((one) => podsOf(one, "database")[0]?.metadata.uid);
  const cronJobsOf = (one: World): readonly KubernetesObject[] =>
    objectsIn(one, { plural: "cronjobs", namespace: "default" });
  const wasPruned = old !== now || cronJobsOf(before).some((cronJob) => !hasSurvived(cronJob, cronJobsOf(world)));
  if (!wasPruned) return ruleFailure("bad-commit/stayed", { cause: stateOfFlux(world) });
  const [claims = [], remaining = []] = [before, world].map((one) =>
    objectsIn(one, { plural: "persistentvolumeclaims", namespace: "default" }),
  );
  const lost = claims.find((claim) => !hasSurvived(claim, remaining));
  if (lost !== undefined) return ruleFailure("bad-commit", { claim: lost.metadata.name });
  return shopFailure(world, "bad-commit/orders", { requests: {}, orders: {} }, ["database", "web", "api"]);
}

/** The day changes one object by hand, so this reads the settings of the others. A Job cannot be changed anyway. */
function findUnwatched(world: World): Failure | undefined {
  const objects = managedIn(world).filter(({ kind, metadata }) => metadata.namespace === "default" && kind !== "Job");
  return findExempt(objects, [...IGNORED, "ssa: IfNotPresent"], "drift/exempt");
}

/** The day removes a few objects of production, so this reads the settings for the others, and for staging. */
function findUnpruned(world: World): Failure | undefined {
  const objects = managedIn(world);
  const owner = objects
    .filter((object) => !holdsData(object))
    .map((object) => ownerOf(world, object))
    .find((one) => valuesAt(one, "spec.prune")[0] === false);
  if (owner !== undefined) return ruleFailure("bad-commit/prune", { object: nameOf(owner) });
  return findExempt(objects, [...IGNORED, "prune: disabled"], "bad-commit/exempt");
}

function findExempt(
  objects: readonly KubernetesObject[],
  marks: readonly string[],
  reason: string,
): Failure | undefined {
  return firstOf(objects, (object) => {
    const mark = markOf(object, marks);
    if (mark === undefined || holdsData(object)) return undefined;
    return ruleFailure(reason, { object: nameOf(object), namespace: object.metadata.namespace ?? "", mark });
  });
}

/** An answer may also protect the database's workload and Service, and the CronJob that makes the backups. */
function holdsData(object: KubernetesObject): boolean {
  const programs = [
    "spec.template.metadata.labels.app",
    "spec.selector.app",
    "spec.jobTemplate.spec.template.metadata.labels.app",
  ].flatMap((path) => valuesAt(object, path));
  return (
    ["PersistentVolumeClaim", "Secret"].includes(object.kind ?? "") ||
    programs.includes("database") ||
    programs.includes("backup")
  );
}

function hasSurvived({ metadata: { uid } }: KubernetesObject, objects: readonly KubernetesObject[]): boolean {
  return objects.some(({ metadata }) => metadata.uid === uid && metadata.deletionTimestamp === undefined);
}
