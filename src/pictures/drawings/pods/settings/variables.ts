// Reads where each variable of a container comes from, and where else the value of a Secret is written down.
import { type Api, decodeBase64Text, type World } from "@workbook/engine";
import type { PictureOptions } from "@workbook/labs";
import { findObject, listObjects } from "../../reading/lookup.ts";
import { tryLines } from "../../sketch/commands.ts";
import { lastingPodsOf } from "../../sketch/pods.ts";

/** A source's id is `configmap/NAME`, `secret/NAME` or this one. */
export const MANIFEST = "manifest";

export interface VariableFacts {
  readonly hasPod: boolean;
  readonly variables: readonly Variable[];
  readonly objects: readonly SourceObject[];
  readonly manifest: { readonly name: string; readonly leaks: boolean };
}

export interface Variable {
  readonly name: string;
  readonly value: string | undefined;
  readonly isSecret: boolean;
  readonly wantedSource: string;
  readonly source: string | undefined;
}

export interface SourceObject {
  readonly id: string;
  readonly name: string;
  readonly isSecret: boolean;
  /** Undefined if the object is missing. */
  readonly keys: readonly string[] | undefined;
  readonly leaks: boolean;
}

export function readVariables(world: World, options: PictureOptions["settings"]): VariableFacts {
  const { app, manifest = "" } = options;
  const [pod] = lastingPodsOf(world, app);
  const variables = (options.variables ?? []).map(({ name, from }): Variable => {
    const { stdout, exitCode } = tryLines(world, `kubectl exec -n default ${pod?.metadata.name} -- printenv ${name}`);
    const value = exitCode === 0 ? stdout.trim() : undefined;
    const source = sourceOf(world, pod?.spec.containers[0] ?? {}, name);
    return { name, value, isSecret: from.startsWith("secret/"), wantedSource: from, source };
  });
  const secrets = secretValuesOf(world, variables);
  return {
    hasPod: pod !== undefined,
    variables,
    objects: objectsOf(world, variables, secrets),
    manifest: { name: manifest, leaks: containsAny(tryLines(world, `cat ${manifest}`).stdout, secrets) },
  };
}

/** `env` overrides `envFrom`, and a later entry an earlier one. */
function sourceOf(world: World, { env = [], envFrom = [] }: Partial<Api.Container>, name: string): string | undefined {
  const idOf = (configMap?: { readonly name?: string }, secret?: { readonly name?: string }): string =>
    configMap === undefined ? `secret/${secret?.name}` : `configmap/${configMap.name}`;
  const imported = envFrom.map(({ configMapRef, secretRef }) => idOf(configMapRef, secretRef));
  const own = env.findLast((variable) => variable.name === name);
  if (own === undefined) return imported.findLast((id) => dataOf(world, id)?.[name] !== undefined);
  const { configMapKeyRef, secretKeyRef } = own.valueFrom ?? {};
  return (configMapKeyRef ?? secretKeyRef) === undefined ? MANIFEST : idOf(configMapKeyRef, secretKeyRef);
}

/** Both in Base64 and in plain text. */
function secretValuesOf(world: World, variables: readonly Variable[]): readonly string[] {
  return variables
    .filter(({ isSecret }) => isSecret)
    .flatMap(({ name, wantedSource }) => dataOf(world, wantedSource)?.[name] ?? [])
    .flatMap((encoded) => [encoded, decodeBase64Text(encoded) || encoded]);
}

/** The objects that the variables should or do come from, and the ConfigMaps that hold one of the secrets. */
function objectsOf(world: World, variables: readonly Variable[], secrets: readonly string[]): readonly SourceObject[] {
  const used = variables.flatMap(({ wantedSource, source }) => [wantedSource, source ?? wantedSource]);
  const leaking = listObjects(world, "configmaps", "default")
    .filter((configMap) => containsAny(JSON.stringify(configMap), secrets))
    .map(({ metadata }) => `configmap/${metadata.name}`);
  const ids = [...new Set([...used, ...leaking])].filter((id) => id !== MANIFEST);
  return ids.map((id) => {
    const [kind, name = ""] = id.split("/");
    const isSecret = kind === "secret";
    const data = dataOf(world, id);
    const leaks = !isSecret && containsAny(JSON.stringify(data ?? {}), secrets);
    return { id, name, isSecret, keys: data && Object.keys(data), leaks };
  });
}

function dataOf(world: World, id: string): Readonly<Record<string, string>> | undefined {
  const [kind, name = ""] = id.split("/");
  const object = findObject(world, kind === "secret" ? "secrets" : "configmaps", name, "default");
  return object && (object.data ?? {});
}

function containsAny(text: string, values: readonly string[]): boolean {
  return values.some((value) => text.includes(value));
}
