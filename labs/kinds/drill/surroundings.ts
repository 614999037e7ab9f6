// An index of the whole input, for the questions that a workload's own objects cannot answer.
import type { Api } from "@workbook/engine";
import { fieldAt, idIn, idOf, isFields, type Manifest, namespaceOf } from "./manifest.ts";
import { labelsOf } from "./selectors.ts";

export interface Surroundings {
  readonly byId: ReadonlyMap<string, Manifest>;
  /** Whatever runs Pods, including Jobs, but not a chart's test or the ReplicaSets and Pods of an export. */
  readonly podOwners: readonly Manifest[];
  /** For each name that may be a host, the workloads whose settings mention it. */
  readonly mentions: ReadonlyMap<string, readonly string[]>;
}

export function surroundingsOf(manifests: readonly Manifest[]): Surroundings {
  const byId = new Map(manifests.map((manifest) => [idOf(manifest.object), manifest]));
  const podOwners = manifests.filter(
    (manifest) =>
      labelsOf(manifest) !== undefined && !isOwned(manifest) && !(manifest.object.kind === "Pod" && isHook(manifest)),
  );
  const mentions = new Map<string, string[]>();
  for (const owner of podOwners) {
    const settings = containersOf(owner).flatMap((container) => settingsOf(container, owner, byId));
    for (const host of new Set(settings.flatMap(hostsIn))) {
      const ids = mentions.get(host) ?? [];
      ids.push(idOf(owner.object));
      mentions.set(host, ids);
    }
  }
  return { byId, podOwners, mentions };
}

export function isHook({ object }: Manifest): boolean {
  return fieldAt(object.metadata, "annotations", "helm.sh/hook") !== undefined;
}

export function isOwned({ object: { kind, metadata } }: Manifest): boolean {
  return metadata.ownerReferences !== undefined && !/^(?:Deployment|StatefulSet|DaemonSet)$/.test(kind);
}

/** The object need not be valid. */
export function podSpecOf({ object }: Manifest): unknown {
  const spec = object.kind === "CronJob" ? fieldAt(object.spec, "jobTemplate", "spec") : object.spec;
  return object.kind === "Pod" ? spec : fieldAt(spec, "template", "spec");
}

export function containersOf(manifest: Manifest): readonly Api.Container[] {
  const lists = ["containers", "initContainers"].map((name) => fieldAt(podSpecOf(manifest), name));
  return lists.flat().filter((item): item is Api.Container => isFields(item));
}

/** A variable, or a word of the command. The value is absent if the input does not have it. */
export interface Setting {
  readonly name: string;
  readonly value?: string;
}

const FLAG = /(?:^|\s)(--?[a-z][\w.-]*)(?:=(\S*)| +([^\s-]\S*))?/gi;

/** The container's variables and flags. Their values may be secret, so only a name may enter a report. */
export function settingsOf(container: Api.Container, owner: Manifest, byId: Surroundings["byId"]): readonly Setting[] {
  const dataOf = (reference: unknown): unknown => {
    const id = idIn(namespaceOf(owner.object), "ConfigMap", String(fieldAt(reference, "name")));
    return byId.get(id)?.object["data"];
  };
  const imported = [container.envFrom ?? []].flat().flatMap((source) => {
    const data = dataOf(fieldAt(source, "configMapRef"));
    return Object.entries(isFields(data) ? data : {});
  });
  const variables = [container.env ?? []].flat().map((variable) => {
    const reference = fieldAt(variable, "valueFrom", "configMapKeyRef");
    const value = fieldAt(variable, "value") ?? fieldAt(dataOf(reference), String(fieldAt(reference, "key")));
    return [fieldAt(variable, "name"), value];
  });
  const line = [container.command ?? [], container.args ?? []].flat().join(" ");
  const flags = [...line.matchAll(FLAG)].map(([, name, joined, next]) => [name, joined ?? next ?? "true"]);
  return [...imported, ...variables, ...flags].map(([name, value]) => ({
    name: String(name),
    ...(value !== undefined && { value: String(value) }),
  }));
}

/** Whether a variable or an argument of some container has this number. */
export function mentionsPort(owner: Manifest, port: unknown, byId: Surroundings["byId"]): boolean {
  return containersOf(owner)
    .flatMap((container) => [
      ...settingsOf(container, owner, byId).map(({ value }) => value),
      ...[container.command, container.args].flat(),
    ])
    .some((text) => String(text).split(/\D+/).includes(String(port)));
}

/** The words of a value. Without one, the endings of the name stand for it, as `cart-api` does in `SHOP_CART_API_URL`. */
export function hostsIn({ name, value }: Setting): readonly string[] {
  if (value !== undefined) return value.toLowerCase().match(/[a-z][a-z\d-]*/g) ?? [];
  const words = name
    .toLowerCase()
    .replace(/_(?:host|addr|address|url)$/, "")
    .split("_");
  return words.map((_, index) => words.slice(index).join("-"));
}
