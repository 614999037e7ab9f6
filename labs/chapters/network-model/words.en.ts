import type { LabWords } from "../../words/words.ts";
import { words as defaultDrop } from "./default-drop/words.en.ts";
import { words as blockedProbes } from "./blocked-probes/words.en.ts";
import { words as breakARule } from "./break-a-rule/words.en.ts";
import { words as nineProofs } from "./nine-proofs/words.en.ts";
import { words as whoIsSeen } from "./who-is-seen/words.en.ts";

/** The labs of chapter 10 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "network-model/default-drop": defaultDrop,
  "network-model/blocked-probes": blockedProbes,
  "network-model/nine-proofs": nineProofs,
  "network-model/who-is-seen": whoIsSeen,
  "network-model/break-a-rule": breakARule,
};
