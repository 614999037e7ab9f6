import { globSync, readFileSync } from "node:fs";
import { basename, join } from "node:path";
import { top } from "../../structure/tree.ts";

/** The names of the built scripts that contain a text. The bundler gives most of them only a number. */
export function scriptsWith(text: string): readonly string[] {
  const files = globSync(join(top, "build/assets/**/*.js")).filter((file) => readFileSync(file).includes(text));
  if (files.length === 0) throw new Error(`no script contains ${text}`);
  return files.map((file) => basename(file));
}
