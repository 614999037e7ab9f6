import Link from "@docusaurus/Link";
import useDocusaurusContext from "@docusaurus/useDocusaurusContext";
import type { ReactNode } from "react";
import { bookText } from "../../../text/book.ts";
import { amountsOf } from "../../../ui/contents/amounts.ts";
import { book } from "../../../ui/contents/contents.ts";
import { Prerequisites } from "../../../ui/contents/prerequisites.tsx";
import { SourceNotesSwitch } from "./source-notes-switch.tsx";
import { useBookPage, useChapter } from "../../../ui/contents/use-chapter.ts";

/** The title of a chapter: where it stands in the book, and how much there is to do in it. */
export function ChapterHead({ children }: { readonly children?: ReactNode }): ReactNode {
  const chapter = useChapter();
  const page = useBookPage();
  const isAppendix = book.appendices.some(({ id }) => id === page?.id);
  if (isAppendix)
    return (
      <div className="chapter-head">
        <p className="chapter-number">{bookText.appendices()}</p>
        <h1>{children}</h1>
        <div className="chapter-facts">
          <SourceNotesSwitch />
        </div>
        <TranslationNotice />
      </div>
    );
  if (book.outages.some(({ id }) => id === page?.id))
    return (
      <div className="chapter-head">
        <p className="chapter-number">
          <Link to="/incidents/">{bookText.outages()}</Link>
        </p>
        <h1>{children}</h1>
        <TranslationNotice />
      </div>
    );
  if (chapter === undefined)
    return (
      <>
        <h1>{children}</h1>
        <TranslationNotice />
      </>
    );
  return (
    <div className="chapter-head">
      <p className="chapter-number">
        {bookText[chapter.part.division === "deep-dives" ? "deepDiveOf" : "chapterOf"]({
          number: chapter.order,
          part: chapter.part.title,
        })}{" "}
        <span className="chapter-amounts" data-pagefind-ignore="">
          {amountsOf(chapter).join(" · ")}
        </span>
      </p>
      <h1>
        {children}{" "}
        <span lang="zh-Hans" data-source-notes="">
          {chapter.chinese}
        </span>
      </h1>
      <div className="chapter-facts">
        <Prerequisites chapter={chapter} /> <SourceNotesSwitch />
      </div>
      <TranslationNotice />
    </div>
  );
}

function TranslationNotice(): ReactNode {
  const notice = useDocusaurusContext().siteConfig.customFields?.["translationNotice"] as string;
  return notice === "" ? null : (
    <p className="translation-notice" data-pagefind-ignore="">
      {notice}
    </p>
  );
}
