import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { labIndexText } from "../text/lab-index.ts";
import { book, currentPageOf } from "../../../ui/contents/contents.ts";
import { coreLabs, pathOfLab, solvedLessons } from "../../../ui/contents/course.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { stateOf } from "./lab-row.tsx";

/** How far the reader is along the core path, and its first lab that is not solved, or else its last chapter. */
export function CoreProgress(): ReactNode {
  const { progress } = useProgress();
  const counts = solvedLessons(progress, coreLabs);
  const next = coreLabs.find((lab) => stateOf(progress, lab) !== "solved");
  const page = next === undefined ? undefined : currentPageOf(next.page);
  const ending = book.parts.findLast(({ isCore }) => isCore)?.chapters.at(-1);
  return (
    <div className="lab-progress">
      <label>
        {labIndexText.solvedOnPath(counts)}
        <progress value={counts.solved} max={counts.of} />
      </label>
      {next === undefined || page === undefined ? null : (
        <Link className="button-main" to={pathOfLab(next, page)}>
          {labIndexText.next({ title: next.title })}
        </Link>
      )}
      {next !== undefined || ending === undefined ? null : (
        <Link className="button-main" to={ending.path}>
          {ending.title}
        </Link>
      )}
      <Link to="/project/">{labIndexText.project()}</Link>
    </div>
  );
}
