import { type ReactNode, useState } from "react";
import { incidentStore } from "../../../kinds/incident/incident-attempt.ts";
import { streakOf } from "./incident-streak.ts";
import { incidentsText } from "../text/incidents.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { useAttempts } from "../../../workbench/practice/use-attempts.ts";
import "./streak.css";

/** The last seven days, with a mark on each on which the learner solved an incident. */
export function Streak(): ReactNode {
  const times = useAttempts(incidentStore).flatMap(({ solvedAt }) => solvedAt ?? []);
  const [today] = useState(() => new Date());
  // The server does not know the learner's date, so it only reserves the space.
  if (!useIsHydrated()) return <div className="streak" />;
  const { length, week } = streakOf(times, today);
  const { lang } = document.documentElement;
  return (
    <div className="streak">
      <ol>
        {week.map(({ date, isSolved }) => {
          const day = date.toLocaleDateString(lang, { weekday: "long" });
          return (
            <li key={day}>
              <span
                role="img"
                aria-label={isSolved ? incidentsText.solvedOn({ day }) : incidentsText.notSolvedOn({ day })}
              >
                <DoneMark isDone={isSolved}>{date.getDate()}</DoneMark>
              </span>
            </li>
          );
        })}
      </ol>
      <strong>{length === 0 ? incidentsText.noStreak() : incidentsText.streak({ count: length })}</strong>
    </div>
  );
}
