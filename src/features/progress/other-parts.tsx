import type { ReactNode } from "react";
import { book } from "../../ui/contents/contents.ts";
import { DoneMark } from "../../ui/done-mark.tsx";
import { useProgress } from "../../ui/use-progress.ts";
import { ChapterList, furtherGroups } from "./chapter-list.tsx";
import { resultsOfPart, sumOf } from "./counts.ts";
import { useCurrentPart } from "./standing.tsx";
import { progressText } from "./text/progress.ts";
import { useAllLabs } from "./use-all-labs.ts";

/** A line for each part that is not on the map, which unfolds into its chapters. The learner's own part is unfolded. */
export function OtherParts(): ReactNode {
  const { progress } = useProgress();
  const labs = useAllLabs();
  const current = useCurrentPart();
  const parts = [...book.parts.filter(({ division }) => division !== "subjects"), ...furtherGroups(labs)];
  return (
    <section className="progress-others" data-pagefind-ignore="">
      <h2>{progressText.otherParts()}</h2>
      <div>
        {parts.map((part) => {
          const results = resultsOfPart(progress, part, labs);
          const count = sumOf(results);
          return (
            <details key={part.title} open={part === current}>
              <summary>
                <b>{part.title}</b>{" "}
                <span>
                  {part.chapters.map(({ id }, index) => (
                    <DoneMark key={id} isDone={results[index]!.isComplete} />
                  ))}
                </span>
                <small>{count.of === 0 ? null : progressText.doneOf(count)}</small>
              </summary>
              <ChapterList pages={part.chapters} labs={labs} hasDetails />
            </details>
          );
        })}
      </div>
    </section>
  );
}
