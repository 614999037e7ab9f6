import "./year.lazy.css";
import { useLocation } from "@docusaurus/router";
import { BOOK_PROJECT, yearOf } from "@workbook/labs";
import { type ReactNode, useState } from "react";
import { course } from "../../../ui/contents/course.ts";
import { exportProgress } from "../../../ui/export-progress.ts";
import { useStored } from "../../../workbench/practice/use-attempts.ts";
import { SITE_ROOT } from "../../../ui/site-root.ts";
import { useBenchCard, useCustomLabs } from "../../../ui/loading/use-card.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { CUSTOM_LABS_FILE } from "../../../runtime/protocol/custom-labs.ts";
import { isEdited } from "../../../kinds/project/project-history.ts";
import { projectStore } from "../../../kinds/project/project-store.ts";
import { RECORDED_YEAR } from "../story/recorded-year.ts";
import { COMPLETE_STAGE } from "../../../kinds/project/year-protocol.ts";
import { projectText } from "../text/project.ts";
import { yearText } from "../text/year.ts";
import { isStageBench } from "../../../workbench/files/lab-files.ts";
import { readProject } from "../../../workbench/files/stage-files.ts";
import { useIsEvictable } from "../stage/use-is-evictable.ts";
import { Overview } from "./overview.tsx";
import { yearRequestOf } from "./request.ts";
import { Year } from "./year.tsx";

export function Project(): ReactNode {
  const named = new URLSearchParams(useLocation().search).get("stage");
  if (named !== null) return <CustomProject id={named} />;
  const stage = course.labs.find(({ id }) => id.startsWith("project/"));
  return stage === undefined ? <Unknown /> : <ProjectOf id={stage.id} />;
}

function CustomProject({ id }: { readonly id: string }): ReactNode {
  return useCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE).some((lab) => lab.id === id) ? <ProjectOf id={id} /> : <Unknown />;
}

function Unknown(): ReactNode {
  return (
    <p className="warning" role="alert">
      {yearText.unknown()}
    </p>
  );
}

function ExportReminder(): ReactNode {
  const isEvictable = useIsEvictable(true);
  return (
    <p className="year-reminder">
      {isEvictable ? projectText.evictable() : projectText.onlyHere()}{" "}
      <button type="button" className="button-quiet" onClick={exportProgress}>
        {projectText.export()}
      </button>
    </p>
  );
}

/** `id` is any of its stages. */
function ProjectOf({ id }: { readonly id: string }): ReactNode {
  const { scorecard = [], project: projectId = "" } = useBenchCard(id).stage ?? {};
  const idAt = (index: number): string => scorecard.at(index)?.id ?? id;
  const first = useBenchCard(idAt(0));
  const last = useBenchCard(idAt(-1));
  const complete = useBenchCard(idAt(COMPLETE_STAGE - 1));
  const { progress } = useProgress();
  useStored(projectStore, projectId);
  // The page loads too late for the router to scroll to an anchor, so a link to the year puts that first.
  const [isYearFirst] = useState(useLocation().hash.startsWith("#year"));
  if (!isStageBench(first) || !isStageBench(last) || !isStageBench(complete)) return <Unknown />;
  const project = readProject(first);
  const plan = yearOf(last.stage);
  const isShop = projectId === BOOK_PROJECT;
  const request = yearRequestOf(project, first, last, isShop ? complete : undefined);
  const year = plan && (
    <Year
      plan={plan}
      words={last.words}
      request={request}
      stages={scorecard}
      recorded={isShop ? RECORDED_YEAR : undefined}
    />
  );
  const overview = (
    <div>
      <Overview scorecard={scorecard} progress={progress} isShop={isShop} />
      {isEdited(project) ? <ExportReminder /> : null}
    </div>
  );
  return (
    <div className="year-page">
      {isYearFirst ? null : overview}
      {year}
      {isYearFirst ? overview : null}
    </div>
  );
}
