import { type Finding, handInFor, type Report, type Submission } from "@workbook/labs";
import { useEffect, useEffectEvent, useLayoutEffect, useRef, useState } from "react";
import { type BenchCard, mainActivityOf } from "../../../runtime/protocol/card.ts";
import { startRemote } from "../../../runtime/client/remote.ts";
import type { Session, SessionState } from "../../../runtime/protocol/session.ts";
import { firstFailureOf, gapsIn } from "../../../workbench/findings/findings.ts";
import type { Attempt } from "../use-attempt.ts";
import { useSession } from "../../../workbench/session/use-session.ts";
import type { ReplayControls, ReplayRequest } from "../../../workbench/watch/replay-request.ts";
import { type Clip, drawsChecks, failureClip, isWorthRecording, type Recorder, runOn } from "./clips.ts";
import { compare, type Comparison, withoutBefore } from "./comparison.ts";

/** The learner's own cluster, or what lies over it. */
type Shown =
  | { readonly kind: "live" }
  | { readonly kind: "run"; readonly request: ReplayRequest; readonly session: Session }
  | Failure
  /** The comparison is undefined while it is computed. */
  | { readonly kind: "ending"; readonly comparison: Comparison | undefined };

export interface Failure {
  readonly kind: "failure";
  readonly clip: Clip;
  readonly finding: Finding;
}

export interface Loop extends ReplayControls {
  readonly shown: Shown;
  /** Counts what has been shown, so that the same run can be played again. */
  readonly count: number;
}

interface Options {
  readonly card: BenchCard;
  readonly session: Session;
  readonly attempt: Attempt;
  /** Applies the learner's files to their own cluster. */
  readonly handIn: () => void;
  /** False while the lab is closed or shows no cluster. */
  readonly isEnabled: boolean;
}

interface State {
  readonly shown: Shown;
  readonly count: number;
  /** It is shown until more commands than this have begun. */
  readonly lastCommand: number;
}

const LIVE: Shown = { kind: "live" };

/** Follows each check with its failure or with the ending. The next command or check leads back to the live cluster. */
export function useLoop({ card, session, attempt, handIn, isEnabled }: Options): Loop {
  const { report, checkedSubmission: submission, isSolved } = attempt;
  const commands = useSession(session, commandsBegun);
  const [state, setState] = useState<State>({ shown: LIVE, count: 0, lastCommand: 0 });
  const [failure, setFailure] = useState<Failure>();
  const recorders = useRecorders(card.id);
  const isUnapplied = useIsUnapplied(card, session, attempt.files);
  const show = (shown: Shown, lastCommand = commandsBegun(session.state())): void =>
    setState(({ count }) => ({ shown, count: count + 1, lastCommand }));
  const hide = (): void => setState((last) => (last.shown === LIVE ? last : { ...last, shown: LIVE }));
  if (state.shown !== LIVE && (!isEnabled || commands > state.lastCommand)) hide();

  const showFailure = async (graded: Report, signal: AbortSignal): Promise<void> => {
    const finding = firstFailureOf(card, graded);
    if (finding === undefined || !canBeShown(card, graded, finding)) return;
    const lastCommand = commandsBegun(session.state());
    const clip = await (drawsChecks(card)
      ? drawnClip(session, submission, graded)
      : failureClip(recorders.next(signal), submission, finding));
    if (clip === undefined || signal.aborted) return;
    const found: Failure = { kind: "failure", clip, finding };
    setFailure(found);
    // A run that the learner has asked for meanwhile stays.
    setState((last) => (last.shown === LIVE ? { shown: found, count: last.count + 1, lastCommand } : last));
  };
  const showEnding = async (graded: Report, signal: AbortSignal): Promise<void> => {
    // The learner's own cluster must show the repair too, once the ending is closed.
    const isHandedIn = isUnapplied();
    const lastCommand = commandsBegun(session.state()) + (isHandedIn ? card.handIn.length : 0);
    show({ kind: "ending", comparison: undefined }, lastCommand);
    if (isHandedIn) handIn();
    else if (mainActivityOf(card) !== "answers") runOn({ session, signal }).catch(ignore);
    const solved = { card, session, submission, report: graded };
    const comparison = await compare(solved, () => recorders.next(signal)).catch(() => withoutBefore(card, graded));
    if (!signal.aborted)
      setState((last) => (last.shown.kind === "ending" ? { ...last, shown: { kind: "ending", comparison } } : last));
  };
  const follow = useEffectEvent((graded: Report | undefined, signal: AbortSignal): void => {
    hide();
    setFailure(undefined);
    if (attempt.checking.isRestored === true) return;
    // Without its replay, a check still has its verdict.
    if (graded !== undefined && isEnabled) (isSolved ? showEnding : showFailure)(graded, signal).catch(ignore);
  });
  const isChecking = attempt.checking.state === "running";
  useLayoutEffect(() => {
    const check = new AbortController();
    // oxlint-disable-next-line react/set-state-in-effect -- a report starts work in other threads, which this shows
    follow(isChecking ? undefined : report, check.signal);
    return () => check.abort();
  }, [report, isChecking]);

  return {
    shown: state.shown,
    count: state.count,
    hide,
    play: (request) => show({ kind: "run", request, session: recorders.next().session }),
    failure: failure && { finding: failure.finding, isShown: state.shown === failure, show: () => show(failure) },
  };
}

const ignore = (): void => undefined;

/** No picture shows a gap in the simulation, or a change out of scope. */
function canBeShown(card: BenchCard, report: Report, { id }: Finding): boolean {
  const isOutOfScope = card.scopeChecks?.includes(id) === true;
  return (drawsChecks(card) || isWorthRecording(card)) && gapsIn(card, report).length === 0 && !isOutOfScope;
}

function commandsBegun({ frame }: SessionState): number {
  return (frame?.ended ?? 0) + Number(frame?.isBusy === true);
}

async function drawnClip(session: Session, submission: Submission, report: Report): Promise<Clip | undefined> {
  const drawn = await session.drawCheck(submission, report);
  return drawn?.kind === "failed" ? { kind: "picture", drawing: drawn.drawing } : undefined;
}

/** One cluster plays all runs of a lab. It starts when it is first needed, and each use ends the one before. */
function useRecorders(lab: string): { readonly next: (signal?: AbortSignal) => Recorder } {
  const current = useRef<{ readonly session: Session; readonly use: AbortController }>(undefined);
  useEffect(
    () => () => {
      current.current?.session.close();
      current.current = undefined;
    },
    [lab],
  );
  return {
    next: (signal) => {
      signal?.throwIfAborted();
      current.current?.use.abort();
      const session = current.current?.session ?? startRemote({ lab, files: {}, isGraded: false });
      const use = new AbortController();
      signal?.addEventListener("abort", () => use.abort());
      current.current = { session, use };
      return { session, signal: use.signal };
    },
  };
}

/** Whether the files are the answer, and have not been handed in since they last changed. */
function useIsUnapplied(card: BenchCard, session: Session, files: Attempt["files"]): () => boolean {
  const typedAtEdit = useRef(0);
  const texts = JSON.stringify(files);
  useEffect(() => {
    typedAtEdit.current = session.state().frame?.typed.length ?? 0;
  }, [session, texts]);
  return () => {
    const since = session.state().frame?.typed.slice(typedAtEdit.current) ?? [];
    return mainActivityOf(card) === "files" && handInFor(card, files).some((line) => !since.includes(line));
  };
}
