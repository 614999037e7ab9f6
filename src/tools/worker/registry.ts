import { readFileSync } from "node:fs";
import { join } from "node:path";
import { parse } from "yaml";

/** An entry of `src/worker/parts.yaml`, which explains the fields. */
export interface Part {
  readonly modules: readonly string[];
  readonly preloadFor?: string;
}

export type Registry = readonly (readonly [name: string, part: Part])[];

export function readRegistry(): Registry {
  const text = readFileSync(join(import.meta.dirname, "../../worker/parts.yaml"), "utf8");
  return Object.entries(parse(text) as Record<string, Part>);
}
