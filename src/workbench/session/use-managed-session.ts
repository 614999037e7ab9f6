import { useHistory } from "@docusaurus/router";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { saveLab } from "./save-lab.ts";
import type { Transcript } from "../../runtime/console/console.ts";
import { type LabStartState, FRESH_START, startFromCommands } from "../../runtime/storage/start-state.ts";
import { hasWritten } from "../../runtime/protocol/command-summary.ts";
import { type Drafts, trackDraft } from "../../runtime/protocol/draft.ts";
import { isFreeCluster } from "../../runtime/protocol/free-cluster.ts";
import { type Autosave, startAutosave } from "../../runtime/storage/autosave.ts";
import type { ClaimLoss } from "../../runtime/storage/claim-lab.ts";
import type { SavedMoment } from "../../runtime/storage/moment-store.ts";
import type { LabMoment } from "../../runtime/protocol/moment.ts";
import { preloadParts } from "../../runtime/client/new-worker.ts";
import type { BestWork } from "../../runtime/storage/progress.ts";
import { startRemote } from "../../runtime/client/remote.ts";
import type { Session } from "../../runtime/protocol/session.ts";
import { noticesText } from "../../text/notices.ts";
import { cardForStart, isOutdated } from "./outdated-cluster.ts";
import { isStageBench } from "../files/lab-files.ts";
import { hasSavedCommands, loadStartState, type SessionStart } from "./load-start-state.ts";
import { keepEntered } from "./keep-entered.ts";
import { savedCommandsOf } from "./saved-commands.ts";
import { savedWorkIn } from "./use-saved-work.ts";
import { browserWorkStore, type WorkStore } from "./work-store.ts";
import { filesAt } from "../files/stage-files.ts";
import { askToConfirm } from "../../ui/confirm.ts";

/** A session together with its persistence: it is restored from storage or from a shared link, and saved as it runs. */
export interface ManagedSession {
  readonly session: Session | undefined;
  /** The `key` of the session's screen, so that nothing that a screen holds outlives its session. */
  readonly sessionKey: number;
  /** The only place in which that screen may keep work. */
  readonly store: WorkStore;
  /** The card that the session runs with. */
  readonly card: BenchCard;
  readonly transcript: Transcript;
  readonly drafts: Drafts | undefined;
  readonly startState: LabStartState;
  /** Whether an earlier cluster is being restored. */
  readonly isRestored: boolean;
  /** Whether another tab has taken the lab over. */
  readonly isElsewhere: boolean;
  readonly isClusterUnsaved: boolean;
  /** Opens the learner's saved work, in place of a link or after another tab had it. */
  readonly openSavedWork: () => void;
  /** Gives up the cluster for a new one. A guest returns to their own work instead. Returns false if the learner declines. */
  readonly startOver: () => Promise<boolean>;
  /** Deletes the stored cluster, commands, verdict and bookmark, after the session was reset. */
  readonly forget: () => void;
  /** Stores this work in place of the present one, and builds a new cluster from it. */
  readonly replaceWork: (work: Pick<BestWork, "files" | "answers" | "commands">) => void;
}

/** What belongs to one session, and changes only with it. */
type Running = Pick<ManagedSession, "session" | "sessionKey" | "transcript" | "drafts"> & {
  readonly card?: BenchCard;
  readonly from?: SessionStart;
};

const notRunning: Running = { session: undefined, sessionKey: 0, drafts: undefined, transcript: { text: "" } };

function clearTranscript(transcript: Transcript): void {
  transcript.text = "";
}

export function useManagedSession(card: BenchCard, link: string | undefined): ManagedSession {
  const [nextStart, setNextStart] = useState<SessionStart | "elsewhere" | undefined>();
  const [{ from: currentStart, ...running }, setRunning] = useState<Running>(notRunning);
  const [isClusterUnsaved, setClusterUnsaved] = useState(false);
  const history = useHistory();
  const autosave = useRef<Autosave | undefined>(undefined);
  const sessionCount = useRef(0);
  useEffect(() => {
    let isCurrent = true;
    preloadParts(card.parts);
    void loadStartState(card, link).then((found) => (isCurrent ? setNextStart(found) : undefined));
    return () => {
      isCurrent = false;
    };
  }, [card, link]);
  const start = useEffectEvent((from: SessionStart): (() => void) => {
    const { moment, draft, commands, isFromLink, store, transcript: text } = from;
    const { progress } = store.progress.state();
    const sessionCard = cardForStart(card, from, progress);
    const transcript = { text };
    const restored = { moment, editing: draft?.editing, commands, isEchoed: isFromLink };
    const isLevel = card.level !== undefined;
    const files = isStageBench(card)
      ? filesAt(card, store.readProject(card).current)
      : savedWorkIn(progress, card)?.files;
    const remote = startRemote({
      lab: card.id,
      files: files ?? {},
      isLevel,
      precomputed: card.precomputed,
      ...restored,
    });
    const savedCommands = savedCommandsOf(card, store);
    const { session, sent } = keepEntered(remote, savedCommands);
    const drafts = trackDraft(session, draft);
    recordFirstOutput(session, transcript);
    sessionCount.current += 1;
    setRunning({ session, sessionKey: sessionCount.current, transcript, drafts, card: sessionCard, from });
    setClusterUnsaved(false);
    const keep = (saved: SavedMoment): void => {
      savedCommands.save({ run: saved.commands });
      void store.moments
        .keep({ ...saved, moment: withVersion(saved.moment, sessionCard) })
        .then((isSaved) => setClusterUnsaved(!isSaved));
    };
    const autosaveOptions = { session, moment: () => session.moment(), transcript, drafts, sent, store: keep };
    autosave.current = startAutosave({
      ...autosaveOptions,
      holdsFiles: isFreeCluster(card.id) || isOutdated(sessionCard),
    });
    // The stages of a project share their files, so only one tab works on any of them.
    const claimed = [...new Set([card.id, card.stage?.project ?? card.id])];
    const releases = claimed.map((id) => store.claimLab(id, onClaimLost));
    function stopWriting(): void {
      for (const release of releases) release();
      autosave.current?.stop();
    }
    function onClaimLost(cause: ClaimLoss): void {
      stopWriting();
      setNextStart(cause === "elsewhere" ? cause : undefined);
      if (cause === "restored") void loadStartState(card, undefined).then(setNextStart);
    }
    return () => {
      stopWriting();
      session.close();
      setRunning(notRunning);
    };
  });
  // The session is an external system that this effect starts.
  // oxlint-disable-next-line react/set-state-in-effect
  useEffect(() => (typeof nextStart === "object" ? start(nextStart) : undefined), [nextStart]);
  const startState = currentStart ?? FRESH_START;
  const store = currentStart?.store ?? browserWorkStore();
  const forget = (): void => {
    clearTranscript(running.transcript);
    autosave.current?.forget();
    store.moments.forget(card.id);
    store.storeLastFailure(undefined);
    store.storeBookmark(card, undefined);
    savedCommandsOf(card, store).save({ run: [], queued: [] });
  };
  const openSavedWork = (): void => {
    // Removing the link from the address opens the saved work, also after a reload.
    if (link === undefined) void loadStartState(card, undefined).then(setNextStart);
    else history.replace({ ...history.location, hash: "" });
  };
  return {
    card,
    ...running,
    store,
    startState,
    isClusterUnsaved,
    openSavedWork,
    forget,
    replaceWork: ({ commands, ...work }) => {
      // The running cluster would store its own commands again.
      autosave.current?.stop();
      store.moments.forget(card.id);
      store.queueOf(card.id).write([]);
      saveLab(store.progress, card, card.takesCommands ? { ...work, commands } : work);
      setNextStart({ ...startFromCommands(commands), isFromLink: startState.isFromLink, store });
    },
    isRestored: startState.moment !== undefined || startState.commands !== undefined,
    isElsewhere: nextStart === "elsewhere",
    startOver: async () => {
      if (startState.isFromLink) {
        openSavedWork();
        return true;
      }
      const question = questionBeforeNewCluster(running.card ?? card, store, running.session);
      if (question !== undefined && !(await askToConfirm(question, noticesText.newCluster()))) return false;
      forget();
      setNextStart({ ...FRESH_START, store });
      return true;
    },
  };
}

/** Undefined only if the cluster is known to have no work in it. One that is still being restored may have some. */
function questionBeforeNewCluster(card: BenchCard, store: WorkStore, session: Session | undefined): string | undefined {
  if (isOutdated(card)) return noticesText.replaceSure();
  if (isFreeCluster(card.id)) return noticesText.playgroundSure();
  const commands = session?.state().frame?.commands;
  const hasWork = commands === undefined || hasWritten(commands) || hasSavedCommands(store, card);
  return hasWork ? noticesText.discardSure() : undefined;
}

/** The first frame comes before the terminal exists. */
function recordFirstOutput(session: Session, transcript: Transcript): void {
  const disposers = [
    session.listen((output) => (transcript.text += output)),
    session.subscribe(() => disposers.forEach((stop) => stop())),
  ];
}

export async function momentIn(
  session: Session,
  card: BenchCard,
  options?: { readonly isShared: boolean },
): Promise<LabMoment | undefined> {
  const moment = await session.moment(options);
  return moment && withVersion(moment, card);
}

/** The version of a chapter's cluster follows from its files, which the cluster itself does not know. */
function withVersion(moment: LabMoment, { version, startedIn }: BenchCard): LabMoment {
  return isFreeCluster(moment.lab) ? moment : { ...moment, version, startedIn };
}
