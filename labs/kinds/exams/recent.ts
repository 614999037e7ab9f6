// What a learner's latest papers contained, so that the next one can differ.
import { decodePlan } from "../incidents/plan.ts";
import { decodeLabCode } from "../../templating/code.ts";
import type { DataSource } from "../../templating/data-files.ts";
import { INCIDENT } from "./from-incident.ts";

/** Compares two templates or causes, so that those of no recent paper come first, and those of the latest last. */
type Order = (one: { readonly number: number }, other: { readonly number: number }) => number;

export interface LeastRecent {
  readonly templates: Order;
  readonly causes: Order;
}

const PAPERS_REMEMBERED = 12;

/** `papers` has ids, latest first. Codes that this release cannot read are ignored. */
export function leastRecentIn(papers: readonly string[], source: DataSource): LeastRecent {
  const tasksOfPapers = papers.slice(0, PAPERS_REMEMBERED).map((id) =>
    id
      .split(".")
      .slice(1, -1)
      .map((code) => decodeLabCode("exam", code) ?? []),
  );
  const orderBy = (numbersOf: (task: readonly number[]) => readonly number[]): Order => {
    const used = tasksOfPapers.map((tasks) => tasks.flatMap(numbersOf)).toReversed();
    const lastUse = (number: number): number => used.findLastIndex((numbers) => numbers.includes(number));
    return (one, other) => lastUse(one.number) - lastUse(other.number);
  };
  return {
    templates: orderBy((task) => task.slice(0, 1)),
    causes: orderBy(([template, ...numbers]) => {
      const plan = template === INCIDENT ? decodePlan(source("incidents"), numbers) : undefined;
      return plan?.causes.map(({ number }) => number) ?? [];
    }),
  };
}
