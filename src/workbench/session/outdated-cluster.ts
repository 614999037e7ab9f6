// A stored cluster of a chapter whose manifests or topology have changed since. It stays as it was until the reader replaces it.
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { isFreeCluster } from "../../runtime/protocol/free-cluster.ts";
import { workOn } from "../../runtime/storage/lab-versions.ts";
import { releaseOf } from "../../runtime/protocol/moment.ts";
import type { Progress } from "../../runtime/storage/progress.ts";
import type { LabStartState } from "../../runtime/storage/start-state.ts";

/** The card that a session runs with. An outdated cluster keeps its version, and gets none of today's files. */
export function cardForStart(card: BenchCard, { moment }: LabStartState, progress: Progress): BenchCard {
  if (moment === undefined || card.steps === undefined || isFreeCluster(card.id)) return card;
  const { version } = moment;
  const startedIn = releaseOf(moment);
  if (version === card.version && card.formerReleases?.includes(startedIn) !== true) return card;
  // The progress can hold later edits than the moment.
  const saved = workOn(progress, { ...card, version });
  const files = Object.entries(saved?.files ?? {}).map(([path, text]) => ({ path, text, isEditable: true }));
  return { ...card, version, files, startedIn };
}

export function isOutdated(card: BenchCard): boolean {
  return card.startedIn !== undefined;
}
