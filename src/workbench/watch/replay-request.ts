import { areRelated, type Finding, type Report } from "@workbook/labs";
import { type Context, createContext } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import type { DemonstrationTarget } from "../../runtime/protocol/session.ts";

export interface ReplayControls {
  readonly play: (request: ReplayRequest) => void;
  readonly hide: () => void;
  /** The failure that the last check played by itself. */
  readonly failure?: { readonly finding: Finding; readonly isShown: boolean; readonly show: () => void } | undefined;
}

/** Lets a button or a row of a table play a run in the workbench. */
export const ReplayContext: Context<ReplayControls> = createContext<ReplayControls>({
  play: () => undefined,
  hide: () => undefined,
});

/** A request to play a run. Each request is a new object, so that the same run can be played again. */
export interface ReplayRequest {
  readonly first: DemonstrationTarget;
  /** The runs that the learner can switch to. */
  readonly offered: readonly number[];
  /** The question, or `question/row`, whose results are marked. Without it, none are, because the learner may not have answered yet. */
  readonly about?: string | undefined;
  /** The paths of the cells that were answered wrongly. */
  readonly wrong?: readonly string[];
  /** The failed check whose test run this is. */
  readonly finding?: Finding;
  /** The grade that a numbered test run belongs to. */
  readonly report?: Report | undefined;
  /** The button that asked for the run, which gets the focus back. Absent if the run started by itself. */
  readonly opener?: HTMLElement | undefined;
}

export function isPassingRun(request: ReplayRequest): boolean {
  return typeof request.first === "object" && request.finding === undefined;
}

/** Adds the failure of a numbered test run. Its message may count the failed runs, which only the whole grade knows. */
export function withFinding(request: ReplayRequest, finding: Finding | undefined): ReplayRequest {
  if (finding === undefined) return request;
  const { failedSchedules = 1, schedules = 1 } =
    request.report?.findings.find(({ id }) => id === finding.id)?.facts ?? {};
  return { ...request, finding: { ...finding, facts: { ...finding.facts, failedSchedules, schedules } } };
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

/** Whether the runs show nothing about the other rows of the question. */
export function isOnlyAbout({ demonstrations = [] }: BenchCard, { offered, about = "" }: ReplayRequest): boolean {
  const [question = ""] = about.split("/");
  const paths = offered.flatMap((index) => demonstrations[index]?.about ?? []);
  return paths.every((path) => !areRelated(path, question) || areRelated(path, about));
}
