import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import { type ReactNode, useEffect, useState } from "react";
import type { ScheduledReview } from "../../../runtime/storage/work/review-queue.ts";
import { type RoundState, storedRound, storeRound } from "../../../runtime/storage/work/review-rounds.ts";
import { questionIndex } from "../question-index.ts";
import { reviewText } from "../text/review.ts";
import type { Deck } from "./decks.ts";
import { chooseRound } from "./review-round.ts";
import { askedUpTo, isOver, resumed } from "./round-state.ts";
import { Round } from "./round.tsx";

interface Study {
  readonly deck: Deck;
  readonly scheduled: readonly ScheduledReview[];
  readonly now: number;
}

/** Goes through a deck in rounds, and then through what is still missed. */
export function DeckRounds({ empty, ...study }: Study & { readonly empty: ReactNode }): ReactNode {
  const { deck, scheduled } = study;
  const visit = useLocation().key;
  const [round, setRound] = useState(() => openingRound(study, visit));
  const [number, setNumber] = useState(1);
  useEffect(() => storeRound({ ...round, deck: deck.name, visit }), [round, deck.name, visit]);
  // An answer in another tab, or a new day, can fill a deck that was empty.
  if (round.ids.length === 0 && deck.ids.length > 0) setRound(roundAfter(study, []));
  if (round.ids.length === 0) return empty;
  const { unasked, stillDue } = remainderOf(study, askedUpTo(round));
  const count = unasked.length + stillDue.length;
  const remaining = unasked.length === 0 ? reviewText.stillDue({ count }) : reviewText.left({ count });
  const startNext = (): void => {
    setRound(roundAfter(study, askedUpTo(round)));
    setNumber(number + 1);
  };
  const actions = (
    <>
      {count === 0 ? null : (
        <button type="button" className="button-main" onClick={startNext}>
          {reviewText.anotherRound()}
        </button>
      )}
      <Link className={count === 0 ? "button-main" : "button-quiet"} to={deck.exit.to}>
        {deck.exit.label}
      </Link>
    </>
  );
  return (
    <>
      <p className="review-count">
        <span>{deck.caption}</span> {deck.isChosen ? <Link to={deck.exit.to}>{deck.exit.label}</Link> : null}
      </p>
      <Round
        key={number}
        round={round}
        occasion={deck.occasion}
        scheduled={scheduled}
        takesFocus={deck.isChosen || number > 1}
        outlook={count === 0 ? deck.ending : remaining}
        actions={actions}
        onOutcome={(outcome) => setRound({ ...round, outcomes: [...round.outcomes, outcome] })}
      />
    </>
  );
}

/** A reload returns to exactly the same place, whereas a link resumes only a round that is under way. */
function openingRound(study: Study, visit: string | undefined): RoundState {
  const { deck, scheduled } = study;
  const stored = storedRound(deck.name);
  const round = stored && resumed(stored, { inDeck: deck.ids, answered: scheduled.map(({ id }) => id) });
  if (round === undefined) return roundAfter(study, []);
  if (stored?.visit === visit) return round;
  if (isOver(round)) return roundAfter(study, askedUpTo(round));
  return round.outcomes.length === 0 ? roundAfter(study, round.earlier) : round;
}

/** A deck with nothing left starts over. */
function roundAfter(study: Study, earlier: readonly string[]): RoundState {
  const { unasked, stillDue } = remainderOf(study, earlier);
  const ids = unasked.length > 0 ? unasked : stillDue;
  if (ids.length === 0 && earlier.length > 0) return roundAfter(study, []);
  const lasts = new Map(study.scheduled.map(({ id, last }) => [id, last]));
  const ordered = study.deck.isChosen ? inRandomOrder(ids) : ids;
  return {
    ids: chooseRound(ordered.map((id) => ({ id, kind: questionIndex[id]?.kind ?? "interview", last: lasts.get(id) }))),
    outcomes: [],
    earlier,
  };
}

interface Remainder {
  readonly unasked: readonly string[];
  readonly stillDue: readonly string[];
}

function remainderOf({ deck, scheduled, now }: Study, asked: readonly string[]): Remainder {
  const due = new Set(scheduled.filter(({ dueAt }) => dueAt <= now).map(({ id }) => id));
  return {
    unasked: deck.ids.filter((id) => !asked.includes(id)),
    // Practice stores no answers, so it could never clear a question that is due.
    stillDue: deck.occasion === "practice" ? [] : deck.ids.filter((id) => asked.includes(id) && due.has(id)),
  };
}

function inRandomOrder(ids: readonly string[]): readonly string[] {
  return ids
    .map((id) => ({ id, rank: Math.random() }))
    .toSorted((a, b) => a.rank - b.rank)
    .map(({ id }) => id);
}
