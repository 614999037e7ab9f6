import type { Cases } from "../../verify/mistake.ts";
import { cases as staleEntry } from "./stale-entry/cases.ts";
import { cases as splitByHand } from "./split-by-hand/cases.ts";
import { cases as serviceByHand } from "./service-by-hand/cases.ts";
import * as hairpin from "./hairpin/alternatives.ts";
import { mistakes as hairpinMistakes } from "./hairpin/mistakes.ts";
import * as scaleChart from "./scale-chart/alternatives.ts";
import { mistakes as scaleChartMistakes } from "./scale-chart/mistakes.ts";
import * as thereAndBack from "./there-and-back/alternatives.ts";
import { mistakes as thereAndBackMistakes } from "./there-and-back/mistakes.ts";
import * as threeFaults from "./three-faults/alternatives.ts";
import { mistakes as threeFaultsMistakes } from "./three-faults/mistakes.ts";
import * as whichBackend from "./which-backend/alternatives.ts";
import { mistakes as whichBackendMistakes } from "./which-backend/mistakes.ts";

/** What the graders of chapter 31 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...staleEntry,
  ...splitByHand,
  ...serviceByHand,
  "pod-to-service/there-and-back": {
    alternatives: thereAndBack.alternatives,
    harmless: thereAndBack.harmless,
    mistakes: thereAndBackMistakes,
  },
  "pod-to-service/which-backend": {
    alternatives: whichBackend.alternatives,
    harmless: whichBackend.harmless,
    mistakes: whichBackendMistakes,
  },
  "pod-to-service/three-faults": {
    alternatives: threeFaults.alternatives,
    harmless: threeFaults.harmless,
    mistakes: threeFaultsMistakes,
    survivors: { "word:1/5": "any table that is larger will do" },
  },
  "pod-to-service/hairpin": {
    alternatives: hairpin.alternatives,
    harmless: hairpin.harmless,
    mistakes: hairpinMistakes,
  },
  "pod-to-service/scale-chart": {
    alternatives: scaleChart.alternatives,
    harmless: scaleChart.harmless,
    mistakes: scaleChartMistakes,
    survivors: { "answer:rules/*": "the size is asked for, not the last digit" },
  },
};
