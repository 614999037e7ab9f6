import type { LabWords } from "../../words/words.ts";
import { words as addByHand } from "./add-by-hand/words.en.ts";
import { words as poolEmpty } from "./pool-empty/words.en.ts";
import { words as sixPlugins } from "./six-plugins/words.en.ts";
import { words as writeTheConflist } from "./write-the-conflist/words.en.ts";
import { words as beTheRuntime } from "./be-the-runtime/words.en.ts";
import { words as installFlannel } from "./install-flannel/words.en.ts";

/** The labs of chapter 7 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "cni/add-by-hand": addByHand,
  "cni/six-plugins": sixPlugins,
  "cni/pool-empty": poolEmpty,
  "cni/write-the-conflist": writeTheConflist,
  "cni/be-the-runtime": beTheRuntime,
  "cni/install-flannel": installFlannel,
};
