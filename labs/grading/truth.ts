// A lab's truth is the right answer to each of its predictions. Most are observed: the lab's runs are played, and each is
// recorded as frames, one for each step. A step that observes a value leaves a mark in its frame, which has the value and
// a path. The path is the question's id, followed by the row and column if the question is a table.
import type { World } from "@workbook/engine";
import type { Lab } from "../model/lab.ts";
import { isMatrix, type Prediction } from "../model/prediction.ts";
import type { Truth } from "../model/run.ts";
import type { Mark, TruthValue } from "../scenario/recording.ts";
import { recordRuns } from "./replay/recording.ts";

/** Plays the lab's runs from `start`, the world after its set-up, and adds what the lab calculates. */
export function truthOf(lab: Lab, start: World): Truth {
  const frames = recordRuns(lab, lab.runs ?? [], start).flatMap((recording) => recording.frames);
  const marks = frames.flatMap((frame) => (frame.kind === "mark" ? [frame.mark] : []));
  return truthIn(lab, marks);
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
  return Object.fromEntries(Object.entries(asRecord(value) ?? {}).map(([row, cells]) => [row, selectedOptions(cells)]));
}

function selectedOptions(value: TruthValue): TruthValue {
  const options = asRecord(value);
  return options === undefined ? value : Object.keys(options).filter((option) => options[option] === "yes");
}

export function asRecord(value: TruthValue | undefined): Truth | undefined {
  return typeof value === "object" && !Array.isArray(value) ? (value as Truth) : undefined;
}
