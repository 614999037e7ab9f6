// The worker sends messages, which have no language. They become sentences here, in the page.
import { formatDecision, formatEvent } from "@workbook/engine";
import type { Causes, ExplanationLine, Explanation, LogEvent, LogLine } from "../protocol/session.ts";

export function logLineOf({ message, ...event }: LogEvent): LogLine {
  return { ...event, text: formatEvent(message) };
}

export function explanationOf({ events, decision, outage }: Causes): Explanation {
  return { lines: collapseRepeats(events.map(logLineOf)), scheduling: decision && formatDecision(decision), outage };
}

/**
 * Collapses repeated lines, such as those of a failing probe, into one with a count, so that they do not bury the root
 * cause.
 */
function collapseRepeats(chain: readonly LogLine[]): readonly ExplanationLine[] {
  const byText = new Map<string, ExplanationLine>();
  for (const line of chain) {
    const { times, ...newest } = byText.get(line.text) ?? { ...line, times: 0 };
    byText.set(line.text, { ...newest, times: times + 1, since: line.at });
  }
  const distinct = [...byText.values()];
  return distinct.map((line, index) => ({ ...line, cause: distinct[index + 1]?.id ?? line.cause }));
}
