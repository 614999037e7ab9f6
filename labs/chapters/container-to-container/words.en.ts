import type { LabWords } from "../../words/words.ts";
import { words as crashOrSandbox } from "./crash-or-sandbox/words.en.ts";
import { words as ipNetns } from "./ip-netns/words.en.ts";
import { words as sameStack } from "./same-stack/words.en.ts";
import { words as shareThePorts } from "./share-the-ports/words.en.ts";

/** The labs of chapter 28 in English. */
export const labWords: Readonly<Record<string, LabWords>> = {
  "container-to-container/ip-netns": ipNetns,
  "container-to-container/same-stack": sameStack,
  "container-to-container/crash-or-sandbox": crashOrSandbox,
  "container-to-container/share-the-ports": shareThePorts,
};
