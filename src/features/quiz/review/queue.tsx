import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import hashes from "@generated/workbook/default/questions.json";
import { type ReactNode, useMemo } from "react";
import { deletionMark } from "../../../runtime/storage/progress-store.ts";
import { dueCauses } from "../../../kinds/incident/incident-attempt.ts";
import { reviewOrder } from "../../../runtime/storage/work/review-queue.ts";
import { reviewText } from "../text/review.ts";
import { currentPageOf } from "../../../ui/contents/contents.ts";
import { course } from "../../../ui/contents/course.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { useVisitTime } from "../../../ui/use-visit-time.ts";
import { CramChoice } from "./cram-choice.tsx";
import { DeckRounds } from "./deck-rounds.tsx";
import { cramDeck, dueDeck, interviewDeck, missedDeck, withTickedQuestions } from "./decks.ts";
import { MissedCauses } from "./missed-causes.tsx";
import { useSchedule } from "./use-schedule.ts";
import "./review.lazy.css";

/** What is due, or the deck that `?chapters=a,b`, `?missed=a/x,a/y` or `?interview=all` selects. */
export function Queue(): ReactNode {
  const schedule = useSchedule();
  const { progress } = useProgress();
  const { search, key } = useLocation();
  const now = useVisitTime();
  const scheduled = useMemo(
    () => reviewOrder(progress, hashes as Record<string, string>, schedule),
    [progress, schedule],
  );
  const query = new URLSearchParams(search);
  const named = listIn(query, "chapters");
  const unknown = named.filter((name) => quizPageOf(name) === undefined);
  const crammed = [...new Set(named.flatMap((name) => quizPageOf(name) ?? []))];
  const selection = query.get("interview");
  const interview = selection === null ? undefined : interviewDeck(selection, progress);
  const linked = interview ?? missedDeck(listIn(query, "missed"), scheduled);
  const deck = linked ?? (crammed.length > 0 ? cramDeck(crammed) : dueDeck(scheduled, now));
  const causes = deck.isChosen ? [] : dueCauses(progress.items, schedule, now);
  const problems = [
    ...(unknown.length > 0 ? [reviewText.unknownChapters({ names: unknown.join(", ") })] : []),
    ...(selection !== null && interview === undefined ? [reviewText.unknownSelection({ selection })] : []),
  ];
  const empty = (
    <div className="lab-frame review">
      <h2>{causes.length > 0 ? reviewText.noQuestion() : reviewText.done()}</h2>
      <p>{deck.ending}</p>
      <Link to="/map/">{reviewText.chapters()}</Link> · <Link to="/questions/">{reviewText.interview()}</Link>
    </div>
  );
  return (
    <div key={`${key} ${deletionMark()}`} className="review-queue">
      {problems.map((problem) => (
        <p key={problem} className="quiz-notice" role="alert">
          {problem}
        </p>
      ))}
      <DeckRounds deck={deck} scheduled={withTickedQuestions(scheduled, progress)} now={now} empty={empty} />
      {causes.length === 0 ? null : <MissedCauses causes={causes} />}
      {linked === undefined ? <CramChoice initial={crammed} /> : null}
    </div>
  );
}

function listIn(query: URLSearchParams, name: string): readonly string[] {
  return query.get(name)?.match(/[^,\s]+/g) ?? [];
}

function quizPageOf(chapter: string): string | undefined {
  const id = currentPageOf(chapter)?.id;
  return id !== undefined && id in course.questions ? id : undefined;
}
