// After kubernetes v1.36 pkg/volume/configmap/configmap.go MakePayload, pkg/volume/secret/secret.go MakePayload.
import { decodeBase64Text } from "../../../foundations/formats/encoding/base64.ts";
import type { KeyToPath } from "../../../api/generated/stored.ts";
import type { Pod } from "../pod-type.ts";
import type { VolumeContent } from "../../container-runtime/cri.ts";
import type { JobResponse, JobRequest } from "../pod-worker/job.ts";
import { unsyncedProblem } from "./unsynced.ts";

/** A volume, or a part of one, that shows the keys of a config map or secret as files. */
export interface KeySource {
  readonly kind: "configmaps" | "secrets";
  readonly source: string;
  readonly items?: readonly KeyToPath[] | undefined;
  readonly optional?: boolean | undefined;
  readonly defaultMode?: number | undefined;
}

interface ConfigMapOrSecret {
  readonly data?: Readonly<Record<string, string>>;
  readonly binaryData?: Readonly<Record<string, string>>;
}

/** Source: pkg/apis/core/v1/defaults.go, DefaultMode 0644. */
const DEFAULT_MODE = 0o644;

/** Returns the volume's files, or an error message. */
export function* keyFiles(
  pod: Pod,
  name: string,
  from: KeySource,
): Generator<JobRequest, VolumeContent | string, JobResponse> {
  const response = yield { kind: "config", key: `${from.kind}/${pod.metadata.namespace}/${from.source}` };
  const unsynced = unsyncedProblem(response, { isSecret: from.kind === "secrets" });
  if (unsynced !== undefined) return unsynced;
  const object = response.kind === "object" ? (response.object as ConfigMapOrSecret | null) : null;
  if (object === null) {
    if (from.optional === true) return { name, files: {} };
    return `${from.kind === "secrets" ? "secret" : "configmap"} "${from.source}" not found`;
  }
  const texts = textsOf(from.kind, object);
  const items = from.items ?? [...texts.keys()].map((key): KeyToPath => ({ key, path: key }));
  const missing = items.find(({ key }) => !texts.has(key));
  if (missing !== undefined && from.optional !== true) {
    const prefix =
      from.kind === "secrets" ? "references non-existent secret" : "configmap references non-existent config";
    return `${prefix} key: ${missing.key}`;
  }
  const present = items.filter(({ key }) => texts.has(key));
  const files = Object.fromEntries(present.map(({ key, path }) => [path, texts.get(key) ?? ""]));
  return { name, files, ...modesOf(present, from.defaultMode) };
}

/** Returns each key's value. Binary data is decoded as text. */
function textsOf(
  kind: KeySource["kind"],
  { data = {}, binaryData = {} }: ConfigMapOrSecret,
): ReadonlyMap<string, string> {
  const plain = Object.entries(data).map(
    ([key, value]) => [key, kind === "secrets" ? decodeBase64Text(value) : value] as const,
  );
  const binary = Object.entries(binaryData).map(([key, value]) => [key, decodeBase64Text(value)] as const);
  return new Map([...plain, ...binary]);
}

/** Returns the file modes that differ from the default, by path. */
export function modesOf(
  items: readonly { readonly path: string; readonly mode?: number }[],
  defaultMode: number | undefined,
): Pick<VolumeContent, "modes"> {
  const modes = items
    .map(({ path, mode }) => [path, mode ?? defaultMode ?? DEFAULT_MODE] as const)
    .filter(([, mode]) => mode !== DEFAULT_MODE);
  return modes.length === 0 ? {} : { modes: Object.fromEntries(modes) };
}
