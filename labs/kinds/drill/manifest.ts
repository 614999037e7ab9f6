// An object of the reader's input, and the parts of it that the drill reads.
import type { Api } from "@workbook/engine";
import type { DrillNote, Origin } from "./report.ts";
import type { DrillSentence } from "./text/catalog.ts";

/** `spec` is as the reader wrote it, so it has this type only after the API server has accepted the object. */
export interface Manifest<Spec = unknown> {
  readonly object: ManifestObject<Spec>;
  readonly origin: Origin;
  /** The removed API version from which the drill has converted the object. */
  readonly writtenVersion?: string;
}

export interface ManifestObject<Spec = unknown> {
  readonly apiVersion: string;
  readonly kind: string;
  readonly metadata: Api.ObjectMeta;
  readonly spec: Spec;
  readonly [field: string]: unknown;
}

/** The fields of a Deployment, a StatefulSet and a DaemonSet. */
export interface WorkloadSpec {
  readonly replicas?: number;
  readonly selector: Api.LabelSelector;
  readonly template: { readonly metadata?: Api.ObjectMeta; readonly spec: Api.PodSpec };
  readonly strategy?: UpdateStrategy;
  readonly updateStrategy?: UpdateStrategy;
  readonly minReadySeconds?: number;
  readonly paused?: boolean;
  readonly volumeClaimTemplates?: readonly Api.PersistentVolumeClaim[];
}

interface UpdateStrategy {
  readonly type?: string;
  readonly rollingUpdate?: {
    readonly maxUnavailable?: number | string;
    readonly maxSurge?: number | string;
    readonly partition?: number;
  };
}

export type Fields = Readonly<Record<string, unknown>>;

export function isFields(value: unknown): value is Fields {
  return typeof value === "object" && value !== null && !Array.isArray(value);
}

/** Reads a nested field of a value of any shape. */
export function fieldAt(value: unknown, ...path: readonly string[]): unknown {
  return path.reduce((parent, name) => (isFields(parent) ? parent[name] : undefined), value);
}

/** The objects in a nested list of a value of any shape. */
export function listAt(value: unknown, ...path: readonly string[]): readonly Fields[] {
  const list = fieldAt(value, ...path);
  return Array.isArray(list) ? list.filter(isFields) : [];
}

export function without<Value extends object>(value: Value, names: readonly string[]): Value {
  return Object.fromEntries(Object.entries(value).filter(([name]) => !names.includes(name))) as Value;
}

export function namespaceOf({ metadata }: ManifestObject): string {
  return metadata.namespace || "default";
}

/** `deployment/web`, or `shop/deployment/web` outside the namespace `default`. */
export function idIn(namespace: string, kind: string, name: string): string {
  return `${namespace === "default" ? "" : `${namespace}/`}${kind.toLowerCase()}/${name}`;
}

export function idOf(object: ManifestObject): string {
  return idIn(namespaceOf(object), object.kind, object.metadata.name ?? object.metadata.generateName ?? "");
}

export function noteOn({ object, origin }: Manifest, message: DrillSentence): DrillNote {
  return { subject: idOf(object), message, origin };
}
