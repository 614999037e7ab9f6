import { slipIn } from "./slips.ts";
import { literalFacts } from "./literal.ts";
import { phrase } from "../model/phrase.ts";
import { formatFact, type LabWords } from "./words.ts";

/** The first slip in a YAML file, and how to repair it. */
export function explainSlip(
  file: string,
  text: string,
  phrases: LabWords["phrases"],
): { readonly line: number; readonly text: string } | undefined {
  const found = slipIn(file, text);
  return found && { line: found.fileLine, text: formatFact(phrase("slip-and-repair", { ...found }), phrases) };
}

/** The same for the page, which must not read the quoted parts of the file as Markdown. */
export function explainSlipInPage(
  file: string,
  text: string,
  phrases: LabWords["phrases"],
): ReturnType<typeof explainSlip> {
  const found = slipIn(file, text);
  return (
    found && { line: found.fileLine, text: formatFact(phrase("slip-and-repair", literalFacts({ ...found })), phrases) }
  );
}
