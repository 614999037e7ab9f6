import type { KubernetesObject } from "../../../api/object.ts";
import { get, type SortedMap, values } from "../../../foundations/kernel/sorted-map.ts";
import { resourceKeyOf, type ServedResource } from "../served.ts";
import { type CrdObject, type DefinitionVersion, isEstablished } from "./definition.ts";
import { customStrategy } from "./strategy.ts";
import { deprecationOf } from "./versions.ts";

/** The storage prefix of CustomResourceDefinitions. */
export const DEFINITIONS = "apiextensions.k8s.io/customresourcedefinitions";

/** Caches the served versions of each immutable CRD. */
const servedCache = new WeakMap<object, readonly ServedResource[]>();

function servedBy(definition: CrdObject): readonly ServedResource[] {
  const cached = servedCache.get(definition);
  if (cached !== undefined) return cached;
  const versions = isEstablished(definition)
    ? definition.spec.versions
        .filter((version) => version.served === true)
        .map((version) => servedVersion(definition, version))
    : [];
  servedCache.set(definition, versions);
  return versions;
}

function servedVersion(definition: CrdObject, version: DefinitionVersion): ServedResource {
  const strategy = customStrategy(definition, version);
  const { group, names } = definition.spec;
  const { subresources } = strategy.resource;
  const schema = version.schema?.openAPIV3Schema;
  const deprecation = deprecationOf(definition, version);
  return {
    strategy,
    apiVersion: `${group}/${version.name}`,
    subresources,
    prefix: `${group}/${names.plural}`,
    isCustom: true,
    ...(deprecation === undefined ? {} : { deprecation }),
    ...(schema === undefined ? {} : { openApiSchema: schema }),
  };
}

/** The custom collection at `group/version/plural`. */
export function customAt(
  definitions: SortedMap<string, KubernetesObject>,
  resourceKey: string,
): ServedResource | undefined {
  if (definitions === null) return undefined;
  const [group, , plural = ""] = resourceKey.split("/");
  const definition = get(definitions, `${plural}.${group}`) as CrdObject | undefined;
  return definition === undefined
    ? undefined
    : servedBy(definition).find((served) => resourceKeyOf(served.strategy.resource) === resourceKey);
}

/** All custom collections, by the names of their definitions. */
export function allCustom(definitions: SortedMap<string, KubernetesObject>): readonly ServedResource[] {
  return definitions === null ? [] : values(definitions).flatMap((definition) => servedBy(definition as CrdObject));
}
