import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import type { ReactNode } from "react";
import { resultOf } from "../../../runtime/storage/lab-versions.ts";
import type { Progress } from "../../../runtime/storage/progress.ts";
import { labIndexText } from "../text/lab-index.ts";
import type { BookPage, ListedLab } from "../../../ui/contents/book.ts";
import { pathOfLab } from "../../../ui/contents/course.ts";
import { anchorOf } from "../../../runtime/protocol/card.ts";
import { Lab } from "../../lab/lab.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { LinkTarget } from "./link-target.tsx";

export const LAB_STATES = ["untouched", "started", "solved"] as const;

export function stateOf(progress: Progress, lab: ListedLab): (typeof LAB_STATES)[number] {
  const result = resultOf(progress, lab);
  if (result === undefined) return "untouched";
  return result.passed ? "solved" : "started";
}

export function isNamedBy({ search, hash }: Pick<Location, "search" | "hash">, { id }: ListedLab): boolean {
  return hash === `#${anchorOf(id)}` || [...new URLSearchParams(search).values()].includes(id);
}

/** A link to a lab. If the address names the lab, it opens below the link. */
export function LabRow({ lab, page }: { readonly lab: ListedLab; readonly page: BookPage }): ReactNode {
  const location = useLocation();
  useBrokenLinks().collectAnchor(anchorOf(lab.id));
  const isOpen = useIsHydrated() && isNamedBy(location, lab);
  const state = stateOf(useProgress().progress, lab);
  const facts = [labIndexText[lab.difficulty](), labIndexText.minutes({ count: lab.minutes })];
  return (
    <li>
      <p>
        <Link to={pathOfLab(lab, page)}>{lab.title}</Link>
        {state === "untouched" ? null : <span className={`lab-${state}`}>{labIndexText[state]()}</span>}
        <small>{facts.join(" · ")}</small>
      </p>
      {isOpen ? (
        <LinkTarget>
          <Lab id={lab.id} />
        </LinkTarget>
      ) : null}
    </li>
  );
}
