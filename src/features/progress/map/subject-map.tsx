import Link from "@docusaurus/Link";
import type { CSSProperties, ReactNode } from "react";
import { amountsOf } from "../../../ui/contents/amounts.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";
import { subjectOf } from "../../../ui/contents/subjects.ts";
import { Emblem } from "../../../ui/emblem.tsx";
import { emblemOf } from "../../../ui/emblem-names.ts";
import { DetailsButton } from "../chapter-details.tsx";
import { isUnfinished, QuizRemainder } from "../quiz-remainder.tsx";
import { progressText } from "../text/progress.ts";
import { IncidentLink } from "./incident-link.tsx";
import { Road } from "./road.tsx";
import { anchorOfRules } from "./rule-sheets.tsx";
import { countSolved, type MappedSubject } from "./stops.ts";
import "./subject-map.lazy.css";

/** The hues of the subjects. They leave out red, which means failure, and green, which a complete subject gets. */
const HUES = [220, 245, 268, 288, 305, 322, 55, 75, 95];

/** The nine subjects along one road. */
export function SubjectMap({ subjects }: { readonly subjects: readonly MappedSubject[] }): ReactNode {
  return (
    <ol className="subject-map" aria-label={progressText.map()} data-pagefind-ignore="">
      {subjects.map((subject, index) => (
        <Landmark key={subject.chapter.id} subject={subject} hue={HUES[index % HUES.length]!} />
      ))}
    </ol>
  );
}

function Landmark({ subject, hue }: { readonly subject: MappedSubject; readonly hue: number }): ReactNode {
  const { chapter, labs, result, stops, levels } = subject;
  const { solved } = countSolved(levels);
  const id = subjectOf(chapter.id);
  return (
    <li style={{ "--hue": hue } as CSSProperties} data-chapter={chapter.id} data-complete={result.isComplete}>
      <Link to={chapter.path} className="subject-map-picture" tabIndex={-1} aria-hidden="true">
        <Emblem name={emblemOf(chapter.id)} />
      </Link>
      <h2>
        <Link to={chapter.path}>{shortTitle(chapter.title)}</Link>
      </h2>
      <p>{result.isComplete ? null : amountsOf(chapter).map((amount) => <span key={amount}>{amount} </span>)}</p>
      <DetailsButton page={chapter} labs={labs} result={result} />
      <p>
        {solved === 0 ? null : <a href={`#${anchorOfRules(chapter)}`}>{progressText.rulesKept({ count: solved })}</a>}{" "}
        {isUnfinished(result.quiz) ? <QuizRemainder page={chapter} quiz={result.quiz} /> : null}{" "}
        {id === undefined ? null : <IncidentLink subject={id} name={shortTitle(chapter.title)} />}
      </p>
      <Road stops={stops} />
    </li>
  );
}
