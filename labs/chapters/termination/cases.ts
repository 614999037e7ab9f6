import type { Cases } from "../../verify/mistake.ts";
import { alternatives as deafAlternatives, harmless as deafHarmless } from "./deaf-pid-one/alternatives.ts";
import { mistakes as deafMistakes } from "./deaf-pid-one/mistakes.ts";
import { alternatives as orderAlternatives, harmless as orderHarmless } from "./order-it/alternatives.ts";
import { mistakes as orderMistakes } from "./order-it/mistakes.ts";
import { alternatives as sidecarAlternatives, harmless as sidecarHarmless } from "./sidecar-last/alternatives.ts";
import { mistakes as sidecarMistakes } from "./sidecar-last/mistakes.ts";
import { alternatives as dieAlternatives, harmless as dieHarmless } from "./when-does-it-die/alternatives.ts";
import { mistakes as dieMistakes } from "./when-does-it-die/mistakes.ts";
import { alternatives as zeroAlternatives, harmless as zeroHarmless } from "./zero-lost-requests/alternatives.ts";
import { mistakes as zeroMistakes } from "./zero-lost-requests/mistakes.ts";

/** What the graders of chapter 26 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  "termination/order-it": {
    mistakes: orderMistakes,
    alternatives: orderAlternatives,
    harmless: orderHarmless,
    survivors: {
      "answer:order/swap-2,3": "the hook and the mark of the endpoint have no fixed order",
      "answer:order/swap-4,5": "the rules and the signal have no fixed order",
      "answer:order/swap-7,8": "the network and the final phase have no fixed order",
      "answer:order/swap-9,10": "the slice and the object have no fixed order",
    },
  },
  "termination/sidecar-last": {
    mistakes: sidecarMistakes,
    alternatives: sidecarAlternatives,
    harmless: sidecarHarmless,
  },
  "termination/zero-lost-requests": {
    mistakes: zeroMistakes,
    alternatives: zeroAlternatives,
    harmless: zeroHarmless,
    survivors: {
      "delete:*.rollingUpdate.maxSurge": "the default of 25 % is one Pod of four",
      "more:*.rollingUpdate.maxSurge": "more new Pods at once lose nothing, and the rollout ends sooner",
      "delete:*.readinessProbe.httpGet.path": "the default / is what the clients ask for themselves",
      "*:*.readinessProbe.periodSeconds": "asked every 10 s, the default, a new Pod waits longer and loses nothing",
    },
  },
  "termination/when-does-it-die": { mistakes: dieMistakes, alternatives: dieAlternatives, harmless: dieHarmless },
  "termination/deaf-pid-one": {
    mistakes: deafMistakes,
    alternatives: deafAlternatives,
    harmless: deafHarmless,
    redundant: {
      "in-time": "a container that is killed late has not drained either; this check reports the delay",
      serves: "a guard: an application that never runs cannot drain either",
    },
  },
};
