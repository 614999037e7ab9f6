import { pointsOf } from "@workbook/labs";
import type { ServedLabs } from "../../session/custom-labs.ts";
import { benchCard } from "../../tools/lab-cards.ts";
import type { Terminal } from "../terminal.ts";
import { allWords, customLabs, loadCustomLabs, refuseBrokenSetUp } from "./loaded-labs.ts";

/** What the page needs in order to run and grade the labs in a directory. */
export function servedLabsIn(directory: string, terminal: Terminal): ServedLabs {
  loadCustomLabs(directory, terminal);
  const labs = customLabs().map(({ lab, source }) => {
    refuseBrokenSetUp(lab.id);
    const { reference: _reference, ...card } = benchCard(lab, allWords(), pointsOf(lab));
    return { card, source };
  });
  return { labs };
}
