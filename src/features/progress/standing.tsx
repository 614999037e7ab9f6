import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import type { BookPart } from "../../ui/contents/book.ts";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { countPart, partAt } from "./counts.ts";
import { Resume, useResumePoint } from "./resume.tsx";
import { findLevelLeftBehind } from "./resume-point.ts";
import { progressText } from "./text/progress.ts";
import "./standing.css";

/** The button that continues. A learner outside the nine subjects also sees how far they are in their part. */
export function Standing(): ReactNode {
  const part = useCurrentPart();
  const count = countPart(useProgress().progress, part);
  const isShown = part.division !== "subjects" && count.done > 0;
  return (
    <div className="standing" data-pagefind-ignore="">
      <Resume />
      {isShown ? <span>{progressText.partCount({ part: part.title, ...count })}</span> : null}
      <LevelLeftBehind />
    </div>
  );
}

/** A look at another chapter moves the button there, so this link leads back to the unfinished levels. */
function LevelLeftBehind(): ReactNode {
  const resumed = useResumePoint();
  const { progress } = useProgress();
  const point = resumed && findLevelLeftBehind(progress, resumed);
  if (point?.level === undefined) return null;
  const label = progressText.backToLevel({ chapter: shortTitle(point.page.title), level: point.level });
  return <Link to={point.path}>{label}</Link>;
}

export function useCurrentPart(): BookPart {
  return partAt(useProgress().progress, useResumePoint()?.page.id);
}
