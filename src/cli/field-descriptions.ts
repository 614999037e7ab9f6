// Kubernetes' descriptions of its API types and their fields, as src/tools/generators/generate-descriptions.ts writes them.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { ROOT } from "./root.ts";

export const DESCRIPTIONS_FILE = "src/cli/field-descriptions.json";

/** The descriptions of an API type and of its fields. */
export interface Documentation {
  readonly type: string | undefined;
  readonly fields: ReadonlyMap<string, string>;
}

type Descriptions = Readonly<Record<string, Readonly<Record<string, string>>>>;

let cached: Descriptions | undefined;

/** Returns the descriptions of a definition such as `io.k8s.api.core.v1.PodSpec`. */
export function documentationOf(definition: string): Documentation {
  cached ??= JSON.parse(allDescriptions(ROOT)) as Descriptions;
  const { "": type, ...fields } = cached[definition] ?? {};
  return { type, fields: new Map(Object.entries(fields)) };
}

/** Returns all descriptions as JSON, by definition and field. A definition's own description has the key "". */
export function allDescriptions(root: string): string {
  return readFileSync(join(root, DESCRIPTIONS_FILE), "utf8").replaceAll("\n", "");
}
