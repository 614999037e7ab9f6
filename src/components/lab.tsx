import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { lazy, type ReactNode, Suspense, useEffect, useRef, useState } from "react";
import { resultOf, workOn } from "../session/lab-versions.ts";
import { warmWorker } from "../session/new-worker.ts";
import type { LabProgress } from "../session/progress.ts";
import type { Studio as StudioType } from "../workbench/studio.tsx";
import { words } from "../words/lab.ts";
import { askedFirst, isEmptyAnswer } from "./answers/answer.ts";
import { anchorOf, type LabCard } from "./card.ts";
import { LabHead, LabNotes } from "./lab-head.tsx";
import { LoadBoundary } from "./load-boundary.tsx";
import { Place } from "./place.tsx";
import { type Answers, PredictionForm } from "./prediction-form.tsx";
import { Prose } from "./prose.tsx";
import { saveLab } from "./save-lab.ts";
import { useLabCard } from "./use-card.ts";
import { useIsLive } from "./use-is-live.ts";
import { type OpenLab, useOpenLab } from "./use-open-lab.ts";
import { useProgress } from "./use-progress.ts";

const loadStudio = (): Promise<{ readonly Studio: typeof StudioType }> => import("../workbench/studio.tsx");
const Studio = lazy(async () => ({ default: (await loadStudio()).Studio }));

/** Whoever points at a lab will soon open it: what it needs is loaded meanwhile. */
function warm(): void {
  // A failure is reported when the lab is opened.
  void loadStudio().catch(() => undefined);
  warmWorker();
}

/** A lab in a chapter: `<Lab id="probes/slow-starter" />`. Until it is started it is text and costs nothing. */
export function Lab({ id }: { readonly id: string }): ReactNode {
  return (
    <Place name={`lab-${id}`} waiting={<p className="lab-frame">{words.loading()}</p>}>
      <LabBox id={id} />
    </Place>
  );
}

function LabBox({ id }: { readonly id: string }): ReactNode {
  const card = useLabCard(id);
  const { progress } = useProgress();
  const current = workOn(progress, card);
  const open = useOpenLab(card.id);
  const answers = useLockedAnswers(card, current);
  const heading = anchorOf(card.id);
  useBrokenLinks().collectAnchor(heading);
  return (
    <section
      className="lab-frame"
      aria-labelledby={heading}
      data-lab={card.id}
      onPointerEnter={open.isStarted ? undefined : warm}
    >
      <LabHead card={card} heading={heading} result={resultOf(progress, card)} />
      <div className="lab-task">
        <Prose text={card.words.task} />
      </div>
      <LabNotes card={card} />
      <Entrance card={card} saved={current} answers={answers} open={open} />
      {open.isStarted && (answers.given !== undefined || open.link !== undefined) ? (
        <LoadBoundary isRequested>
          <Suspense fallback={<p className="studio-wait">{words.starting()}</p>}>
            <Studio id={card.id} answers={answers.given ?? {}} open={open} />
          </Suspense>
        </LoadBoundary>
      ) : null}
      <div id={`${heading}-end`} className="lab-end" />
    </section>
  );
}

interface EntranceProps {
  readonly card: LabCard;
  readonly saved: LabProgress | undefined;
  readonly answers: LockedAnswers;
  readonly open: OpenLab;
}

/** The questions that come first, where there are some, and the way in. */
function Entrance({ card, saved, answers, open }: EntranceProps): ReactNode {
  const isLive = useIsLive();
  const place = useRef<HTMLDivElement>(null);
  const isAsked = open.isShown && open.link === undefined && answers.given === undefined;
  // A link to the lab leads to its questions first. Leaving the lab returns the focus to its button.
  const wasShown = useRef(false);
  useEffect(() => {
    if (isAsked) place.current?.closest(".lab-frame")?.scrollIntoView({ block: "start" });
    if (wasShown.current && !open.isShown) focusOn(place.current);
    wasShown.current = open.isShown;
  }, [isAsked, open.isShown]);
  return (
    <div ref={place}>
      {askedFirst(card).length === 0 ? null : (
        <PredictionForm
          card={card}
          initial={saved?.answers ?? {}}
          stored={answers.isLocked ? answers.given : undefined}
          onStore={(given) => {
            answers.lock(given);
            open.show();
          }}
          onChange={answers.unlock}
        />
      )}
      {answers.isLocked ? (
        <button type="button" className="button-main lab-open" disabled={!isLive} onClick={open.show}>
          {saved === undefined && !open.isStarted ? words.start() : words.goOn()}
        </button>
      ) : null}
    </div>
  );
}

function focusOn(entrance: HTMLElement | null): void {
  const way =
    entrance?.querySelector<HTMLElement>(".lab-open") ?? entrance?.querySelector<HTMLElement>("input:enabled");
  way?.focus({ preventScroll: true });
}

interface LockedAnswers {
  /** What was predicted last; undefined while something was never answered. */
  readonly given: Answers | undefined;
  /** Whether the learner stands by it. */
  readonly isLocked: boolean;
  readonly lock: (answers: Answers) => void;
  readonly unlock: () => void;
}

/** Predictions are stored before anything runs, and stay when the page is left. */
function useLockedAnswers(card: LabCard, saved: LabProgress | undefined): LockedAnswers {
  const [isOpen, setOpen] = useState(false);
  const answers = saved?.answers ?? {};
  const isComplete = askedFirst(card).every(({ id }) => !isEmptyAnswer(answers[id]));
  const [last, setLast] = useState<Answers | undefined>();
  // Another tab may delete what is stored; a lab that runs here goes on with what was said.
  if (isComplete && saved !== undefined && last !== saved.answers) setLast(saved.answers);
  return {
    given: isComplete ? answers : last,
    isLocked: isComplete && !isOpen,
    lock: (given) => {
      saveLab(card, { answers: given });
      setOpen(false);
    },
    unlock: () => setOpen(true),
  };
}
