import Link from "@docusaurus/Link";
import { type ReactNode, useState } from "react";
import { flushSync } from "react-dom";
import { seriesText } from "../../../text/series.ts";
import type { BookPage } from "../../../ui/contents/book.ts";
import { shortTitle } from "../../../ui/contents/short-title.ts";
import { DoneMark } from "../../../ui/done-mark.tsx";
import { Inline } from "../../../ui/prose.tsx";
import { Emblem } from "../../../ui/emblem.tsx";
import { emblemOf } from "../../../ui/emblem-names.ts";
import { progressText } from "../text/progress.ts";
import type { Rule } from "./rule.ts";
import { countSolved, type LevelStop, type MappedSubject } from "./stops.ts";
import "./rule-sheets.lazy.css";

/** A sheet for each subject with a solved level. The browser prints them all, one to a page, and a sheet's button only that one. */
export function RuleSheets({ subjects }: { readonly subjects: readonly MappedSubject[] }): ReactNode {
  const [printed, setPrinted] = useState<string>();
  const begun = subjects.filter(({ levels }) => levels.some(({ isDone }) => isDone));
  if (begun.length === 0) return null;
  const printOnly = (id: string): void => {
    flushSync(() => setPrinted(id));
    addEventListener("afterprint", () => setPrinted(undefined), { once: true });
    print();
  };
  return (
    <section className="rule-sheets">
      <h2>{progressText.rules()}</h2>
      {begun.map(({ chapter, levels }) => (
        <article key={chapter.id} id={anchorOfRules(chapter)} data-printed={(printed ?? chapter.id) === chapter.id}>
          <header>
            <Emblem name={emblemOf(chapter.id)} />
            <h3>{shortTitle(chapter.title)}</h3>
            <p>{progressText.levelsSolved(countSolved(levels))}</p>
            <button type="button" className="button-quiet" onClick={() => printOnly(chapter.id)}>
              {progressText.print()}
              <span className="visually-hidden"> {shortTitle(chapter.title)}</span>
            </button>
          </header>
          <Rules levels={levels} />
        </article>
      ))}
    </section>
  );
}

/** The rules so far, and the place of the next one. */
function Rules({ levels }: { readonly levels: readonly LevelStop[] }): ReactNode {
  const next = levels.find(({ isDone }) => !isDone);
  return (
    <ol>
      {levels
        .filter((level) => level.isDone || level === next)
        .map(({ path, number, title, isDone, rule }) => (
          <li key={path} data-kept={isDone}>
            <DoneMark isDone={isDone}>{number}</DoneMark>
            {rule === undefined ? <strong>{progressText.nextRule()}</strong> : <RuleText {...rule} />}
            <Link to={path}>{seriesText.level({ number, title })}</Link>
          </li>
        ))}
    </ol>
  );
}

export function RuleText({ term, rule }: Rule): ReactNode {
  return (
    <p className="rule-text">
      {term === undefined ? null : (
        <dfn>
          <Inline text={term} />
        </dfn>
      )}{" "}
      <Inline text={rule} />
    </p>
  );
}

export function anchorOfRules({ id }: BookPage): string {
  return `rules-${id}`;
}
