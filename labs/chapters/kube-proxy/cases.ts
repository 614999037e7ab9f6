import type { Cases } from "../../verify/mistake.ts";
import { cases as nodeLocal } from "./node-local/cases.ts";
import { cases as ruleThatLasts } from "./rule-that-lasts/cases.ts";
import * as chooseTheMode from "./choose-the-mode/alternatives.ts";
import { mistakes as chooseTheModeMistakes } from "./choose-the-mode/mistakes.ts";
import * as readTheChains from "./read-the-chains/alternatives.ts";
import { mistakes as readTheChainsMistakes } from "./read-the-chains/mistakes.ts";
import * as staleNode from "./stale-node/alternatives.ts";
import { mistakes as staleNodeMistakes } from "./stale-node/mistakes.ts";
import * as threeModes from "./three-modes/alternatives.ts";
import { mistakes as threeModesMistakes } from "./three-modes/mistakes.ts";

/** What the graders of chapter 22 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...nodeLocal,
  ...ruleThatLasts,
  "kube-proxy/read-the-chains": {
    alternatives: readTheChains.alternatives,
    harmless: readTheChains.harmless,
    mistakes: readTheChainsMistakes,
    survivors: {
      "answer:last/one-more": "about 100 was asked for, and chance may well give 101",
      "answer:last/one-less": "about 100 was asked for, and chance may well give 99",
    },
  },
  "kube-proxy/three-modes": {
    alternatives: threeModes.alternatives,
    harmless: threeModes.harmless,
    mistakes: threeModesMistakes,
  },
  "kube-proxy/stale-node": {
    alternatives: staleNode.alternatives,
    harmless: staleNode.harmless,
    mistakes: staleNodeMistakes,
  },
  "kube-proxy/choose-the-mode": {
    alternatives: chooseTheMode.alternatives,
    harmless: chooseTheMode.harmless,
    mistakes: chooseTheModeMistakes,
  },
};
