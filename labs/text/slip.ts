import { slipIn } from "./slips.ts";
import { type Facts, phrase } from "../model/phrase.ts";
import { formatFact, type LabWords } from "./words.ts";

/**
 * The first slip in a YAML or JSON file, and how to repair it.
 * @param escape prepares the quoted parts of the file, for a caller that shows the sentence as Markdown
 */
export function explainSlip(
  file: string,
  text: string,
  phrases: LabWords["phrases"],
  escape: (facts: Facts) => Facts = (facts) => facts,
): { readonly line: number; readonly text: string } | undefined {
  const found = slipIn(file, text);
  return found && { line: found.fileLine, text: formatFact(phrase("slip-and-repair", escape({ ...found })), phrases) };
}
