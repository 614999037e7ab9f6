import { useLocation } from "@docusaurus/router";
import { hashOf, type Item } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import type { ItemProgress, Progress } from "../session/progress.ts";
import type { QuizCard } from "./card.ts";
import { Island } from "./island.tsx";
import { type Question, QuizRound } from "./quiz-round.tsx";
import { useQuizCards } from "./use-card.ts";
import { useProgress } from "./use-progress.ts";
import { labText } from "../text/lab.ts";
import { useDockAway } from "./dock/use-dock-away.ts";

interface Selection {
  readonly chapter: string;
  /** The ids of some questions, separated by spaces. Without it, those that no such tag lists are shown. */
  readonly only?: string | undefined;
}

interface TagProps extends Selection {
  /** Shows the questions only with the source notes. */
  readonly notes?: boolean;
  /** The selections of the tags that follow this one, as JSON. The build sets it (join-quizzes.ts). */
  readonly joined?: string;
}

interface Props extends Pick<TagProps, "notes"> {
  readonly selections: readonly Selection[];
}

/** A chapter's quiz: `<Quiz chapter="probes" />`. Every option has its explanation; a wrong answer may be tried again. */
export function Quiz({ chapter, only, notes = false, joined = "[]" }: TagProps): ReactNode {
  return <JoinedQuiz selections={[{ chapter, only }, ...(JSON.parse(joined) as Selection[])]} notes={notes} />;
}

/** Questions from several chapters, with one count and one numbering. */
export function JoinedQuiz({ selections, notes = false }: Props): ReactNode {
  const answered = Object.keys(useProgress().progress.items);
  const isBegun = selections.some(({ chapter }) => answered.some((id) => id.startsWith(`${chapter}/`)));
  const isLinked = useLocation().hash.startsWith("#quiz-");
  const quiz = (
    <Island
      name={`quiz-${selections.map(({ chapter, only = "" }) => chapter + only).join(" ")}`}
      hydrates={isBegun || isLinked ? "now" : "near"}
      waiting={<p className="lab-frame">{labText.loading()}</p>}
    >
      <QuizBox selections={selections} notes={notes} />
    </Island>
  );
  return notes ? (
    <div data-source-notes="">
      <p>
        <strong>{labText.notesQuiz()}</strong>
      </p>
      {quiz}
    </div>
  ) : (
    quiz
  );
}

function QuizBox({ selections, notes }: Props): ReactNode {
  const cards = useQuizCards(selections.map(({ chapter }) => chapter));
  const items = cards.flatMap((card, index) => questionsOf(card, selections[index]?.only));
  const { progress } = useProgress();
  const box = useDockAway(notes !== true);
  /** The first round has all items. A retry has the wrong ones, starting with those that the learner was sure of. */
  const [round, setRound] = useState<{ readonly number: number; readonly items: readonly Question[] }>({
    number: 0,
    items,
  });
  const progressOf = ({ card, item }: Question): ItemProgress | undefined =>
    itemProgress(progress.items, card.chapter, item);
  const right = items.filter((item) => progressOf(item)?.isRight === true).length;
  const wrong = items
    .filter((item) => progressOf(item)?.isRight === false)
    .toSorted((a, b) => Number(progressOf(b)?.wasSure ?? false) - Number(progressOf(a)?.wasSure ?? false));
  return (
    <div
      ref={box}
      className="lab-frame quiz"
      role="group"
      aria-label={notes === true ? labText.notesQuiz() : labText.quiz()}
      data-quiz={selections[0]?.chapter}
    >
      <p className="quiz-result" role="status">
        {labText.quizResult({ right, of: items.length })}
      </p>
      <QuizRound key={round.number} questions={round.items} progressOf={progressOf} />
      <p className="quiz-buttons">
        {wrong.length === 0 ? null : (
          <button
            type="button"
            className="button-text"
            onClick={() => setRound({ number: round.number + 1, items: wrong })}
          >
            {labText.onlyWrong({ count: wrong.length })}
          </button>
        )}
        {round.items.length === items.length ? null : (
          <button type="button" className="button-text" onClick={() => setRound({ number: round.number + 1, items })}>
            {labText.allItems()}
          </button>
        )}
      </p>
    </div>
  );
}

function questionsOf(card: QuizCard, only: string | undefined): readonly Question[] {
  return card.items
    .filter(({ id }) => only?.split(/\s+/).includes(id) ?? !card.apart.includes(id))
    .map((item) => ({ card, item }));
}

/** Returns the stored progress, unless the question has changed since it was answered. */
function itemProgress(items: Progress["items"], chapter: string, item: Item): ItemProgress | undefined {
  const stored = items[`${chapter}/${item.id}`];
  return stored?.hash === undefined || stored.hash === hashOf(item) ? stored : undefined;
}
