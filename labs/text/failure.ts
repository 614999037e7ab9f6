import type { Finding } from "../model/report.ts";
import { filledMessage } from "./sentence.ts";
import type { LabWords, Phrases } from "./words.ts";

/** What happened in a failed check, as one sentence of Markdown. */
export function describeFailure(words: LabWords, finding: Finding, phrases: Phrases): string {
  const { happened, observed } = filledMessage(words, finding, phrases);
  return happened ?? observed;
}
