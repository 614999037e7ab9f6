import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import hashes from "@generated/workbook/default/questions.json";
import { type ReactNode, use, useMemo, useState } from "react";
import { dueCauses } from "../../../runtime/storage/work/incident-attempt.ts";
import { createSchedule, reviewOrder, type ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";
import { chooseRound } from "./review-round.ts";
import { quizText } from "../text/quiz.ts";
import { reviewText } from "../text/review.ts";
import { currentPageOf } from "../../../ui/contents/contents.ts";
import { course } from "../../../ui/contents/course.ts";
import { questionIndex } from "../question-index.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { CramChoice } from "./cram-choice.tsx";
import { MissedCauses } from "./missed-causes.tsx";
import { Round } from "./round.tsx";

const scheduling = createSchedule();

/** What is due, or with `?chapters=a,b` all the questions of those chapters. */
export function Queue(): ReactNode {
  const schedule = use(scheduling);
  const { items } = useProgress().progress;
  const { search, key } = useLocation();
  const [now] = useState(() => Date.now());
  const scheduled = useMemo(() => reviewOrder(items, hashes as Record<string, string>, schedule), [items, schedule]);
  const causes = dueCauses(items, schedule, now);
  const named = new URLSearchParams(search).get("chapters")?.match(/[^,\s]+/g) ?? [];
  const unknown = named.filter((name) => quizPageOf(name) === undefined);
  const crammed = [...new Set(named.flatMap((name) => quizPageOf(name) ?? []))];
  return (
    <div key={key}>
      {unknown.length === 0 ? null : (
        <p className="quiz-notice" role="alert">
          {reviewText.unknownChapters({ names: unknown.join(", ") })}
        </p>
      )}
      {crammed.length > 0 ? (
        <Cram pages={crammed} scheduled={scheduled} />
      ) : (
        <>
          <Due scheduled={scheduled} now={now} hasIncidents={causes.length > 0} />
          {causes.length === 0 ? null : <MissedCauses causes={causes} />}
        </>
      )}
      <CramChoice initial={crammed} />
    </div>
  );
}

function quizPageOf(chapter: string): string | undefined {
  const id = currentPageOf(chapter)?.id;
  return id !== undefined && id in course.questions ? id : undefined;
}

interface DueProps {
  readonly scheduled: readonly ScheduledReview[];
  readonly now: number;
  readonly hasIncidents: boolean;
}

function Due({ scheduled, now, hasIncidents }: DueProps): ReactNode {
  const due = scheduled.filter(({ dueAt }) => dueAt <= now).map(({ id }) => id);
  const [rounds, setRounds] = useState(() => [roundOf(due, scheduled)]);
  const ids = rounds.at(-1) ?? [];
  const date = new Date(scheduled[0]?.dueAt ?? 0).toLocaleDateString(document.documentElement.lang, {
    dateStyle: "long",
  });
  const asked = new Set(rounds.flat());
  const left = due.filter((id) => !asked.has(id));
  const next = left.length === 0 ? due : left;
  const ending = due.length === 0 ? reviewText.nextDue({ date }) : reviewText.stillDue({ count: due.length });
  if (ids.length === 0)
    return (
      <div className="lab-frame review">
        <h2>{hasIncidents ? reviewText.noQuestion() : reviewText.done()}</h2>
        <p>{scheduled.length === 0 ? reviewText.empty() : reviewText.nextDue({ date })}</p>
        <Link to="/map/">{reviewText.chapters()}</Link>
      </div>
    );
  return (
    <>
      <p className="review-count">{reviewText.due({ count: due.length })}</p>
      <Round
        key={rounds.length}
        ids={ids}
        occasion="review"
        scheduled={scheduled}
        takesFocus={rounds.length > 1}
        outlook={left.length === 0 ? ending : reviewText.left({ count: left.length })}
        actions={<Onward left={next.length} onRound={() => setRounds([...rounds, roundOf(next, scheduled)])} />}
      />
    </>
  );
}

function Cram({ pages, scheduled }: Pick<DueProps, "scheduled"> & { readonly pages: readonly string[] }): ReactNode {
  const [all] = useState(() => inRandomOrder(pages.flatMap((page) => course.questions[page] ?? [])));
  const [rounds, setRounds] = useState(() => [roundOf(all, scheduled)]);
  const asked = new Set(rounds.flat());
  const left = all.filter((id) => !asked.has(id));
  return (
    <>
      <p className="review-count">
        {reviewText.cramming({ count: all.length })} <Link to="/review/">{reviewText.stopCramming()}</Link>
      </p>
      <Round
        key={rounds.length}
        ids={rounds.at(-1) ?? []}
        occasion="practice"
        scheduled={scheduled}
        takesFocus
        outlook={left.length === 0 ? reviewText.crammed() : reviewText.left({ count: left.length })}
        actions={<Onward left={left.length} onRound={() => setRounds([...rounds, roundOf(left, scheduled)])} />}
      />
    </>
  );
}

function Onward({ left, onRound }: { readonly left: number; readonly onRound: () => void }): ReactNode {
  return (
    <>
      {left === 0 ? null : (
        <button type="button" className="button-main" onClick={onRound}>
          {reviewText.anotherRound()}
        </button>
      )}
      <Link className={left === 0 ? "button-main" : "button-quiet"} to="/map/">
        {quizText.toMap()}
      </Link>
    </>
  );
}

function roundOf(ids: readonly string[], scheduled: readonly ScheduledReview[]): readonly string[] {
  const lasts = new Map(scheduled.map(({ id, last }) => [id, last]));
  return chooseRound(ids.map((id) => ({ id, kind: questionIndex[id]?.kind ?? "single", last: lasts.get(id) })));
}

function inRandomOrder(ids: readonly string[]): readonly string[] {
  return ids
    .map((id) => ({ id, rank: Math.random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ id }) => id);
}
