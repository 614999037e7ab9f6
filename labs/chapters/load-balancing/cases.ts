import type { Cases } from "../../verify/mistake.ts";
import { lvsCases } from "./lvs-cases.ts";
import * as lvsModes from "./lvs-modes/alternatives.ts";
import { mistakes as lvsModesMistakes } from "./lvs-modes/mistakes.ts";
import * as nodeportPain from "./nodeport-pain/alternatives.ts";
import { mistakes as nodeportPainMistakes } from "./nodeport-pain/mistakes.ts";
import * as racksAndHops from "./racks-and-hops/alternatives.ts";
import { mistakes as racksAndHopsMistakes } from "./racks-and-hops/mistakes.ts";
import * as whoDecides from "./who-decides/alternatives.ts";
import { mistakes as whoDecidesMistakes } from "./who-decides/mistakes.ts";
import { handsOnCases } from "./hands-on-cases.ts";

/** What the graders of chapter 8 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...handsOnCases,
  ...lvsCases,
  "load-balancing/racks-and-hops": {
    alternatives: racksAndHops.alternatives,
    harmless: racksAndHops.harmless,
    mistakes: racksAndHopsMistakes,
  },
  "load-balancing/who-decides": {
    alternatives: whoDecides.alternatives,
    harmless: whoDecides.harmless,
    mistakes: whoDecidesMistakes,
  },
  "load-balancing/lvs-modes": {
    alternatives: lvsModes.alternatives,
    harmless: lvsModes.harmless,
    mistakes: lvsModesMistakes,
  },
  "load-balancing/nodeport-pain": {
    alternatives: nodeportPain.alternatives,
    harmless: nodeportPain.harmless,
    mistakes: nodeportPainMistakes,
  },
};
