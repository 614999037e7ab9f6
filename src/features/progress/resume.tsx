import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { loadPlace } from "../../runtime/storage/place.ts";
import { homeText } from "../../text/home.ts";
import { chapters } from "../../ui/contents/contents.ts";
import { shortTitle } from "../../ui/contents/short-title.ts";
import { useIsHydrated } from "../../ui/loading/use-is-hydrated.ts";
import { useProgress } from "../../ui/use-progress.ts";
import { findResumePoint, type ResumePoint } from "./resume-point.ts";

/** A link to the section or level where the learner stopped, or to the first chapter unless `hidesStart` is set. */
export function Resume({ hidesStart = false }: { readonly hidesStart?: boolean }): ReactNode {
  const point = useResumePoint();
  if (hidesStart && point === undefined) return null;
  return (
    <Link className="button-main" to={(point ?? chapters[0])?.path ?? "/map/"}>
      {point === undefined ? homeText.start() : labelOf(point)}
    </Link>
  );
}

export function useResumePoint(): ResumePoint | undefined {
  const { progress } = useProgress();
  return useIsHydrated() ? findResumePoint(progress, loadPlace()) : undefined;
}

function labelOf({ page, level }: ResumePoint): string {
  const chapter = shortTitle(page.title);
  return level === undefined ? homeText.resume({ chapter }) : homeText.resumeLevel({ chapter, level });
}
