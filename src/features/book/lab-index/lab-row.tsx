import Link from "@docusaurus/Link";
import { useLocation } from "@docusaurus/router";
import useBrokenLinks from "@docusaurus/useBrokenLinks";
import { type ReactNode, useState } from "react";
import type { Progress } from "../../../runtime/storage/progress.ts";
import { labIndexText } from "../text/lab-index.ts";
import type { BookPage } from "../../../ui/contents/book.ts";
import { pathOfLab } from "../../../ui/contents/course.ts";
import { isItemSolved, type LabItem, offerLevels } from "../../../ui/contents/series.ts";
import { anchorOf } from "../../../runtime/protocol/card.ts";
import { Lab } from "../../lab/lab.tsx";
import { Series } from "../../lab/series.tsx";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { LinkTarget } from "./link-target.tsx";

export const LAB_STATES = ["untouched", "started", "solved"] as const;

export function stateOf(progress: Progress, lab: LabItem): (typeof LAB_STATES)[number] {
  if (isItemSolved(progress, lab)) return "solved";
  return idsOf(lab).some((id) => progress.labs[id] !== undefined) ? "started" : "untouched";
}

export function isNamedBy({ search, hash }: Pick<Location, "search" | "hash">, lab: LabItem): boolean {
  return idsOf(lab).some((id) => hash === `#${anchorOf(id)}` || [...new URLSearchParams(search).values()].includes(id));
}

/** Whether the lab's id or title has each word of the query. */
export function isFoundBy(query: string, { id, title }: LabItem): boolean {
  const text = `${id} ${title}`.toLowerCase();
  return query
    .toLowerCase()
    .split(/\s+/)
    .every((word) => text.includes(word));
}

function idsOf(lab: LabItem): readonly string[] {
  return (lab.levels ?? [lab]).map(({ id }) => id);
}

/** A link to a lab or a series. If the address names it, it opens below the link. */
export function LabRow({ lab, page }: { readonly lab: LabItem; readonly page: BookPage }): ReactNode {
  const location = useLocation();
  const links = useBrokenLinks();
  for (const id of idsOf(lab)) links.collectAnchor(anchorOf(id));
  const isNamed = useIsHydrated() && isNamedBy(location, lab);
  // A series stays open when the learner closes one of its levels.
  const [staysOpen, setStaysOpen] = useState(false);
  if (isNamed && lab.levels !== undefined && !staysOpen) setStaysOpen(true);
  const state = stateOf(useProgress().progress, lab);
  const facts = [labIndexText[lab.difficulty](), labIndexText.minutes({ count: lab.minutes })];
  return (
    <li>
      <p>
        <Link to={pathOfLab(lab, page)}>{lab.title}</Link>
        {state === "untouched" ? null : <span className={`lab-${state}`}>{labIndexText[state]()}</span>}
        <small>{facts.join(" · ")}</small>
      </p>
      {isNamed || staysOpen ? (
        <LinkTarget>
          {lab.levels === undefined ? <Lab id={lab.id} /> : <Series levels={offerLevels(lab.levels)} />}
        </LinkTarget>
      ) : null}
    </li>
  );
}
