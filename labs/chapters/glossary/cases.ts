import type { Cases } from "../../verify/mistake.ts";
import { cases as brokenPath } from "./broken-path/cases.ts";
import { cases as largeResponses } from "./large-responses/cases.ts";
import * as findTheFalseOnes from "./find-the-false-ones/alternatives.ts";
import { mistakes as findTheFalseOnesMistakes } from "./find-the-false-ones/mistakes.ts";
import * as grandTrace from "./grand-trace/alternatives.ts";
import { mistakes as grandTraceMistakes } from "./grand-trace/mistakes.ts";
import * as natTables from "./nat-tables/alternatives.ts";
import { mistakes as natTablesMistakes } from "./nat-tables/mistakes.ts";
import * as placeTheTerm from "./place-the-term/alternatives.ts";
import { mistakes as placeTheTermMistakes } from "./place-the-term/mistakes.ts";

/** What the graders of chapter 37 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...brokenPath,
  ...largeResponses,
  "glossary/place-the-term": {
    alternatives: placeTheTerm.alternatives,
    harmless: placeTheTerm.harmless,
    mistakes: placeTheTermMistakes,
  },
  "glossary/nat-tables": {
    alternatives: natTables.alternatives,
    harmless: natTables.harmless,
    mistakes: natTablesMistakes,
  },
  "glossary/grand-trace": {
    alternatives: grandTrace.alternatives,
    harmless: grandTrace.harmless,
    mistakes: grandTraceMistakes,
  },
  "glossary/find-the-false-ones": {
    alternatives: findTheFalseOnes.alternatives,
    harmless: findTheFalseOnes.harmless,
    mistakes: findTheFalseOnesMistakes,
  },
};
