import type * as api from "../../../../api/generated/types.ts";
import type { Decoded, DecodedObject } from "../decoding/decoded.ts";
import type { Errors } from "../validation/rules.ts";

export type Pod = DecodedObject<api.Pod>;
export type PodSpec = Decoded<api.PodSpec>;
export type Container = Decoded<api.Container>;
export type EphemeralContainer = Decoded<api.EphemeralContainer>;
export type Volume = Decoded<api.Volume>;
export type Template = Decoded<api.PodTemplateSpec>;

type ContainerEntry = readonly [path: string, container: Container | EphemeralContainer];

const NONE: readonly Container[] = [];

/** Returns every container with its field path, in the order in which upstream visits them. */
export function containersOf({ spec, path }: Pick<PodSpecScope, "spec" | "path">): readonly ContainerEntry[] {
  const entries: ContainerEntry[] = [];
  for (const key of ["initContainers", "containers", "ephemeralContainers"] as const) {
    for (const [index, container] of (spec[key] ?? NONE).entries()) {
      entries.push([`${path}.${key}[${index}]`, container]);
    }
  }
  return entries;
}

/** The context that the validators of a Pod spec share. */
export interface PodSpecScope {
  readonly errors: Errors;
  /** Where the spec is: `spec` or `spec.template.spec`. */
  readonly path: string;
  readonly spec: PodSpec;
  /** The spec is a pod's own, not a template's. */
  readonly isPod: boolean;
  /** The name of the pod; empty in a template. */
  readonly podName: string;
  /** Whether this is the mirror Pod of a kubelet's static Pod. */
  readonly isMirror: boolean;
  /** The volumes that passed validation, by name. */
  readonly volumes: ReadonlyMap<string, Volume>;
  readonly claims: ReadonlySet<string>;
  readonly hostUsers: boolean;
}
