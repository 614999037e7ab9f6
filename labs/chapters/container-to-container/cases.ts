import type { Cases } from "../../verify/mistake.ts";
import { handsOnCases } from "./hands-on-cases.ts";
import * as crashOrSandbox from "./crash-or-sandbox/alternatives.ts";
import { mistakes as crashOrSandboxMistakes } from "./crash-or-sandbox/mistakes.ts";
import * as ipNetns from "./ip-netns/alternatives.ts";
import { mistakes as ipNetnsMistakes } from "./ip-netns/mistakes.ts";
import * as sameStack from "./same-stack/alternatives.ts";
import { mistakes as sameStackMistakes } from "./same-stack/mistakes.ts";

/** What the graders of chapter 28 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  ...handsOnCases,
  "container-to-container/ip-netns": {
    alternatives: ipNetns.alternatives,
    harmless: ipNetns.harmless,
    mistakes: ipNetnsMistakes,
    redundant: { named: "names the first step; without it nothing else can be done" },
  },
  "container-to-container/same-stack": {
    alternatives: sameStack.alternatives,
    harmless: sameStack.harmless,
    mistakes: sameStackMistakes,
  },
  "container-to-container/crash-or-sandbox": {
    alternatives: crashOrSandbox.alternatives,
    harmless: crashOrSandbox.harmless,
    mistakes: crashOrSandboxMistakes,
  },
};
