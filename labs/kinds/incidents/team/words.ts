// What a team's cluster adds to the ticket, the checks and the hints. It never depends on whether a report is the answer.
import { substitute } from "../../../scenario/placeholders.ts";
import type { DataFiles } from "../../../templating/data-files.ts";
import type { Application } from "../application.ts";
import type { SharedText } from "../catalog.ts";
import { readTeamText } from "./catalog.ts";
import { quantityOf } from "./report.ts";

type Texts = Pick<SharedText, "checks" | "messages" | "phrases" | "hints" | "simplified">;

/** The paragraphs that come before the ticket's goal. */
export function teamParagraphs(files: DataFiles, application: Application, shape = ""): readonly string[] {
  const { report, delivery, others } = readTeamText(files);
  const values = { value: wantedValue(files, application), others: others[shape] ?? others["other"] ?? "" };
  return [...(application.delivery === undefined ? [] : [delivery]), substitute(report, values)];
}

function wantedValue(files: DataFiles, application: Application): string {
  const { values } = readTeamText(files);
  return values[quantityOf(application)] ?? values["other"] ?? "";
}

export function withTeamTexts(files: DataFiles, application: Application, texts: Texts): Texts {
  const { titles, advice, history, messages, phrases } = readTeamText(files);
  const ifDelivered = (text: string): readonly string[] => (application.delivery === undefined ? [] : [text]);
  const added: Readonly<Record<string, readonly string[]>> = {
    restored: [...ifDelivered(advice.delivery), advice.report],
    lasting: ifDelivered(advice.delivery),
  };
  const checks = Object.entries(texts.checks).map(
    ([id, check]) => [id, { ...check, title: substitute(titles[id] ?? check.title, { title: check.title }) }] as const,
  );
  const advised = Object.entries(texts.messages).map(
    ([id, message]) => [id, { ...message, next: [message.next ?? [], added[id] ?? []].flat().join(" ") }] as const,
  );
  return {
    checks: Object.fromEntries(checks),
    messages: {
      ...texts.messages,
      ...Object.fromEntries(advised.filter(([id]) => id in added)),
      ...substitute(messages, { value: wantedValue(files, application) }),
    },
    phrases: { ...texts.phrases, ...phrases },
    hints: [...texts.hints, ...ifDelivered(history.hint)],
    simplified: [...texts.simplified, ...ifDelivered(history.simplified)],
  };
}
