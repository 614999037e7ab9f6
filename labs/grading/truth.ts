import type { World } from "@workbook/engine";
import type { Lab } from "../model/lab.ts";
import { isMatrix, type Prediction } from "../model/prediction.ts";
import type { Truth } from "../model/run.ts";
import type { Mark, TruthValue } from "../scenario/recording.ts";
import { recordRuns } from "./replay/recording.ts";

/** Returns the true answers to the lab's predictions, from the observations of its runs and from its calculations. */
export function truthOf(lab: Lab, opened: World): Truth {
  const frames = recordRuns(lab, lab.runs ?? [], opened).flatMap((recording) => recording.frames);
  return truthIn(
    lab,
    frames.flatMap((frame) => (frame.kind === "mark" ? [frame.mark] : [])),
  );
}

/** The truth that follows from the marks of all of a lab's runs. */
export function truthIn(lab: Lab, marks: readonly Mark[]): Truth {
  const observed = marks.reduce<Truth>(
    (truth, mark) => (mark.kind === "observed" ? withValue(truth, mark.path.split("/"), mark.value) : truth),
    {},
  );
  const all = { ...observed, ...lab.calculated?.(observed) };
  return Object.fromEntries(
    lab.predictions.flatMap((question) => {
      const value = all[question.id];
      return value === undefined ? [] : [[question.id, inShapeOf(question, value)]];
    }),
  );
}

function withValue(record: Truth, [key = "", ...rest]: readonly string[], value: TruthValue): Truth {
  return { ...record, [key]: rest.length === 0 ? value : withValue(asRecord(record[key]) ?? {}, rest, value) };
}

/** Options that were observed one by one, each as `yes` or `no`, become the list of those that hold. */
function inShapeOf(question: Prediction, value: TruthValue): TruthValue {
  if (question.kind === "many" || question.kind === "choice") return selectedOptions(value);
  if (question.kind !== "table" || !isMatrix(question)) return value;
  return Object.fromEntries(Object.entries(asRecord(value) ?? {}).map(([row, marks]) => [row, selectedOptions(marks)]));
}

function selectedOptions(value: TruthValue): TruthValue {
  const options = asRecord(value);
  return options === undefined ? value : Object.keys(options).filter((option) => options[option] === "yes");
}

export function asRecord(value: TruthValue | undefined): Truth | undefined {
  return typeof value === "object" && !Array.isArray(value) ? (value as Truth) : undefined;
}
