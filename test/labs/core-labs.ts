import { type Lab, labs } from "@workbook/labs";
import { readPages } from "../../src/tools/site-data/book.ts";
import { labsIn } from "../../src/tools/site-data/placement.ts";
import { top } from "../structure/tree.ts";

/** The labs of the core chapters other than stages, in the book's order. */
export function listCoreLabs(): readonly Lab[] {
  return readPages(top)
    .filter(({ isCore }) => isCore)
    .flatMap(labsIn)
    .flatMap(({ id }) => labs.filter((lab) => lab.id === id && lab.stage === undefined));
}
