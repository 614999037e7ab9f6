import type { LabWords } from "../../words/words.ts";
import { words as nodeLocal } from "./node-local/words.en.ts";
import { words as ruleThatLasts } from "./rule-that-lasts/words.en.ts";
import { words as chooseTheMode } from "./choose-the-mode/words.en.ts";
import { words as readTheChains } from "./read-the-chains/words.en.ts";
import { words as staleNode } from "./stale-node/words.en.ts";
import { words as threeModes } from "./three-modes/words.en.ts";

/** The words of chapter 22's labs. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "kube-proxy/node-local": nodeLocal,
  "kube-proxy/rule-that-lasts": ruleThatLasts,
  "kube-proxy/read-the-chains": readTheChains,
  "kube-proxy/three-modes": threeModes,
  "kube-proxy/stale-node": staleNode,
  "kube-proxy/choose-the-mode": chooseTheMode,
};
