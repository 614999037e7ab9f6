import type { LabWords } from "../../words/words.ts";
import { words as brokenPath } from "./broken-path/words.en.ts";
import { words as largeResponses } from "./large-responses/words.en.ts";
import { words as findTheFalseOnes } from "./find-the-false-ones/words.en.ts";
import { words as grandTrace } from "./grand-trace/words.en.ts";
import { words as natTables } from "./nat-tables/words.en.ts";
import { words as placeTheTerm } from "./place-the-term/words.en.ts";

/** The labs of chapter 37 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "glossary/broken-path": brokenPath,
  "glossary/large-responses": largeResponses,
  "glossary/place-the-term": placeTheTerm,
  "glossary/nat-tables": natTables,
  "glossary/grand-trace": grandTrace,
  "glossary/find-the-false-ones": findTheFalseOnes,
};
