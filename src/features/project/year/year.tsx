import { SAMPLES_PER_DAY } from "@workbook/labs";
import type { ReactNode } from "react";
import type { ToldYear } from "../story/year-story.ts";
import type { YearRequest } from "../../../runtime/protocol/year.ts";
import { yearStoryText } from "../text/year-story.ts";
import { yearText } from "../text/year.ts";
import { YearPlayer } from "./player.tsx";
import { RecordedStory, Story } from "./story.tsx";
import { useYear } from "./use-year.ts";
import { sideTitle } from "./wording.ts";

interface Props extends Pick<ToldYear, "plan" | "words" | "recorded"> {
  readonly request: YearRequest;
}

/** Until the learner plays a year, this shows the recorded one. A teacher's project starts with an empty year instead. */
export function Year({ plan, words, recorded, request }: Props): ReactNode {
  const { run, start, cancel } = useYear(plan);
  const { state, warnings } = run;
  const unplayed = recorded ?? request.sides.map(({ source, stage }) => ({ source, stage, samples: [] }));
  const year: ToldYear = { plan, words, recorded, yearStoryText, sides: state === "idle" ? unplayed : run.sides };
  const total = plan.days.length;
  const played = Math.min(...year.sides.map(({ samples }) => samples.length)) / SAMPLES_PER_DAY;
  const canPlay = request.sides.some(({ source }) => source !== "reference");
  const [before = "", after = ""] = request.sides.map(sideTitle);
  const labels = { idle: yearText.play, running: yearText.cancel, done: yearText.playAgain, linked: yearText.playOwn };
  const notes = {
    idle: recorded === undefined ? "" : canPlay ? yearText.offer({ before, after }) : yearText.recorded(),
    running: yearText.simulating({ number: Math.min(total, played + 1), total }),
    done: "",
    linked: yearText.fromLink(),
  };
  return (
    <section className="year" data-state={state}>
      <h2 id="year">{yearText.year()}</h2>
      <p className="year-lead">{yearText.explanation({ count: total })}</p>
      <p className="year-actions">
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
      <YearPlayer key={`${run.number} ${state === "idle"}`} year={year} isShareable={state !== "idle"} />
      {state === "idle" && recorded !== undefined ? <RecordedStory {...year} /> : <Story {...year} />}
    </section>
  );
}
