import { VIRTUAL_IPS } from "../../misconceptions/misconception.ts";
import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("glossary");

const CHAPTER = "glossary";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `${CHAPTER}-${experiment}` };
}

/** The quiz of chapter 37. Keys from the engine are computed again by `workbook verify`. */
export const glossaryQuiz: Quiz = {
  chapter: CHAPTER,
  items: [
    {
      ...{ id: "layer-four", claims: ["003-166", "003-167"], asks: "recall", asksConfidence: false },
      key: { from: "source", url: "https://www.rfc-editor.org/rfc/rfc1122" },
      kind: "single",
      options: options(["all"], ["tcp", "ports-are-used-up"], ["http", "everything-uses-eth0"]),
    },
    {
      ...{ id: "same-port", claims: ["003-171", "003-172"], asks: "run", asksConfidence: true },
      ...{ key: engine("same-port"), kind: "predict-run" },
      options: options(["nothing", "addresses-only"], ["port"], ["address", "addresses-only"]),
    },
    {
      ...{ id: "other-server", claims: ["003-173"], asks: "run", asksConfidence: false, key: engine("other-server") },
      kind: "predict-run",
      options: options(["another", "ports-are-used-up"], ["refused", "ports-are-used-up"], ["kept"]),
    },
    {
      ...{ id: "learned", claims: ["003-183", "003-184"], asks: "run", asksConfidence: true, key: engine("learned") },
      kind: "predict-run",
      options: options(["sender"], ["nobody", "learns-destinations"], ["receiver", "learns-destinations"]),
    },
    {
      ...{ id: "on-a-device", claims: ["003-191", "003-199"], asks: "run", asksConfidence: true },
      ...{ key: engine("on-a-device"), kind: "single" },
      options: options(["all", "always-on-a-device"], ["iptables", "always-on-a-device"], ["ipvs"]),
    },
    {
      ...{ id: "record", claims: ["003-201", "003-202"], asks: "run", asksConfidence: false, key: engine("record") },
      kind: "predict-run",
      options: options(["port"], ["nothing", "dns-is-addresses"], ["pod", "dns-is-addresses"]),
    },
    {
      ...{ id: "localhost", claims: ["003-177", "003-180"], asks: "run", asksConfidence: false },
      ...{ key: engine("localhost"), kind: "predict-run" },
      options: options(["eth0", "everything-uses-eth0"], ["lo"], ["cni0", "everything-uses-eth0"]),
    },
    {
      ...{ id: "block", claims: ["003-185", "003-186", "003-187", "003-188"], asks: "run", asksConfidence: true },
      ...{ key: engine("block"), kind: "single" },
      options: options(
        ["192.0.2.200", "prefix-ends-at-a-dot"],
        ["192.0.2.100"],
        ["192.0.2.200 and 192.0.2.100", "prefix-ends-at-a-dot"],
      ),
    },
    {
      ...{ id: "pair", claims: ["003-181", "003-182"], asks: "run", asksConfidence: false, key: engine("pair") },
      kind: "predict-run",
      options: options(["gone"], ["stays", "end-stays"], ["refused", "end-stays"]),
    },
    {
      ...{ id: "full", claims: ["003-196", "003-197", "003-198"], asks: "run", asksConfidence: true },
      ...{ key: engine("full"), kind: "predict-run" },
      options: options(["answered", "table-makes-room"], ["refused", "table-makes-room"], ["dropped"]),
    },
    {
      ...{ id: "successor", claims: ["003-193", "003-200"], asks: "reason", asksConfidence: false },
      key: { from: "source", url: VIRTUAL_IPS },
      kind: "single",
      options: options(["ipvs", "always-on-a-device"], ["nftables"], ["iptables", "table-makes-room"]),
    },
  ],
};
