import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { chapterName } from "../../ui/contents/book.ts";
import { currentPageOf } from "../../ui/contents/contents.ts";
import { practiceText } from "../text/practice.ts";

export function ReadChapter({ id }: { readonly id: string }): ReactNode {
  const chapter = currentPageOf(id);
  return chapter === undefined ? null : (
    <Link to={chapter.path}>{practiceText.read({ chapter: chapterName(chapter) })}</Link>
  );
}
