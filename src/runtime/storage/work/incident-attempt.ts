// How far the learner has come in an incident. Its commands and its cluster are stored like those of any lab.
import { type AttemptStore, createAttemptStore, isAmount, type StoredAttempt } from "../attempt-store.ts";
import { dateAfter, historyOf, type LabProgress, latestAnswers, type Progress } from "../progress.ts";
import type { Schedule } from "./review-queue.ts";

export interface IncidentAttempt extends StoredAttempt {
  readonly title: string;
  readonly level: number;
  readonly hasViews: boolean;
  /** Whether the postmortem has been revealed, by a passed check or by giving up. */
  readonly hasEnded: boolean;
  readonly isSolved: boolean;
  readonly isPostmortemShown: boolean;
  /** Whether it was rewound or started over since a check last passed. */
  readonly isReopened?: boolean;
  /** When it was first solved. Releases up to 0.4.0 did not record this. */
  readonly solvedAt?: number;
}

const SCHEMA = "workbook.incident/v1";

export const incidentStore: AttemptStore<IncidentAttempt> = createAttemptStore({
  prefix: "workbook.incident.",
  schema: SCHEMA,
  isValid: ({ title, level, hasViews, hasEnded, isSolved, isPostmortemShown, solvedAt = 0 }) =>
    typeof title === "string" &&
    [level, solvedAt].every(isAmount) &&
    [hasViews, hasEnded, isSolved, isPostmortemShown].every((flag) => typeof flag === "boolean"),
});

/** An export of version 0.3.0 has the `work` on an incident, but no attempt. */
export function newIncident(
  facts: Pick<IncidentAttempt, "id" | "title" | "level">,
  work: LabProgress | undefined,
): IncidentAttempt {
  const isSolved = work?.passed === true;
  return {
    schema: SCHEMA,
    savedAt: work?.savedAt ?? 0,
    ...facts,
    hasViews: false,
    hasEnded: isSolved,
    isSolved,
    isPostmortemShown: false,
  };
}

/** For an attempt of an earlier release, this is when it was last opened. */
export function solvedTime({ isSolved, solvedAt, savedAt }: IncidentAttempt): number | undefined {
  return isSolved ? (solvedAt ?? savedAt) : undefined;
}

/** The incidents that a new one should differ from, latest first. */
export function recentIncidents(): readonly string[] {
  return incidentStore.list().map(({ id }) => id);
}

/** What has been solved or revealed in either copy stays so. */
export function mergeIncidents(a: IncidentAttempt, b: IncidentAttempt): IncidentAttempt {
  const times = [a.solvedAt, b.solvedAt].filter((time) => time !== undefined);
  return {
    ...(a.savedAt >= b.savedAt ? a : b),
    ...(times.length === 0 ? {} : { solvedAt: Math.min(...times) }),
    hasViews: a.hasViews || b.hasViews,
    hasEnded: a.hasEnded || b.hasEnded,
    isSolved: a.isSolved || b.isSolved,
  };
}

/** A cause is reviewed like a quiz question with this id and its number. */
const CAUSE_ID_PREFIX = "incident/cause-";

/** Records how an incident ended. A cause enters the review when it is first missed. */
export function withCauses(
  progress: Progress,
  causes: readonly number[],
  answer: { readonly at: number; readonly isRight: boolean },
): Progress {
  const { isRight } = answer;
  const entries = causes.flatMap((cause) => {
    const before = progress.items[CAUSE_ID_PREFIX + cause];
    if (before === undefined && isRight) return [];
    const at = dateAfter(before, answer.at);
    const history = latestAnswers([
      ...(before === undefined ? [] : historyOf(before)),
      { at, isRight, wasSure: false },
    ]);
    const attempts = (before?.attempts ?? 0) + 1;
    return [[CAUSE_ID_PREFIX + cause, { isRight, wasRightFirst: false, attempts, savedAt: at, history }] as const];
  });
  return { ...progress, items: { ...progress.items, ...Object.fromEntries(entries) } };
}

export function dueCauses(items: Progress["items"], schedule: Schedule, now: number): readonly number[] {
  return Object.entries(items)
    .filter(([id, item]) => id.startsWith(CAUSE_ID_PREFIX) && schedule(historyOf(item)) <= now)
    .map(([id]) => Number(id.slice(CAUSE_ID_PREFIX.length)));
}
