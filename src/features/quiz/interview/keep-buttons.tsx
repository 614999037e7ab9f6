import type { ReactNode } from "react";
import { download } from "../../../ui/download.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { questionsText } from "../text/questions.ts";
import { type Answered, markdownOf } from "./markdown.ts";

/** Prints the page, or saves its answers as a file. */
export function KeepButtons({ answers }: { readonly answers: readonly Answered[] }): ReactNode {
  const isHydrated = useIsHydrated();
  const save = (): void => download("interview-answers.md", markdownOf(answers), "text/markdown");
  return (
    <>
      <button type="button" className="button-quiet" disabled={!isHydrated} onClick={() => print()}>
        {questionsText.print()}
      </button>
      <button type="button" className="button-quiet" disabled={!isHydrated} onClick={save}>
        {questionsText.save()}
      </button>
    </>
  );
}
