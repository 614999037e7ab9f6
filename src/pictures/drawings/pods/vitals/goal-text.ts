import { vitalsTaskText } from "../../../text/vitals-task.ts";
import type { Span } from "../../sketch/model.ts";
import type { VitalsGoal } from "./model.ts";

/** Spans that touch become one. */
function joined(spans: readonly Span[]): readonly Span[] {
  const endOf = ({ to }: Span): number => {
    const next = spans.find((other) => other.from === to && other.to > to);
    return next === undefined ? to : endOf(next);
  };
  const firsts = spans.filter(({ from }) => !spans.some((other) => other.to === from && other.from < from));
  return firsts.map((span) => ({ from: span.from, to: endOf(span) }));
}

/** The label that the goals of one kind share, with their times. `length` is that of the run. */
export function goalTextOf(kind: VitalsGoal["kind"], spans: readonly Span[], length: number): string {
  if (kind === "survive") return vitalsTaskText.survive();
  const timeOf = (span: Span): string => {
    const seconds = { from: span.from / 1000, to: span.to / 1000 };
    if (kind === "kill") return vitalsTaskText.by(seconds);
    if (span.to < length) return span.from === 0 ? vitalsTaskText.before(seconds) : vitalsTaskText.between(seconds);
    return span.from === 0 ? "" : vitalsTaskText.from(seconds);
  };
  const times = joined(spans).map(timeOf).join(", ");
  return times === "" ? vitalsTaskText[kind]() : vitalsTaskText.goal({ wanted: vitalsTaskText[kind](), times });
}
