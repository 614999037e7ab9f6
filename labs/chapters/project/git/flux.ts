// What Flux manages, and why it does not deliver.
import { type Api, type KubernetesObject, objectAt, objectsIn, type World } from "@workbook/engine";
import { firstOf } from "../../../checks/network/connections.ts";
import { valuesAt } from "../../../checks/goals.ts";
import { truncateMiddle } from "../../../checks/truncate.ts";
import { type Fact, phrase } from "../../../model/phrase.ts";

const GROUP = "kustomize.toolkit.fluxcd.io";
const SOURCES = { group: "source.toolkit.fluxcd.io", plural: "gitrepositories" };
const QUOTE_LENGTH_MAX = 240;

export function kustomizationsIn(world: World): readonly KubernetesObject[] {
  return objectsIn(world, { group: GROUP, plural: "kustomizations" });
}

/** The Kustomization that has applied an object. */
export function ownerOf(world: World, object: KubernetesObject | undefined): KubernetesObject | undefined {
  const { [`${GROUP}/name`]: name, [`${GROUP}/namespace`]: namespace } = object?.metadata.labels ?? {};
  return kustomizationsIn(world).find(({ metadata }) => metadata.name === name && metadata.namespace === namespace);
}

/** The namespaced objects in the inventories of all Kustomizations. */
export function managedIn(world: World): readonly KubernetesObject[] {
  return valuesAt(kustomizationsIn(world), "*.status.inventory.entries.*.id").flatMap((id) => {
    const [namespace, name = "", group = "", kind = ""] = String(id).split("_");
    const plural = `${kind
      .toLowerCase()
      .replace(/s$/, "se")
      .replace(/(?<!a)y$/, "ie")}s`;
    return namespace === "" ? [] : (objectAt(world, { group, plural, namespace, name }) ?? []);
  });
}

/** The first of these settings, such as `prune: disabled`, that an object has as an annotation or a label. */
export function markOf({ metadata }: KubernetesObject, marks: readonly string[]): string | undefined {
  return [...Object.entries(metadata.annotations ?? {}), ...Object.entries(metadata.labels ?? {})]
    .map((entry) => entry.join(": "))
    .find((entry) => marks.some((mark) => `${GROUP}/${mark}`.toLowerCase() === entry.toLowerCase()));
}

export function nameOf({ kind, metadata }: KubernetesObject): string {
  return `${kind} ${metadata.name}`;
}

/** The first cause that holds Flux up, or else its intervals. */
export function stateOfFlux(world: World): Fact {
  const objects = [...objectsIn(world, SOURCES), ...kustomizationsIn(world)];
  if (objects.length === 0) return phrase("flux-idle");
  const intervals = objects.map((object) => `${nameOf(object)}: ${String(valuesAt(object, "spec.interval")[0])}`);
  return (
    firstOf(objects, errorOf) ??
    firstOf(objects, (object) => endlessWaitOf(world, object)?.cause) ??
    firstOf(objects, (object) => complaintOf(object, "Healthy")) ??
    firstOf(objects, (object) => complaintOf(object, "Ready")) ??
    phrase("flux-intervals", { intervals })
  );
}

/** Why an object applies nothing. A failed health check or dependency only follows from something else. */
export function errorOf(object: KubernetesObject): Fact | undefined {
  if (valuesAt(object, "spec.suspend")[0] === true) return phrase("flux-suspended", { object: nameOf(object) });
  const { status, reason = "" } = conditionOf(object, "Ready") ?? {};
  const isOwn = status === "False" && !["HealthCheckFailed", "DependencyNotReady"].includes(reason);
  return isOwn ? complaintOf(object, "Ready") : undefined;
}

interface Wait {
  readonly cause: Fact;
  /** How long each run waits before it gives up. */
  readonly seconds: number;
}

/** A health check of a claim that no Pod uses yet. Flux itself names the claim only once the check has timed out. */
export function endlessWaitOf(world: World, owner: KubernetesObject): Wait | undefined {
  const { status = "True", message = "" } = conditionOf(owner, "Healthy") ?? {};
  if (status === "True") return undefined;
  const isChecked = (claim: KubernetesObject): boolean =>
    valuesAt(owner, "spec.wait")[0] === true
      ? ownerOf(world, claim)?.metadata.uid === owner.metadata.uid
      : valuesAt(owner, "spec.healthChecks.*.name").includes(claim.metadata.name);
  const { name: claim } =
    objectsIn(world, { plural: "persistentvolumeclaims" }).find(
      (one) => valuesAt(one, "status.phase")[0] === "Pending" && isChecked(one),
    )?.metadata ?? {};
  if (claim === undefined) return undefined;
  const [, hours = 0, minutes = 0, seconds = 0] =
    /(?:timeout of|after) (?:(\d+)h)?(?:(\d+)m)?(\d+)/.exec(message) ?? [];
  return {
    cause: phrase("flux-waits", { condition: complaintOf(owner, "Healthy") ?? "", claim }),
    seconds: Number(hours) * 3600 + Number(minutes) * 60 + Number(seconds),
  };
}

function complaintOf(object: KubernetesObject, type: string): Fact | undefined {
  const { status = "True", message = "" } = conditionOf(object, type) ?? {};
  if (status === "True" || (type === "Ready" && status === "Unknown")) return undefined;
  return phrase("flux-fails", {
    object: nameOf(object),
    message: truncateMiddle(message.replaceAll(/\s+/g, " ").trim(), QUOTE_LENGTH_MAX),
  });
}

function conditionOf(object: KubernetesObject, type: string): Api.Condition | undefined {
  return (valuesAt(object, "status.conditions.*") as readonly Api.Condition[]).find((one) => one.type === type);
}
