import useDocusaurusContext from "@docusaurus/useDocusaurusContext";
import glossary from "@generated/workbook/default/glossary.json";
import Layout from "@theme/Layout";
import { type ReactNode, useEffect } from "react";
import type { Term } from "../ui/contents/glossary.ts";
import { Inline } from "../ui/prose.tsx";
import { useFilter } from "../ui/use-filter.ts";
import { bookText } from "../text/book.ts";
import { ChapterLink } from "../features/book/claims/chapter-link.tsx";
import { useIsHydrated } from "../ui/loading/use-is-hydrated.ts";

/** The terms of the field, English and Chinese, each with its meaning and its chapter. */
export default function GlossaryPage(): ReactNode {
  const isLive = useIsHydrated();
  const [text, setText] = useFilter("text");
  const isEnglish = useDocusaurusContext().i18n.currentLocale === "en";
  const terms = glossary as readonly Term[];
  const matches = terms.filter((term) => matchesFilter(term, text.trim().toLowerCase()));
  useEffect(scrollToEntry, []);
  return (
    <Layout title={bookText.glossaryTitle()} description={bookText.glossaryDescription()}>
      <main className="plain-page">
        <h1>{bookText.glossaryTitle()}</h1>
        <form className="claim-filter" role="search" onSubmit={(event) => event.preventDefault()}>
          <label>
            {bookText.glossaryFilter()}{" "}
            <input
              type="search"
              value={text}
              onChange={(event) => setText(event.target.value)}
              autoComplete="off"
              disabled={!isLive}
            />
          </label>
          <output>{bookText.terms({ count: matches.length })}</output>
        </form>
        <dl className="glossary">
          {matches.map(({ term, name, chinese, meaning, place }) => (
            <div key={term}>
              {isEnglish ? (
                <dt id={anchorOf(term)}>
                  {term}
                  <span className="visually-hidden"> · </span>
                  <span lang="zh-Hans">{chinese}</span>
                </dt>
              ) : (
                <dt id={anchorOf(term)}>
                  {name ?? term}
                  {name === undefined ? null : (
                    <>
                      <span className="visually-hidden"> · </span>
                      <span lang="en">{term}</span>
                    </>
                  )}
                </dt>
              )}
              <dd>
                <Inline text={meaning} />{" "}
                {place === undefined ? null : (
                  <small>
                    <ChapterLink place={place} />
                  </small>
                )}
              </dd>
            </div>
          ))}
        </dl>
      </main>
    </Layout>
  );
}

/** After a chapter, the router scrolls while the dock still narrows the page. */
function scrollToEntry(): void {
  requestAnimationFrame(() =>
    requestAnimationFrame(() => document.getElementById(location.hash.slice(1))?.scrollIntoView()),
  );
}

/** Search results link to it. */
function anchorOf(term: string): string {
  return term.replace(/\W+/g, "-").replace(/^-|-$/g, "");
}

function matchesFilter({ term, name = "", chinese, meaning }: Term, text: string): boolean {
  return `${term} ${name} ${chinese} ${meaning}`.toLowerCase().includes(text);
}
