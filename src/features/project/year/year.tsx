import { SAMPLES_PER_DAY } from "@workbook/labs";
import { type ReactNode, useEffect, useEffectEvent, useMemo, useRef } from "react";
import type { ToldYear } from "../story/year-story.ts";
import type { StageCard } from "../../../runtime/protocol/card.ts";
import type { YearRequest } from "../../../kinds/project/year-protocol.ts";
import { OWN_YEAR } from "../stage/stage-link.tsx";
import { yearStoryText } from "../text/year-story.ts";
import { yearText } from "../text/year.ts";
import { YearPlayer } from "./player.tsx";
import { Share } from "./share.tsx";
import { useYear } from "./use-year.ts";
import { sideTitle } from "./wording.ts";

interface Props extends Pick<ToldYear, "plan" | "words" | "recorded"> {
  readonly request: YearRequest;
  readonly stages: StageCard["scorecard"];
}

/** Until the learner plays a year, this shows the recorded one. A teacher's project has none. */
export function Year({ plan, words, recorded, request, stages }: Props): ReactNode {
  const { run, start, cancel } = useYear(plan);
  const { state, warnings } = run;
  const sides = state === "idle" && recorded !== undefined ? recorded : run.sides;
  const played = Math.min(...sides.map(({ samples }) => samples.length)) / SAMPLES_PER_DAY;
  const total = state === "running" ? request.days : played;
  const year = useMemo(
    (): ToldYear => ({
      plan,
      words,
      recorded,
      yearStoryText,
      // One side may be ahead, or the other may have been stopped.
      sides: sides.map((side) => ({ ...side, samples: side.samples.slice(0, played * SAMPLES_PER_DAY) })),
    }),
    [plan, words, recorded, sides, played],
  );
  const canPlay = request.days > 0 && request.sides.some(({ source }) => source !== "reference");
  const [, own = ""] = request.sides.map(sideTitle);
  const startIfAsked = useEffectEvent(() => (canPlay && location.hash === OWN_YEAR ? start(request) : undefined));
  useEffect(() => startIfAsked(), []);
  const actions = useRef<HTMLParagraphElement>(null);
  useEffect(() => {
    if (state === "running" || state === "linked") actions.current?.scrollIntoView();
  }, [state]);
  const labels = { idle: yearText.play, running: yearText.cancel, done: yearText.playAgain, linked: yearText.playOwn };
  const notes = {
    idle: recorded === undefined ? "" : canPlay ? yearText.offer({ own, count: request.days }) : yearText.recorded(),
    running: yearText.simulating({ number: Math.min(total, played + 1), total }),
    done: "",
    linked: yearText.fromLink(),
  };
  return (
    <section className="year" data-state={state}>
      <h2 id="year">{yearText.year()}</h2>
      <p>{yearText.explanation({ count: plan.days.length })}</p>
      <p ref={actions} className="year-actions">
        {canPlay ? (
          <button
            type="button"
            className={state === "idle" ? "button-main" : "button-quiet"}
            onClick={() => (state === "running" ? cancel() : start(request))}
          >
            {labels[state]()}
          </button>
        ) : null}
        <small>{notes[state]}</small>
      </p>
      {warnings.map((warning, index) => (
        <p key={index} className="warning" role="alert">
          {warning}
        </p>
      ))}
      {sides.length === 0 || total === 0 ? null : (
        <YearPlayer key={`${run.number} ${state === "idle"} ${total}`} year={year} days={total} stages={stages}>
          {state === "done" || state === "linked" ? <Share {...year} /> : null}
        </YearPlayer>
      )}
    </section>
  );
}
