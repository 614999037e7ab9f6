import { globSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { parse } from "yaml";

/** An entry of `src/worker/parts.yaml`, which explains the fields. */
export interface Part {
  readonly modules: readonly string[];
  readonly preloadFor?: string;
}

export type Registry = readonly (readonly [name: string, part: Part])[];

export function readRegistry(): Registry {
  const text = readFileSync(join(import.meta.dirname, "../../worker/parts.yaml"), "utf8");
  return [...Object.entries(parse(text) as Record<string, Part>), ...pictureParts()];
}

/** The reader of each drawing is a part. */
function pictureParts(): Registry {
  const cwd = join(import.meta.dirname, "../../pictures/drawings");
  return globSync("*/reader.ts", { cwd })
    .map((path) => dirname(path))
    .toSorted()
    .map((view) => [`${view}-drawing`, { modules: [`src/pictures/drawings/${view}/reader.ts`] }]);
}
