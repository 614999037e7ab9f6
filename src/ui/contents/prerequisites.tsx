import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { gap } from "../../text/join.ts";
import { bookText } from "../../text/book.ts";
import type { BookChapter } from "./book.ts";
import { chapters } from "./contents.ts";
import { shortTitle } from "./short-title.ts";

/** Links to the chapters that this one builds on. */
export function Prerequisites({ chapter: { needs } }: { readonly chapter: BookChapter }): ReactNode {
  if (needs.length === 0) return null;
  const needed = chapters.filter(({ id }) => needs.includes(id));
  return (
    <p className="chapter-needs">
      {bookText.needs() + gap()}
      {needed.map(({ id, path, title }, index) => (
        <span key={id}>
          {index === 0 ? "" : " · "}
          <Link to={path}>{shortTitle(title)}</Link>
        </span>
      ))}
    </p>
  );
}
