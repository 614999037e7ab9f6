import type { StoredObject } from "../api/object.ts";
import type { Watched } from "../control-plane/controllers/library/cache.ts";
import type { Manifest } from "./install.ts";

/** The part of an OpenAPI schema that the definitions of the add-ons use. */
export interface AddonSchema {
  readonly type?: "object" | "array" | "string" | "integer" | "number" | "boolean";
  readonly properties?: Readonly<Record<string, AddonSchema>>;
  readonly additionalProperties?: AddonSchema;
  readonly items?: AddonSchema;
  readonly required?: readonly string[];
  readonly enum?: readonly string[];
  readonly default?: unknown;
  readonly format?: string;
  readonly pattern?: string;
  readonly minimum?: number;
  readonly maximum?: number;
  readonly "x-kubernetes-int-or-string"?: true;
  readonly "x-kubernetes-preserve-unknown-fields"?: true;
}

/** A custom resource kind that an add-on defines. */
export interface CustomKind {
  readonly group: string;
  readonly version: string;
  readonly kind: string;
  readonly plural: string;
  readonly shortNames?: readonly string[];
  /** The `api-approved.kubernetes.io` annotation, which kinds in Kubernetes' own API groups require. */
  readonly approval?: string;
  readonly spec: AddonSchema;
  /** Any object when absent. */
  readonly status?: AddonSchema;
  /** An Age column is added at the end, unless there is one. */
  readonly columns: readonly { readonly name: string; readonly type: string; readonly jsonPath: string }[];
  readonly scale?: {
    readonly specReplicasPath: string;
    readonly statusReplicasPath: string;
    readonly labelSelectorPath?: string;
  };
}

/** Any object; its fields are kept as they are. */
export const ANY_OBJECT_SCHEMA: AddonSchema = { type: "object", "x-kubernetes-preserve-unknown-fields": true };

/** The definition that makes the API server serve the kind. */
export function definitionOf(custom: CustomKind): Manifest {
  const {
    group,
    version,
    kind,
    plural,
    shortNames = [],
    spec,
    status = ANY_OBJECT_SCHEMA,
    columns,
    scale,
    approval,
  } = custom;
  const annotated = approval === undefined ? {} : { annotations: { "api-approved.kubernetes.io": approval } };
  const age = { name: "Age", type: "date", jsonPath: ".metadata.creationTimestamp" };
  const names = { kind, plural, singular: kind.toLowerCase(), listKind: `${kind}List`, shortNames };
  return {
    apiVersion: "apiextensions.k8s.io/v1",
    kind: "CustomResourceDefinition",
    metadata: { name: `${plural}.${group}`, ...annotated },
    spec: {
      group,
      names,
      scope: "Namespaced",
      versions: [
        {
          name: version,
          served: true,
          storage: true,
          additionalPrinterColumns: columns.some(({ name }) => name === age.name) ? columns : [...columns, age],
          schema: {
            openAPIV3Schema: { type: "object", required: ["spec"], properties: { spec, status } },
          },
          subresources: { status: {}, ...(scale === undefined ? {} : { scale }) },
        },
      ],
    },
  } as Manifest;
}

/** Describes the kind for a controller's informer. */
export function watchedResourceOf<Kind extends StoredObject>({
  group,
  version,
  kind,
  plural,
}: CustomKind): Watched<Kind> {
  return { resource: { group, version, plural }, kind, indexes: {} };
}
