// The remarks and fault descriptions that a replay shows between its steps.
import type { Fault, TrafficSpec } from "@workbook/engine";
import { type Fact, type Facts, phrase } from "../model/phrase.ts";
import { catalogIn, type Translation } from "../text/translation.ts";
import { fill } from "../text/words.ts";
import english from "./text/en.json" with { type: "json" };

type Sentences = Readonly<Record<string, string>>;

export type ReplayText = Readonly<Record<"remarks" | "cases" | "faults" | "phrases", Sentences>>;

/** The names of cases that are not a row, column or option of their question. */
export const CASE_NAMES: Sentences = english.cases;

export function replayTextIn(translation: Pick<Translation, "catalogs"> | undefined): ReplayText {
  return catalogIn(translation, "labs/demonstrations/text/en.json", english);
}

export function remarkOf(id: string, text: ReplayText): string {
  const remark = text.remarks[id];
  if (remark === undefined) throw new Error(`there is no remark ${id}`);
  return remark;
}

/** Describes simultaneous faults. A connection that is cut in both directions gets a single sentence. */
export function describeFaults(faults: readonly Fault[], text: ReplayText): readonly string[] {
  const cuts = faults.filter((fault) => fault.kind === "cut");
  return faults.flatMap((fault) => {
    const isBothWays = fault.kind === "cut" && cuts.some(({ from, to }) => from === fault.to && to === fault.from);
    if (isBothWays && fault.from >= fault.to) return [];
    const [detail, facts] = isBothWays ? ["both-ways", {}] : detailOf(fault);
    const sentences: Sentences = text.faults;
    const sentence = sentences[`${fault.kind}/${detail}`] ?? sentences[fault.kind] ?? sentences["other"] ?? "";
    return [fill(sentence, { ...(fault as unknown as Facts), ...facts }, text.phrases)];
  });
}

/**
 * Returns the suffix of the fault's catalog key, and the facts that its sentence needs besides the fault's own fields.
 */
function detailOf(fault: Fault): readonly [detail: string, facts: Facts] {
  switch (fault.kind) {
    case "crash-city":
    case "boot-city":
      return ["", { city: fault.city.toUpperCase() }];
    case "outside":
      return [fault.condition, {}];
    case "cut-sites":
    case "partition":
      return ["isOneWay" in fault && fault.isOneWay ? "one-way" : "", { from: fault.between[0], to: fault.between[1] }];
    case "container": {
      const [verb, argument = ""] = fault.change.split(" ");
      return [verb, { who: fault.container ?? phrase("application"), argument, seconds: Number(argument) / 1000 }];
    }
    case "traffic": {
      const { name, to, ratePerSecond, isKeptAlive, isPooled } = fault.client;
      const variant = isPooled === true ? "pooled" : "";
      return [isKeptAlive === true ? "kept-alive" : variant, { name, ratePerSecond, target: targetOf(to) }];
    }
    case "point-name":
      return ["", { cluster: fault.to.cluster ?? phrase("first-cluster") }];
    default:
      return ["", {}];
  }
}

function targetOf(to: TrafficSpec["to"]): Fact {
  if ("service" in to) return phrase("service", { name: to.service });
  if ("pod" in to) return phrase("pod", { name: to.pod });
  if ("serviceIp" in to) return to.serviceIp;
  return "ip" in to ? to.ip : to.name;
}
