import "./year.css";
import { useLocation } from "@docusaurus/router";
import type { ReactNode } from "react";
import { course } from "../../components/book/course.ts";
import { SITE_ROOT } from "../../components/site-root.ts";
import { useBenchCard, useCustomLabs } from "../../components/use-card.ts";
import { useProgress } from "../../components/use-progress.ts";
import { CUSTOM_LABS_FILE } from "../../session/custom-labs.ts";
import { yearText } from "../../text/year.ts";
import { isStageBench } from "../project/stage-work.ts";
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
  return useCustomLabs(SITE_ROOT + CUSTOM_LABS_FILE).includes(id) ? <ProjectOf id={id} /> : <Unknown />;
}

function Unknown(): ReactNode {
  return (
    <p className="warning" role="alert">
      {yearText.unknown()}
    </p>
  );
}

/** `id` is any of its stages. */
function ProjectOf({ id }: { readonly id: string }): ReactNode {
  const { scorecard = [] } = useBenchCard(id).stage ?? {};
  const first = useBenchCard(scorecard[0]?.id ?? id);
  const last = useBenchCard(scorecard.at(-1)?.id ?? id);
  const { progress } = useProgress();
  const { hash } = useLocation();
  if (!isStageBench(first) || !isStageBench(last)) return <Unknown />;
  const { year: plan } = last.stage;
  const year = plan && <Year plan={plan} words={last.words} request={yearRequestOf(progress, first, last)} />;
  // Unlike the last stage's scorecard, the first one's has the checks that are retired on the way.
  const overview = <Overview scorecard={first.stage.scorecard} guards={first.guards ?? []} progress={progress} />;
  // The page loads too late for the router to scroll to an anchor, so a link to the year puts that first.
  const isYearFirst = hash.startsWith("#year");
  return (
    <div className="year-page">
      {isYearFirst ? null : overview}
      {year}
      {isYearFirst ? overview : null}
    </div>
  );
}
