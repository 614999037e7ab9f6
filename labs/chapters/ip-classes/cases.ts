import type { Cases } from "../../verify/mistake.ts";
import { handsOnCases } from "./hands-on-cases.ts";
import { alternatives as planAlternatives, harmless as planHarmless } from "./cidr-plan/alternatives.ts";
import { mistakes as planMistakes } from "./cidr-plan/mistakes.ts";
import { alternatives as twentyAlternatives, harmless as twentyHarmless } from "./classify-twenty/alternatives.ts";
import { mistakes as twentyMistakes } from "./classify-twenty/mistakes.ts";
import { alternatives as tableAlternatives, harmless as tableHarmless } from "./repair-the-table/alternatives.ts";
import { mistakes as tableMistakes } from "./repair-the-table/mistakes.ts";
import { alternatives as zeroAlternatives, harmless as zeroHarmless } from "./three-ways-of-zero/alternatives.ts";
import { mistakes as zeroMistakes } from "./three-ways-of-zero/mistakes.ts";

/** What the graders of chapter 11 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...handsOnCases,
  "ip-classes/repair-the-table": {
    mistakes: tableMistakes,
    alternatives: tableAlternatives,
    harmless: tableHarmless,
    survivors: {
      "answer:classes/a/from/one-less": "0 belongs to class A by its bits",
      "answer:classes/a/to/one-more": "127 belongs to class A by its bits",
    },
  },
  "ip-classes/classify-twenty": {
    mistakes: twentyMistakes,
    alternatives: twentyAlternatives,
    harmless: twentyHarmless,
  },
  "ip-classes/three-ways-of-zero": { mistakes: zeroMistakes, alternatives: zeroAlternatives, harmless: zeroHarmless },
  "ip-classes/cidr-plan": {
    mistakes: planMistakes,
    alternatives: planAlternatives,
    harmless: planHarmless,
    survivors: {
      "answer:*/near": "another range that holds as well",
      "answer:mask/one-*": "a block half or twice as large holds as well",
    },
  },
};
