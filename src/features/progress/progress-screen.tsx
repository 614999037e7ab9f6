import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { book } from "../../ui/contents/contents.ts";
import { lazyComponent } from "../../ui/loading/lazy-component.tsx";
import { useProgress } from "../../ui/use-progress.ts";
import { sumOf } from "./counts.ts";
import { OwnHandIn } from "./hand-in/own-hand-in.tsx";
import { RuleSheets } from "./map/rule-sheets.tsx";
import { countSolved, mapSubject } from "./map/stops.ts";
import { SubjectMap } from "./map/subject-map.tsx";
import { OtherParts } from "./other-parts.tsx";
import { Standing } from "./standing.tsx";
import { Backups, StorageWarning } from "./storage.tsx";
import { progressText } from "./text/progress.ts";
import { useDueCount } from "./use-summary.ts";
import "./progress.css";
import "./progress-screen.lazy.css";

const EarlierWork = lazyComponent(async () => (await import("./earlier/earlier-work.tsx")).EarlierWork);
const MergedClusters = lazyComponent(async () => (await import("./earlier/merged-clusters.tsx")).MergedClusters);

const SUBJECT_CHAPTERS = book.parts.flatMap(({ division, chapters }) => (division === "subjects" ? chapters : []));

/** The map of the nine subjects, the rules that their levels have left, the results in the other parts, and backups. */
export function ProgressScreen(): ReactNode {
  const state = useProgress();
  const due = useDueCount();
  const subjects = SUBJECT_CHAPTERS.map((chapter) => mapSubject(state.progress, chapter));
  const count = countSolved(subjects.flatMap(({ levels }) => levels));
  return (
    <main className="progress-page progress-map-page" data-styles="overview-css" data-has-rules={count.solved > 0}>
      <div className="progress-head">
        <div>
          <h1>{progressText.title()}</h1>
          <p>
            <b>{progressText.doneOf(sumOf(subjects.map(({ result }) => result)))}</b>
            {count.solved === 0 ? ` · ${progressText.invitation()}` : null}
            {due === 0 ? null : (
              <>
                {" · "}
                <Link to="/review/" data-due="">
                  {progressText.reviewDue({ count: due })}
                </Link>
              </>
            )}
          </p>
        </div>
        <Standing />
      </div>
      <StorageWarning state={state} />
      <SubjectMap subjects={subjects} />
      <RuleSheets subjects={subjects} />
      <OtherParts />
      <EarlierWork />
      <MergedClusters />
      <OwnHandIn />
      <Backups />
    </main>
  );
}
