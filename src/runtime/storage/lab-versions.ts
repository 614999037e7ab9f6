import { isPlayground } from "../protocol/playground.ts";
import { dateAfter, type LabProgress, type LabWork, type Progress, versionsOf, withVersions } from "./progress.ts";

/** A lab as this build of the site has it. */
export interface CurrentLab {
  readonly id: string;
  readonly version: number;
  readonly points: number;
}

/** The learner's work on the current version. Until there is any, it starts from the work that was saved last, without its score. */
export function workOn(progress: Progress, lab: CurrentLab): LabWork | undefined {
  const versions = versionsOf(progress.labs[lab.id]);
  const current = versions.find(({ version }) => version === lab.version);
  const latest = versions.toSorted((a, b) => b.savedAt - a.savedAt)[0];
  if (current !== undefined || latest === undefined) return current;
  // A chapter's commands need that chapter's current manifests.
  const files = isPlayground(lab.id) ? {} : latest.files;
  const { best: _ofThatVersion, ...work } = latest;
  return { ...work, files, version: lab.version, passed: false, points: 0, maxPoints: lab.points };
}

/** The work on all other versions of a lab. */
export function earlierWork(progress: Progress, lab: CurrentLab): readonly LabWork[] {
  return versionsOf(progress.labs[lab.id]).filter(({ version }) => version !== lab.version);
}

/** Applies a change to the current version. A solved lab stays solved, and other versions stay as they are. */
export function withWork(progress: Progress, lab: CurrentLab, change: Partial<LabWork>): Progress {
  const empty = { passed: false, points: 0, attempts: 0, hints: 0, files: {}, answers: {}, savedAt: 0 };
  const before = workOn(progress, lab) ?? { ...empty, version: lab.version, maxPoints: lab.points };
  const passed = before.passed || change.passed === true;
  const points = Math.max(before.points, change.points ?? 0);
  const savedAt = change.savedAt === undefined ? before.savedAt : dateAfter(before.savedAt, change.savedAt);
  const saved: LabProgress = withVersions(
    { ...before, ...change, passed, points, savedAt },
    earlierWork(progress, lab),
  );
  return { ...progress, labs: { ...progress.labs, [lab.id]: saved } };
}

/** The best result in a lab, which the chapter and the progress page both show. */
export interface LabResult {
  readonly passed: boolean;
  readonly points: number;
  readonly maxPoints: number;
  /** Whether it was earned on another version of the lab. */
  readonly isEarlier: boolean;
}

export function resultOf(progress: Progress, lab: CurrentLab): LabResult | undefined {
  const current = workOn(progress, lab);
  if (current === undefined) return undefined;
  const rank = ({ passed, points, maxPoints }: LabResult): number => (passed ? 2 : points / Math.max(1, maxPoints));
  return earlierWork(progress, lab)
    .map(({ passed, points, maxPoints }): LabResult => ({ passed, points, maxPoints, isEarlier: true }))
    .reduce((best, result) => (rank(result) > rank(best) ? result : best), {
      passed: current.passed,
      points: current.points,
      maxPoints: lab.points,
      isEarlier: false,
    });
}
