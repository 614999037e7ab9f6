import { useLocation } from "@docusaurus/router";
import type { ReactNode } from "react";
import { resultOf } from "../../../runtime/storage/lab-versions.ts";
import { bookText } from "../../../text/book.ts";
import { anchorOf } from "../../../runtime/protocol/card.ts";
import { useIsHydrated } from "../../../ui/loading/use-is-hydrated.ts";
import { useProgress } from "../../../ui/use-progress.ts";
import { book } from "../../../ui/contents/contents.ts";
import { useBookPage } from "../../../ui/contents/use-chapter.ts";

/**
 * The part of an outage's page that gives its cause away. It opens on request, once the first lab is solved, or when
 * the reader has begun the second lab or follows a link to it.
 */
export function Reveal({ children }: { readonly children: ReactNode }): ReactNode {
  const page = useBookPage();
  const { progress } = useProgress();
  const { search, hash } = useLocation();
  const isHydrated = useIsHydrated();
  const [repair, prevention] = book.outages.find(({ id }) => id === page?.id)?.labs ?? [];
  const isSolved = repair !== undefined && resultOf(progress, repair)?.passed === true;
  const isWanted =
    prevention !== undefined &&
    (progress.labs[prevention.id] !== undefined ||
      hash === `#${anchorOf(prevention.id)}` ||
      [...new URLSearchParams(search).values()].includes(prevention.id));
  return (
    <details className="reveal" open={isHydrated && (isSolved || isWanted)} data-pagefind-ignore="">
      <summary>{bookText.revealCause()}</summary>
      {children}
    </details>
  );
}
