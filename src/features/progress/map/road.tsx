import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { seriesText } from "../../../text/series.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { progressText } from "../text/progress.ts";
import { RuleText } from "./rule-sheets.tsx";
import type { Stop } from "./stops.ts";

const SIGNS = { lab: ">_", quiz: "?" } as const;

/** A link for each stop of a subject. Pointing at one shows its name, and the rule of a solved level. */
export function Road({ stops }: { readonly stops: readonly Stop[] }): ReactNode {
  const next = stops.find(({ isDone }) => !isDone);
  return (
    <ol className="subject-road">
      {stops.map((stop) => (
        <li
          key={stop.path}
          data-passed={stop.isDone}
          data-kind={stop.kind === "level" && stop.isFinale ? "finale" : stop.kind}
        >
          <Link
            to={stop.path}
            aria-label={stop.isDone ? progressText.stopDone({ name: nameOf(stop) }) : nameOf(stop)}
            aria-current={stop === next ? "step" : undefined}
          >
            <DoneMark isDone={stop.isDone}>{stop.kind === "level" ? stop.number : SIGNS[stop.kind]}</DoneMark>
          </Link>
          <div aria-hidden="true">
            <b>{nameOf(stop)}</b>
            {stop.kind === "level" && stop.rule !== undefined ? <RuleText {...stop.rule} /> : null}
          </div>
        </li>
      ))}
    </ol>
  );
}

function nameOf(stop: Stop): string {
  switch (stop.kind) {
    case "level":
      return seriesText.level({ number: stop.number, title: stop.title });
    case "lab":
      return progressText.labStop({ title: stop.title });
    case "quiz":
      return progressText.quizStop();
  }
}
