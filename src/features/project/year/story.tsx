import type { ReactNode } from "react";
import { Inline } from "../../../ui/prose.tsx";
import { tellDays, tellEnding, type ToldYear, type YearEnding } from "../story/year-story.ts";
import { yearStoryText } from "../text/year-story.ts";

/** The year as a chronicle, which grows while it is simulated. It is also the picture's text equivalent. */
export function Story(year: ToldYear): ReactNode {
  const ending = tellEnding(year);
  return (
    <div className="year-chronicle">
      <Days {...year} />
      {ending === undefined ? null : <Ending {...ending} />}
    </div>
  );
}

/** The recorded year has no ending, because that is the reward for playing one's own. */
export function RecordedStory(year: ToldYear): ReactNode {
  return (
    <details className="year-recorded">
      <summary>{yearStoryText.chronicle()}</summary>
      <div className="year-chronicle">
        <Days {...year} />
      </div>
    </details>
  );
}

function Days(year: ToldYear): ReactNode {
  return tellDays(year).map(({ season, name, text, lesson, tone }) => (
    <div key={name}>
      {season === undefined ? null : <h3>{season}</h3>}
      <p className="year-day" data-outcome={tone}>
        <b>{name}</b>
        <span>
          <Inline text={text} />
          {lesson === undefined ? null : <strong>{lesson}</strong>}
        </span>
      </p>
    </div>
  ));
}

function Ending({ balance, unavoidable, lastWord }: YearEnding): ReactNode {
  return (
    <>
      {unavoidable.length === 0 ? null : (
        <>
          <h3>{yearStoryText.unavoidable()}</h3>
          <p>{yearStoryText.unavoidableLead()}</p>
          <ul>
            {unavoidable.map(({ name, text }) => (
              <li key={name}>
                <b>{name}</b> {text}
              </li>
            ))}
          </ul>
        </>
      )}
      <h3>{yearStoryText.end()}</h3>
      <p>{balance}</p>
      <figure className="year-letter">
        <figcaption>{yearStoryText.letter()}</figcaption>
        <blockquote>{lastWord}</blockquote>
      </figure>
    </>
  );
}
