// A manifest lists the parts that a lab or a dock will probably need. It is derived from their text, because running every lab would take minutes.
import { readFileSync } from "node:fs";
import { chapterIdOf, labOf } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { chapterFiles } from "../../lab-files/chapters.ts";
import { isPlayground } from "../../runtime/protocol/playground.ts";
import { playgroundLab } from "../../runtime/simulation/labs/playground-lab.ts";
import type { Registry } from "../parts/registry.ts";

export function manifestOf(
  { id, steps, view = "cluster", picture }: Pick<BenchCard, "id" | "steps" | "view" | "picture">,
  registry: Registry,
): readonly string[] {
  if (isPlayground(id)) return partsMentionedIn([playgroundLab(id).cluster, steps], registry, []);
  const { definition, checks } = chapterFiles(chapterIdOf(id));
  const lab = definition.labs.find((candidate) => candidate.id === id);
  const sources = lab?.stage?.names.map((name) => `${definition.id}/${name}`) ?? [id];
  const code = checks.filter(([source]) => sources.includes(source)).map(([, file]) => readFileSync(file, "utf8"));
  const viewParts = view === "cluster" || view === "address" ? [] : ["views"];
  const always = [`chapter-${chapterIdOf(id)}`, ...(picture === "drawn" ? pictureParts(id) : viewParts)];
  return partsMentionedIn([lab, code], registry, lab?.stage === undefined ? always : [...always, "projects"]);
}

function pictureParts(id: string): readonly string[] {
  const picture = labOf(id)?.picture;
  return ["pictures-of-labs", "drawings", ...(typeof picture === "object" ? [`${picture.view}-drawing`] : [])];
}

export function partsMentionedIn(data: unknown, registry: Registry, always: readonly string[]): readonly string[] {
  const text = JSON.stringify(data).replaceAll("\\n", " ");
  const mentioned = new Set([/[\w-]+/g, /\w+\.\w+/g].flatMap((word) => text.match(word) ?? []));
  const wanted = registry.filter(([, { preloadFor = "" }]) =>
    preloadFor.split(" ").some((word) => mentioned.has(word)),
  );
  return [...new Set([...always, ...wanted.map(([name]) => name)])];
}
