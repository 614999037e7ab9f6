import { useLocation } from "@docusaurus/router";
import useBaseUrl from "@docusaurus/useBaseUrl";
import type { ReactNode } from "react";
import { anchorOf, type StageCard } from "../../../runtime/protocol/card.ts";

interface Props {
  readonly stage: StageCard["scorecard"][number];
  readonly className?: string;
  readonly children: ReactNode;
}

/** Opens another stage: in its chapter, or on the page of the teacher's labs. An embedded one stays in its frame. */
export function StageLink({ stage: { id, page }, className, children }: Props): ReactNode {
  const { pathname } = useLocation();
  const home = useBaseUrl(page?.path ?? (id.startsWith("custom/") ? "/custom-labs/" : "/labs/"));
  return (
    <a className={className} href={`${pathname.endsWith("/embed/") ? pathname : home}?lab=${id}#${anchorOf(id)}`}>
      {children}
    </a>
  );
}

/** The address of the page with the scorecard and the year of this stage's project. */
export function useProjectPage(stage: string): string {
  return useBaseUrl("/project/") + (stage.startsWith("custom/") ? `?stage=${stage}` : "");
}

/** With this anchor, that page starts the year of the learner's files. */
export const OWN_YEAR = "#year-own";
