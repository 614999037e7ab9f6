// What the postmortem says about the learner's own repair. Remarks never change a grade.
import type { World } from "@workbook/engine";
import { textCatalog } from "@workbook/engine/text-catalog";
import { catalogIn, type Translation } from "../../text/translation.ts";
import type { Incident } from "../incident.ts";
import english from "../text/en.json" with { type: "json" };
import type { Attempt } from "./attempt.ts";
import type { JudgedReport } from "./report-remarks.ts";
import { type Risk, risksLeft } from "./risks.ts";
import { causesLeft } from "./workarounds.ts";

export interface Remark {
  readonly kind: "workaround" | "downtime" | "report" | Risk["kind"];
  /** Markdown. */
  readonly text: string;
}

const COMMAND_LENGTH_MAX = 80;

export function remarksOn(
  incident: Incident,
  start: World,
  attempt: Attempt,
  translation?: Translation,
): readonly Remark[] {
  const remarkText = textCatalog(catalogIn(translation, "labs/incidents/text/en.json", english));
  const { commands, ownFailures, isServing, settled } = attempt;
  const changes = commands.filter(({ isChange }) => isChange);
  if (changes.length === 0) return [];
  const left = isServing ? causesLeft(incident, start, settled) : [];
  const [firstFailure] = ownFailures;
  const culprit = firstFailure && changes.findLast(({ at }) => at <= firstFailure.at + firstFailure.millis);
  const downtime = culprit && remarkText.downtime({ count: ownFailures.length, command: asInlineCode(culprit.line) });
  return [
    ...left.map((object): Remark => ({ kind: "workaround", text: remarkText.workaround({ object }) })),
    ...risksLeft(start, settled, incident.causes).map(({ kind, ...facts }) => ({
      kind,
      text: remarkText[`risk.${kind}`](facts),
    })),
    ...(downtime === undefined ? [] : [{ kind: "downtime", text: downtime } as const]),
  ];
}

export function remarksOnReport(report: JudgedReport | undefined, translation?: Translation): readonly Remark[] {
  if (report === undefined) return [];
  const remarkText = textCatalog(catalogIn(translation, "labs/incidents/text/en.json", english));
  const { object = "", value = "", expected, measured, isRightObject, isRightValue } = report;
  const onObject =
    object === ""
      ? remarkText["report.noObject"]({ expected })
      : remarkText[isRightObject ? "report.rightObject" : "report.wrongObject"]({ object, expected });
  const onValue =
    value === ""
      ? remarkText["report.noValue"]({ measured })
      : remarkText[isRightValue ? "report.rightValue" : "report.wrongValue"]({ value, measured });
  return [onObject, onValue].map((text) => ({ kind: "report", text }));
}

/** A backtick would end the code span, and the rest of the learner's line would be read as Markdown. */
function asInlineCode(line: string): string {
  const [first = "", ...more] = line.replaceAll("`", "'").split("\n");
  return first.length > COMMAND_LENGTH_MAX || more.length > 0 ? `${first.slice(0, COMMAND_LENGTH_MAX)}…` : first;
}
