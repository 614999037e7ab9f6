import { areRelated, type Finding } from "@workbook/labs";
import type { BenchCard } from "../../runtime/protocol/card.ts";

/** The runs of a lab to play, by their indexes. */
export interface ReplayRequest {
  readonly first: number;
  /** The runs that the learner can switch to. */
  readonly offered: readonly number[];
  /** The question, or `question/row`, whose results are marked. Without it, none are, because the learner may not have answered yet. */
  readonly about?: string | undefined;
  /** The paths of the cells that were answered wrongly. */
  readonly wrong?: readonly string[];
}

/** The runs that observe a question or `question/row`. The first one to play is that of the first wrong cell. */
export function replayRequestFor(
  card: BenchCard,
  about: string | undefined,
  findings: readonly Finding[],
): ReplayRequest | undefined {
  const runsAbout = (path: string | undefined): readonly number[] =>
    (card.demonstrations ?? []).flatMap((run, index) =>
      path === undefined || run.about.some((observed) => areRelated(observed, path)) ? [index] : [],
    );
  const question = about?.split("/")[0];
  const wrong = findings.flatMap(({ cells = [] }) =>
    cells.flatMap(({ id, isRight }) => (isRight ? [] : `${question}/${id}`)),
  );
  const offered = runsAbout(about);
  // A wrong cell that no run observes gets no run: another cell's would seem to be about it.
  const [first] = wrong.length === 0 ? offered : wrong.flatMap(runsAbout);
  return first === undefined ? undefined : { first, offered, about, wrong };
}

/** The paths of everything that the runs answer. */
export function listObserved({ demonstrations = [] }: BenchCard, { offered }: ReplayRequest): readonly string[] {
  return offered.flatMap((index) => demonstrations[index]?.about ?? []);
}

/** Whether the runs show nothing about the other rows of the question. */
export function isOnlyAbout(card: BenchCard, request: ReplayRequest): boolean {
  const { about = "" } = request;
  const [question] = about.split("/");
  return listObserved(card, request).every((path) => !areRelated(path, question) || areRelated(path, about));
}
