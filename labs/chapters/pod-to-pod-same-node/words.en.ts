import type { LabWords } from "../../words/words.ts";
import { words as firstPing } from "./first-ping/words.en.ts";
import { words as noBridge } from "./no-bridge/words.en.ts";
import { words as whatDidItLearn } from "./what-did-it-learn/words.en.ts";
import { words as wireTwoPods } from "./wire-two-pods/words.en.ts";
import { words as repairTheBridge } from "./repair-the-bridge/words.en.ts";
import { words as routeTwoPods } from "./route-two-pods/words.en.ts";

/** The labs of chapter 29 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "pod-to-pod-same-node/wire-two-pods": wireTwoPods,
  "pod-to-pod-same-node/first-ping": firstPing,
  "pod-to-pod-same-node/what-did-it-learn": whatDidItLearn,
  "pod-to-pod-same-node/no-bridge": noBridge,
  "pod-to-pod-same-node/repair-the-bridge": repairTheBridge,
  "pod-to-pod-same-node/route-two-pods": routeTwoPods,
};
