import type { Drafts } from "./draft.ts";
import type { KeptMoment } from "./kept-moment.ts";
import type { Moment } from "./moment.ts";
import type { Session } from "./session.ts";

/** How often the cluster's history is kept while nothing is done but time goes by. */
const KEEP_EVERY_MILLIS = 2_000;

export interface Keeper {
  /** What is on its way to the store belongs to a cluster that was given up. */
  readonly forget: () => void;
  readonly stop: () => void;
}

interface Kept {
  readonly session: Pick<Session, "state" | "subscribe">;
  readonly moment: () => Promise<Moment | undefined>;
  readonly transcript: { readonly text: string };
  readonly drafts?: Drafts;
  readonly store: (kept: KeptMoment) => void;
  /** Whether the history is the only copy of the files, so that each change to one must be stored. */
  readonly holdsFiles?: boolean;
}

/** Stores a lab's history: at once after each command, so that leaving the page loses nothing, and regularly while time passes. */
export function keepMoments({ session, moment, transcript, drafts, store, holdsFiles = false }: Kept): Keeper {
  let kept = "";
  let done = "";
  let round = 0;
  let files: unknown;
  let fileChanges = 0;
  let latest: Pick<KeptMoment, "moment" | "commands"> | undefined;
  const storeLatest = (): void => {
    const draft = drafts?.current();
    if (latest !== undefined && (latest.moment.inputs.length > 0 || draft !== undefined))
      store({ ...latest, transcript: transcript.text, draft });
  };
  // A draft is stored with the last known moment, because a page that is closing cannot wait for the worker.
  const stopDrafts = drafts?.subscribe(storeLatest);
  const keep = async (known?: Moment): Promise<void> => {
    const { frame } = session.state();
    const now = `${frame?.latest} ${frame?.ended} ${transcript.text.length} ${fileChanges}`;
    if (frame === undefined || (now === kept && known === undefined)) return;
    kept = now;
    const asked = round;
    const reached = await (known ?? moment());
    if (asked !== round || reached === undefined) return;
    latest = { moment: reached, commands: session.state().frame?.typed ?? [] };
    storeLatest();
  };
  const stopHearing = session.subscribe(() => {
    const { frame } = session.state();
    if (holdsFiles && frame?.files !== files) fileChanges += 1;
    files = frame?.files;
    const now = `${frame?.ended} ${frame?.typed.length} ${frame?.pace} ${frame?.editing?.line} ${fileChanges}`;
    if (now === done && frame?.moment === undefined) return;
    done = now;
    void keep(frame?.moment);
  });
  const timer = setInterval(() => void keep(), KEEP_EVERY_MILLIS);
  return {
    forget: () => {
      round += 1;
      latest = undefined;
    },
    stop: () => {
      round += 1;
      stopHearing();
      stopDrafts?.();
      clearInterval(timer);
    },
  };
}
