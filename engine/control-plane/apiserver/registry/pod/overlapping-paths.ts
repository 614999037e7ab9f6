// Warns about files in one volume whose paths overlap.
// Follows kubernetes v1.36 pkg/api/pod/warnings.go warningsForOverlappingVirtualPaths.
import type * as api from "../../../../api/generated/types.ts";
import { goQuote } from "../../../../api/go/quote.ts";
import type { Decoded } from "../decoding/decoded.ts";
import type { Volume } from "./scope.ts";

type Items = readonly { readonly path?: string | undefined }[] | undefined;

interface File {
  readonly path: string;
  /** The part of a projected volume from which it comes. */
  readonly source: string;
}

export function overlappingPaths(volume: Volume): readonly string[] {
  const { name = "", configMap, secret, downwardAPI, projected } = volume;
  const warnings: string[] = [];
  const warn = (what: string, files: readonly File[]): void => {
    for (const pair of overlaps(files)) warnings.push(`volume ${goQuote(name)} (${what}): overlapping paths: ${pair}`);
  };
  if (configMap !== undefined) warn(`ConfigMap ${goQuote(configMap.name ?? "")}`, filesOf(configMap.items));
  if (secret !== undefined) warn(`Secret ${goQuote(secret.secretName ?? "")}`, filesOf(secret.items));
  if (downwardAPI !== undefined) warn("DownwardAPI", filesOf(downwardAPI.items));
  if (projected === undefined || cleanSources.has(projected)) return warnings;
  const sources = projected.sources ?? [];
  for (const source of sources)
    if (Object.keys(source).length === 0) warnings.push(`volume ${goQuote(name)} (Projected) has no sources provided`);
  warn("Projected", sources.flatMap(projectedFiles));
  if (warnings.length === 0) cleanSources.add(projected);
  return warnings;
}

/** Caches the projected sources that have no warnings. Nearly every Pod shares the one for its token. */
const cleanSources = new WeakSet<object>();

function filesOf(items: Items, source = ""): readonly File[] {
  return (items ?? []).map(({ path = "" }) => ({ path: path.replace(/\/+$/, ""), source }));
}

function projectedFiles(source: Decoded<api.VolumeProjection>): readonly File[] {
  const { configMap, secret, downwardAPI, serviceAccountToken } = source;
  if (configMap?.items !== undefined) return filesOf(configMap.items, `ConfigMap ${goQuote(configMap.name ?? "")}`);
  if (secret?.items !== undefined) return filesOf(secret.items, `Secret ${goQuote(secret.name ?? "")}`);
  if (downwardAPI?.items !== undefined) return filesOf(downwardAPI.items, "DownwardAPI");
  return serviceAccountToken === undefined ? [] : filesOf([serviceAccountToken], "ServiceAccountToken");
}

/** Describes each pair of files whose paths are equal or nested. */
function overlaps(files: readonly File[]): readonly string[] {
  return files.flatMap((file, index) =>
    files
      .slice(0, index)
      .filter(({ path }) => isWithin(path, file.path) || isWithin(file.path, path))
      .map((other) => `${textOf(file)} with ${textOf(other)}`),
  );
}

function isWithin(path: string, other: string): boolean {
  return path === other || path.startsWith(`${other}/`);
}

function textOf({ path, source }: File): string {
  return source === "" ? goQuote(path) : `${goQuote(path)} (${source})`;
}
