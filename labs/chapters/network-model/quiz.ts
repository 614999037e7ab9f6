import { NETWORK_MODEL } from "../../misconceptions/misconception.ts";
import type { Item, Quiz } from "../../model/quiz.ts";
import { optionsIn } from "../../authoring/quiz-options.ts";

const options = optionsIn("network-model");

const CHAPTER = "network-model";

function engine(experiment: string): Item["key"] {
  return { from: "engine", experiment: `${CHAPTER}-${experiment}` };
}

/** The quiz of chapter 10. Keys from the engine are computed again by `workbook verify`. */
export const networkModelQuiz: Quiz = {
  chapter: CHAPTER,
  items: [
    {
      ...{ id: "far-node", claims: ["003-20", "000-92"], asks: "run", asksConfidence: true, key: engine("far-node") },
      kind: "single",
      options: options(["every", "every-node-must"], ["own"], ["none", "network-is-built-in"]),
    },
    {
      ...{ id: "device", claims: ["000-87"], asks: "run", asksConfidence: false, key: engine("device") },
      kind: "single",
      options: options(["docker", "docker-gives-addresses"], ["api", "network-is-built-in"], ["plugin"]),
    },
    {
      ...{ id: "addresses", claims: ["000-51", "000-83", "000-85", "000-86"], asks: "run", asksConfidence: false },
      ...{ key: engine("addresses"), kind: "number", unit: "count", right: 1, tolerance: 0 },
      beliefs: [{ value: 2, misconception: `${CHAPTER}/one-ip-each` }],
    },
    {
      ...{ id: "internet", claims: ["000-88"], asks: "reason", asksConfidence: false },
      key: { from: "source", url: NETWORK_MODEL },
      kind: "single",
      options: options(["kept", "client-is-always-seen"], ["changed"], ["refused", "all-must-connect"]),
    },
    {
      ...{ id: "typo", claims: ["000-91", "000-92"], asks: "recall", asksConfidence: false },
      key: { from: "source", url: NETWORK_MODEL },
      kind: "single",
      options: options(["without"], ["another", "answered-means-no-nat"], ["own", "service-hides-the-client"]),
    },
    {
      ...{ id: "policy", claims: ["000-84", "003-19"], asks: "run", asksConfidence: true, key: engine("policy") },
      kind: "single",
      options: options(["answered", "all-must-connect"], ["broken", "all-must-connect"], ["closed"]),
    },
    {
      ...{ id: "routers", claims: ["000-84"], asks: "run", asksConfidence: true, key: engine("routers") },
      ...{ kind: "number", unit: "count", right: 1, tolerance: 0 },
      beliefs: [{ value: 0, misconception: `${CHAPTER}/flat-is-one-link` }],
    },
    {
      ...{
        id: "same-port",
        claims: ["000-89", "000-90"],
        asks: "run",
        asksConfidence: false,
        key: engine("same-port"),
      },
      kind: "predict-run",
      options: options(["both"], ["one", "ports-clash"], ["shared", "one-ip-each"]),
    },
    {
      ...{ id: "masqueraded", claims: ["003-19", "003-21"], asks: "run", asksConfidence: true },
      ...{ key: engine("masqueraded"), kind: "predict-run" },
      options: options(["silent", "answered-means-no-nat"], ["answered"], ["refused", "answered-means-no-nat"]),
    },
    {
      ...{ id: "service", claims: ["000-91", "003-22"], asks: "run", asksConfidence: false, key: engine("service") },
      kind: "predict-run",
      options: options(["node", "service-hides-the-client"], ["virtual", "service-hides-the-client"], ["client"]),
    },
    {
      ...{ id: "without-plugin", claims: ["001-18", "003-01", "003-18"], asks: "run", asksConfidence: false },
      ...{ key: engine("without-plugin"), kind: "predict-run" },
      options: options(["ready", "network-is-built-in"], ["not-ready"], ["absent", "docker-gives-addresses"]),
    },
  ],
};
