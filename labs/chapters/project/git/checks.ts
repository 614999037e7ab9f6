import { type Api, hostedFiles, type KubernetesObject, objectAt, objectsIn } from "@workbook/engine";
import { parseYaml, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/connections.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { ruleFailure } from "../../../checks/objects.ts";
import { atTheEnd, behavior, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";
import { quoted } from "../parts.ts";
import { podsOf, shopFailure } from "../shop.ts";
import { areBothSettled } from "../staging/checks.ts";

const KUSTOMIZATIONS = { group: "kustomize.toolkit.fluxcd.io", plural: "kustomizations" };
const SOURCES = { group: "source.toolkit.fluxcd.io", plural: "gitrepositories" };
const OWNER_LABEL = "kustomize.toolkit.fluxcd.io/name";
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

export const code: LabCode = {
  diagnoses: [{ reason: "no-shop", checks: NEED_A_SHOP, fits: ({ before }) => webIn(before, "default") === undefined }],
  isSettled: (world) => hasDelivered(world) && areBothSettled(world),
  checks: {
    git: behavior(judgeCommit),
    drift: behavior(judgeDrift),
    "git-replicas": fromTheStart(({ world }) => findUndelivered(world, ["default"]) ?? findReplicasInGit(world)),
    "bad-commit": atTheEnd(findHarmOfCommit),
  },
};

function hasDelivered(world: World): boolean {
  return objectsIn(world, KUSTOMIZATIONS).length === 0 || NAMESPACES.every((one) => webIn(world, one) !== undefined);
}

function webIn(world: World, namespace: string): KubernetesObject | undefined {
  return objectAt(world, { plural: "services", namespace, name: "web" });
}

function ownerIn(world: World, namespace: string): KubernetesObject | undefined {
  const name = webIn(world, namespace)?.metadata.labels?.[OWNER_LABEL];
  return objectsIn(world, KUSTOMIZATIONS).find(({ metadata }) => metadata.name === name);
}

function findUndelivered(world: World, namespaces: readonly string[]): Failure | undefined {
  const namespace = namespaces.find((one) => ownerIn(world, one) === undefined);
  return namespace === undefined ? undefined : ruleFailure("git/flux", { namespace, cause: stateOfFlux(world) });
}

/** The first object of Flux that is not ready, or else the intervals of all. */
function stateOfFlux(world: World): Fact {
  const objects = [SOURCES, KUSTOMIZATIONS].flatMap((kind) => objectsIn(world, kind));
  const nameOf = ({ kind, metadata }: KubernetesObject): string => `${kind} ${metadata.name}`;
  const problem = firstOf(objects, (object) => {
    const conditions = valuesAt(object, "status.conditions.*") as readonly Api.Condition[];
    const { message } = conditions.find(({ type, status }) => type === "Ready" && status === "False") ?? {};
    return message === undefined
      ? undefined
      : phrase("flux-fails", { object: nameOf(object), message: quoted(message) });
  });
  const intervals = objects.map((object) => `${nameOf(object)}: ${String(valuesAt(object, "spec.interval")[0])}`);
  return problem ?? (objects.length === 0 ? phrase("flux-idle") : phrase("flux-intervals", { intervals }));
}

function judgeCommit({ before, world, isOver }: Evidence): Judgement {
  const failure = findUndelivered(before, NAMESPACES);
  if (failure !== undefined) return failure;
  const namespace = NAMESPACES.find((one) => webIn(world, one)?.metadata.annotations?.["owner"] !== "Mei");
  if (namespace === undefined) return PASSED;
  return isOver ? ruleFailure("git", { namespace, cause: stateOfFlux(world) }) : UNDECIDED;
}

function judgeDrift({ before, world, forkedAt, isOver }: Evidence): Judgement {
  const failure = findUndelivered(before, ["default"]);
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
  const failure = findUndelivered(before, ["default"]);
  if (failure !== undefined) return failure;
  const [old, now] = [before, world].map((one) => podsOf(one, "database")[0]?.metadata.uid);
  const cronJobsOf = (one: World): readonly KubernetesObject[] =>
    objectsIn(one, { plural: "cronjobs", namespace: "default" });
  const wasPruned = old !== now || cronJobsOf(before).some((cronJob) => !hasSurvived(cronJob, cronJobsOf(world)));
  if (!wasPruned) return ruleFailure("bad-commit/prune", { cause: stateOfFlux(world) });
  const [claims = [], remaining = []] = [before, world].map((one) =>
    objectsIn(one, { plural: "persistentvolumeclaims", namespace: "default" }),
  );
  const lost = claims.find((claim) => !hasSurvived(claim, remaining));
  if (lost !== undefined) return ruleFailure("bad-commit", { claim: lost.metadata.name ?? "" });
  return shopFailure(world, "bad-commit/orders", { requests: {}, orders: {} }, ["database", "web", "api"]);
}

function hasSurvived({ metadata: { uid } }: KubernetesObject, objects: readonly KubernetesObject[]): boolean {
  return objects.some(({ metadata }) => metadata.uid === uid && metadata.deletionTimestamp === undefined);
}
