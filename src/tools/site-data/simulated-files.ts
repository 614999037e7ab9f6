// The data files of labs, figures and chapters that hold the results of simulations.
import { createHash } from "node:crypto";
import { readFileSync } from "node:fs";
import { BOOK_PROJECT, labOf, labs, stagesIn } from "@workbook/labs";
import { type BenchCard, isAidedLevel } from "../../runtime/protocol/card.ts";
import { COMMON_TEXT } from "../../ui/loading/common-text.ts";
import { chapterIds, readChapter } from "../../lab-files/chapters.ts";
import { isPlayground } from "../../runtime/protocol/playground.ts";
import { readRegistry } from "../parts/registry.ts";
import { manifestOf } from "../worker/manifest.ts";
import type { Page } from "./book.ts";
import type { DeclaredExplorable } from "./explorables.ts";
import type { SimulatedFile } from "./fetched-files.ts";
import type { DataFile } from "../../cards/lab-cards.ts";
import { pageOfLab } from "./placement.ts";
import { listCode, simulationOfLab, simulationOfShop } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

/** Adds to each card the parts of the worker that it needs, and to a lab's cards what it shows until the engine has loaded. */
export function withFirstFrames(
  files: readonly DataFile[],
  pages: readonly Page[],
): readonly (DataFile | SimulatedFile)[] {
  const registry = readRegistry();
  // Only a bench card says whether the lab has a picture.
  const benches = files.filter(({ name }) => name.startsWith("bench-")).map(({ data }) => data as BenchCard);
  const pictures = new Map(benches.map(({ id, picture }) => [id, picture]));
  return files.map(({ name, data }) => {
    if (!/^(?:lab|bench)-/.test(name) || name === `${COMMON_TEXT}.json`) return { name, data };
    const card = data as BenchCard;
    const { id } = card;
    const lab = isPlayground(id) ? undefined : labOf(id);
    if (lab === undefined) return { name, data: { ...card, parts: manifestOf(card, registry) } };
    const simulation = simulationOfLab(lab);
    const compute = (): unknown => {
      const { view, data: firstFrame, picture: firstPicture, precomputed } = resultOf(simulation);
      const parts = manifestOf({ id, view, picture: pictures.get(id) }, registry);
      // A level before the finale shows only its picture, so the code of a view must not be loaded for it.
      if (name.startsWith("lab-")) return { ...card, view: isAidedLevel(lab) ? undefined : view, parts };
      return { ...card, view, parts, firstFrame, firstPicture, precomputed };
    };
    return { name, page: pageOfLab(pages, id)?.id, simulations: [simulation], inputs: card, compute };
  });
}

export function figureFile({ spec, page, source, makeCard }: DeclaredExplorable): SimulatedFile {
  const simulations = [{ kind: "figure", text: source } as const];
  return { name: `explorable-${spec.id}.json`, page, simulations, inputs: spec, compute: makeCard };
}

/** The data of a chapter's views. */
export function viewsFile({ id, text }: Page): SimulatedFile {
  const simulation = { kind: "chapter", id, text } as const;
  return { name: `views-${id}.json`, page: id, simulations: [simulation], compute: () => resultOf(simulation) };
}

export function shopFile(): SimulatedFile {
  const simulations = stagesIn(labs, BOOK_PROJECT).map(simulationOfShop);
  return { name: "source-shop-pages.json", simulations, compute: () => simulations.map(resultOf) };
}

/** A hash of what every simulated file may depend on: the code that computes it, the list of parts, and the labs. */
export function digestOfDataCode(): string {
  const digest = createHash("sha256").update(JSON.stringify([readRegistry(), chapterIds().map(readChapter)]));
  for (const file of listCode("site-data.ts")) digest.update(readFileSync(file)).update("\0");
  return digest.digest("hex");
}
