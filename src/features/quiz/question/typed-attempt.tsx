import { lazy, type ReactNode, Suspense, useRef, useState } from "react";
import { isLoadFailure } from "../../../runtime/protocol/load-failure.ts";
import type { JudgedAnswer, RecordedQuestion, Shown } from "../../../runtime/protocol/quiz-run.ts";
import { labText } from "../../../text/lab.ts";
import { verdictText } from "../text/quiz-verdict.ts";
import { quizText } from "../text/quiz.ts";
import { LoadBoundary } from "../../../ui/loading/load-boundary.tsx";
import { Inline } from "../../../ui/prose.tsx";
import { AttemptForm, type AttemptProps, type Verdict } from "./attempt-form.tsx";
import { CommandField } from "./command-field.tsx";
import { Background, Explanations } from "./explanations.tsx";
import { ManifestDiff } from "./manifest-diff.tsx";
import { ManifestField } from "./manifest-field.tsx";
import { Playback } from "../run/playback.tsx";
import { Scene, Situation } from "../run/scene.tsx";
import { SlipAdvice } from "./slip-advice.tsx";
import { useHasBeenSeen } from "../use-has-been-seen.ts";
import { type QuestionJudge, useJudge } from "./use-judge.ts";
import { useRecording } from "../run/use-recording.tsx";

const LookalikeAdvice = lazy(async () => ({ default: (await import("../lookalike-advice.tsx")).LookalikeAdvice }));
const ShortfallNotice = lazy(async () => ({ default: (await import("./shortfall-notice.tsx")).ShortfallNotice }));

type Outcome = JudgedAnswer | { readonly kind: "told" };

/** A prompt invites a look at the cluster, so this many are not taken for answers. */
const FREE_LOOKS = 2;
const LOOK = /^\s*(?:kubectl|k) (?:-n \S+ )?(?:get|describe|explain)\b[^;&|]*$|\s(?:--help|-h)\s*$/;

/** A command or a repaired manifest, which the cluster judges. After a mistake, the learner sees its output and may go on trying. */
export function TypedAttempt(attempt: AttemptProps): ReactNode {
  const { recorded, hasFailed, placeholder } = useRecording(attempt.runName, true);
  const [text, setText] = useState(attempt.draft);
  const [outcome, setOutcome] = useState<Outcome>();
  const [runs, setRuns] = useState(0);
  const [isRunning, setRunning] = useState(false);
  const [looksLeft, setLooksLeft] = useState(attempt.variant.kind === "command" ? FREE_LOOKS : 0);
  const element = useRef<HTMLDivElement>(null);
  const isOver = outcome?.kind === "right" || outcome?.kind === "told";
  const isWorkedOn = (useHasBeenSeen(element) || text !== "") && attempt.isCurrent && !isOver;
  const { judge, complete } = useJudge(recorded, isWorkedOn || isRunning);
  const submit = async (wasSure: boolean): Promise<void> => {
    if (recorded === undefined) return;
    setRunning(true);
    const judged = await judge(recorded, text);
    setRunning(false);
    setRuns(runs + 1);
    if (judged.kind === "wrong" && looksLeft > 0 && isLook(text, judged)) {
      setLooksLeft(looksLeft - 1);
      setOutcome({ kind: "look", transcript: judged.transcript.slice(0, 1) });
      return;
    }
    setOutcome(judged);
    if (judged.kind === "right") {
      setText(text);
      attempt.onDraft("");
    }
    if (judged.kind === "wrong") setLooksLeft(0);
    if (judged.kind === "right" || judged.kind === "wrong")
      attempt.onAnswer({ isRight: judged.kind === "right", wasSure });
  };
  const giveUp = (): void => {
    setOutcome({ kind: "told" });
    attempt.onDraft("");
    attempt.onAnswer({ isRight: false, wasSure: false });
  };
  const stateOf = (): Parameters<typeof AttemptForm>[0]["state"] => {
    if (isOver) return "over";
    if (isRunning) return "running";
    if (hasFailed || outcome?.kind === "failed") return "unavailable";
    return text.trim() === "" || text === recorded?.file?.text ? "incomplete" : "ready";
  };
  const Body = isOver ? Solved : Unsolved;
  return (
    <AttemptForm
      attempt={attempt}
      state={stateOf()}
      verdict={
        isRunning
          ? { tone: "plain", text: labText.runningIt() }
          : outcome && verdictOn(outcome, looksLeft, attempt.words)
      }
      onSubmit={(wasSure) => void submit(wasSure)}
      onGiveUp={giveUp}
    >
      <div ref={element} className="quiz-typed">
        {recorded === undefined ? (
          placeholder
        ) : (
          <>
            <Situation recorded={recorded} isOver={isOver} />
            <Body
              attempt={attempt}
              recorded={recorded}
              outcome={outcome}
              runs={runs}
              text={text}
              onChange={setText}
              complete={complete}
            />
          </>
        )}
      </div>
    </AttemptForm>
  );
}

/** A mistake that the question foresees, and has an explanation for, is an answer. */
function isLook(line: string, { reason, explanation = "wrong" }: Extract<JudgedAnswer, { kind: "wrong" }>): boolean {
  const isUnforeseen = ["not-shown", "wrong-path"].includes(reason) && explanation === "wrong";
  return LOOK.test(line) && (reason === "unmet" || reason === "partly" || isUnforeseen);
}

function verdictOn(outcome: Outcome, looksLeft: number, words: AttemptProps["words"]): Verdict {
  switch (outcome.kind) {
    case "right":
      return { tone: "good", text: quizText.right() };
    case "wrong":
      return { tone: "bad", text: quizText.wrong(), detail: <Advice wrong={outcome} words={words} /> };
    case "unjudged":
      return { tone: "plain", text: quizText.notCounted(), detail: <Inline text={verdictText(outcome)} /> };
    case "lookalike": {
      const detail = (
        <LoadBoundary>
          <Suspense>
            <LookalikeAdvice lookalike={outcome.lookalike} />
          </Suspense>
        </LoadBoundary>
      );
      return { tone: "plain", text: quizText.notCounted(), detail };
    }
    case "stopped":
      return { tone: "plain", text: quizText.notCounted(), detail: quizText.stopped({ seconds: outcome.seconds }) };
    case "failed": {
      const why = outcome.message;
      const detail = isLoadFailure(why) ? quizText.engineNotLoaded() : labText.runFailed({ why });
      return { tone: "plain", text: quizText.notCounted(), detail };
    }
    case "slip":
    case "look":
      return { tone: "plain", text: quizText.notCounted(), detail: quizText.freeLook({ left: looksLeft }) };
    case "told":
      return { tone: "plain", text: quizText.told() };
  }
}

interface BodyProps {
  readonly attempt: AttemptProps;
  readonly recorded: RecordedQuestion;
  readonly outcome: Outcome | undefined;
  /** Counts the answers that were run. */
  readonly runs: number;
  readonly text: string;
  readonly onChange: (text: string) => void;
  readonly complete: QuestionJudge["complete"];
}

function Unsolved({ attempt, recorded, outcome, runs, text, onChange, complete }: BodyProps): ReactNode {
  const { words, stemId } = attempt;
  const { file } = recorded;
  const edit = (edited: string): void => {
    onChange(edited);
    attempt.onDraft(edited === file?.text ? "" : edited);
  };
  const output = outcome !== undefined && "transcript" in outcome ? <Scene key={runs} shown={outcome} /> : null;
  return (
    <>
      {file === undefined ? null : <ManifestField file={file} draft={attempt.draft} onChange={edit} />}
      {file === undefined ? null : <p className="quiz-aside">{quizText.fixLimits()}</p>}
      <div className="quiz-answer">
        {file !== undefined && outcome?.kind === "wrong" ? (
          <LoadBoundary>
            <Suspense>
              <SlipAdvice file={file} text={text} />
            </Suspense>
          </LoadBoundary>
        ) : null}
        {output}
        {file === undefined ? (
          <CommandField
            recorded={recorded}
            stem={words.stem}
            stemId={stemId}
            text={text}
            onChange={edit}
            complete={complete}
          />
        ) : null}
      </div>
      {outcome?.kind === "wrong" && outcome.shortfall !== undefined ? (
        <LoadBoundary>
          <Suspense fallback={<p className="quiz-notice">…</p>}>
            <ShortfallNotice shortfall={outcome.shortfall} />
          </Suspense>
        </LoadBoundary>
      ) : null}
    </>
  );
}

interface AdviceProps {
  readonly wrong: Extract<JudgedAnswer, { kind: "wrong" }>;
  readonly words: AttemptProps["words"];
}

/** The hint is in the bar, which is always in view. A reason that says only "wrong" is left out. */
function Advice({ wrong, words }: AdviceProps): ReactNode {
  const { reason, explanation = "wrong" } = wrong;
  const cause = reason === "unmet" || reason === "not-shown" ? "" : verdictText(wrong);
  // The general hint leads to the repair, which this answer has already made.
  if (reason === "too-far" && explanation === "wrong") return <Inline text={cause} />;
  return <Inline text={`${cause} ${quizText.hint()} ${words.explanations[explanation] ?? ""}`} />;
}

function Solved({ attempt: { words }, recorded, outcome, text }: BodyProps): ReactNode {
  const { file, solution = "", evidence, cluster } = recorded;
  const own: Shown | undefined = outcome?.kind === "right" ? outcome : undefined;
  const isOwnCommand = own !== undefined && file === undefined;
  return (
    <div className="quiz-answer">
      {file === undefined ? null : <ManifestDiff file={file} changed={own === undefined ? solution : text} />}
      <Playback shown={own ?? evidence} cluster={cluster} startsAtEnd={isOwnCommand && own.drawing === undefined} />
      <Explanations ids={["right"]} words={words} />
      {isOwnCommand && text.trim() !== solution ? (
        <p className="quiz-aside">
          {quizText.anotherWay()} <code>{solution}</code>
        </p>
      ) : null}
      <Background source={words.source} />
    </div>
  );
}
