import { readFileSync } from "node:fs";
import { join } from "node:path";
import { DESCRIPTIONS_PATH, HELP_PATH, type Manuals, manualsFor } from "@workbook/engine/manuals";
import { allDescriptions } from "../field-descriptions.ts";

const readers: Readonly<Record<string, (root: string) => string>> = {
  [DESCRIPTIONS_PATH]: allDescriptions,
  [HELP_PATH]: (root) => readFileSync(join(root, "engine/clients/kubectl/help/texts.json"), "utf8"),
};

const cache = new Map<string, string>();

/**
 * Returns the help texts or field descriptions that kubectl reads from a virtual path, or undefined for any other path.
 * `root` is the project's directory.
 */
export function manualAt(path: string, root: string): string | undefined {
  const text = cache.get(path) ?? readers[path]?.(root);
  if (text !== undefined) cache.set(path, text);
  return text;
}

/** Returns the manuals that a command line may need. */
export function manualsOf(line: string, root: string): Manuals {
  return Object.fromEntries(manualsFor(line).map((path) => [path, manualAt(path, root) ?? ""]));
}

/** Returns every manual, for the site's build. */
export function allManuals(root: string): readonly (readonly [path: string, text: string])[] {
  return Object.entries(readers).map(([path, read]) => [path, read(root)]);
}
