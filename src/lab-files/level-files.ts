// Reads `level` from the labs' files, because the site's configuration imports this, and its loader cannot run the labs.
import { existsSync, readdirSync, readFileSync } from "node:fs";
import type { Level } from "@workbook/labs";
import { parse } from "yaml";

const CHAPTERS = new URL("../../labs/chapters/", import.meta.url);

/** The levels of one of the book's series, in order. They are in the directory of its chapter. */
export function readLevels(series: string): readonly (Level & { readonly id: string })[] {
  const directory = new URL(series, CHAPTERS);
  return (existsSync(directory) ? readdirSync(directory) : [])
    .map((name) => `${series}/${name}`)
    .filter(isLevel)
    .map((id) => ({ ...(parse(readDefinition(id)) as { readonly level: Level }).level, id }))
    .toSorted((one, other) => one.number - other.number);
}

function isLevel(id: string): boolean {
  return /^level:/m.test(readDefinition(id));
}

function readDefinition(id: string): string {
  const file = new URL(`${id}/lab.yaml`, CHAPTERS);
  return existsSync(file) ? readFileSync(file, "utf8") : "";
}
