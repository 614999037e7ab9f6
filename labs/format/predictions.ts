import { predictsClasses } from "../checks/answers/classes.ts";
import { predictsMany } from "../checks/answers/multiple-select.ts";
import { inOrder, predictsOrder } from "../checks/answers/order.ts";
import { predictsChoice, predictsNumber } from "../checks/answers/predictions.ts";
import { predictsTable } from "../checks/answers/table.ts";
import { predictsText } from "../checks/answers/text.ts";
import type { Evaluator, Evidence } from "../model/lab.ts";
import type { Prediction, Tolerance } from "../model/prediction.ts";
import type { CheckSpec } from "./spec.ts";
import { omitUndefined } from "./omit-undefined.ts";

/** Builds the check that compares the learner's prediction with the correct answer. */
export function predictionCheck(question: Prediction, check: CheckSpec): Evaluator {
  const { rows, columns, accepted, diagnoses = [] } = check;
  const names = { id: question.id, check: check.id };
  // Each kind of question reads only the fields of a belief that apply to it.
  const beliefs = diagnoses.map(
    ({ message = "", cell = "*", answer = "", pair = ["", ""] as const, misconception }) => ({
      id: message,
      cell,
      item: cell,
      pair,
      value: Number(answer),
      answers: [answer].flat().map(String),
      answer: typeof answer === "number" ? answer : String(answer),
      ...omitUndefined({ misconception }),
    }),
  );
  const misconceptions = Object.fromEntries(
    beliefs.flatMap(({ answer, misconception }) => (misconception === undefined ? [] : [[answer, misconception]])),
  );
  switch (question.kind) {
    case "choice":
      return predictsChoice({ ...names, misconceptions });
    case "many":
      return predictsMany({ ...names, misconceptions });
    case "number": {
      const tolerance = (check.tolerance ?? 0) as Tolerance;
      const beliefTolerance = check.diagnosisTolerance ?? 0;
      return predictsNumber({ ...names, unit: question.unit, tolerance, beliefs, beliefTolerance });
    }
    case "text":
      return predictsText({ ...names, beliefs, ...omitUndefined({ accepted }) });
    case "order": {
      const asObserved = ({ truth }: Evidence): ReturnType<typeof inOrder> =>
        inOrder(...[truth[question.id]].flat().map(String));
      return predictsOrder({ ...names, beliefs, before: check.before ?? asObserved });
    }
    case "classes":
      return predictsClasses({ ...names, beliefs });
    case "table": {
      const tolerance = check.tolerance as Readonly<Record<string, Tolerance>> | undefined;
      return predictsTable({ ...names, beliefs, ...omitUndefined({ rows, columns, tolerance }) });
    }
  }
}
