import type { Cases } from "../../verify/mistake.ts";
import * as binPacking from "./bin-packing/alternatives.ts";
import { mistakes as binPackingMistakes } from "./bin-packing/mistakes.ts";
import * as hotNode from "./hot-node/alternatives.ts";
import { mistakes as hotNodeMistakes } from "./hot-node/mistakes.ts";
import * as resizeAlive from "./resize-alive/alternatives.ts";
import { mistakes as resizeAliveMistakes } from "./resize-alive/mistakes.ts";
import * as scorePlugin from "./score-plugin/alternatives.ts";
import { mistakes as scorePluginMistakes } from "./score-plugin/mistakes.ts";
import * as sentenceToYaml from "./sentence-to-yaml/alternatives.ts";
import { mistakes as sentenceToYamlMistakes } from "./sentence-to-yaml/mistakes.ts";

/** What the graders of chapter 18 are tried with. */
export const cases: Readonly<Record<string, Cases>> = {
  "scheduling-methods/sentence-to-yaml": {
    alternatives: sentenceToYaml.alternatives,
    harmless: sentenceToYaml.harmless,
    mistakes: sentenceToYamlMistakes,
    survivors: {
      "delete:*.tolerations.0.effect": "a toleration without an effect tolerates every effect",
      "more:*.weight": "one preference alone wins with any weight",
    },
  },
  "scheduling-methods/bin-packing": {
    alternatives: binPacking.alternatives,
    harmless: binPacking.harmless,
    mistakes: binPackingMistakes,
  },
  "scheduling-methods/resize-alive": {
    alternatives: resizeAlive.alternatives,
    harmless: resizeAlive.harmless,
    mistakes: resizeAliveMistakes,
    survivors: { "twice:2": "batch is interrupted twice, and runs in the end" },
  },
  "scheduling-methods/hot-node": {
    alternatives: hotNode.alternatives,
    harmless: hotNode.harmless,
    mistakes: hotNodeMistakes,
  },
  "scheduling-methods/score-plugin": {
    alternatives: scorePlugin.alternatives,
    harmless: scorePlugin.harmless,
    mistakes: scorePluginMistakes,
    redundant: { "all-placed": "a plugin that fails leaves the zones uneven too; this check quotes the error" },
  },
};
