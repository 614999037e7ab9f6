import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { mergeProgress, noProgress } from "../../../runtime/storage/progress.ts";
import { bookText } from "../../../text/book.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { updateProgress, useProgress } from "../../../ui/use-progress.ts";
import { DoneLabel } from "../../../ui/done-mark.tsx";

/** Lets the reader complete a chapter that has nothing to grade. */
export function Finish({ chapter }: { readonly chapter: string }): ReactNode {
  const isDone = useProgress().progress.completed.includes(chapter);
  const isLive = useIsHydrated();
  const finish = (): void =>
    updateProgress((progress) => mergeProgress(progress, { ...noProgress, completed: [chapter] }));
  return (
    <p role="status" data-pagefind-ignore="">
      {isDone ? (
        <>
          <DoneLabel>{bookText.chapterFinished()}</DoneLabel> · <Link to="/map/">{bookText.contents()}</Link>
        </>
      ) : (
        <button type="button" className="button-main" disabled={!isLive} onClick={finish}>
          {bookText.finishChapter()}
        </button>
      )}
    </p>
  );
}
