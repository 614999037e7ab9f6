import { useLocation } from "@docusaurus/router";
import { anchorOf } from "../../../runtime/protocol/card.ts";
import { useIsOpenedByButton } from "../../../ui/use-open-lab.ts";

/** Where a chapter goes on after a level's box. */
export interface WayBack {
  readonly path: string;
  /** The heading of the next section. There is none if the level's own section goes on. */
  readonly heading: string | undefined;
}

/** For someone who came from the chapter, which is the page behind the level. */
export function useWayBack(level: string): WayBack | undefined {
  const { pathname } = useLocation();
  if (!useIsOpenedByButton()) return undefined;
  const box = document.querySelector(`.level-box[data-lab="${level}"]`)?.closest(".place");
  if (!box) return undefined;
  let following = box.nextElementSibling;
  while (following?.matches("html:not([data-show-notes]) [data-source-notes]") === true)
    following = following.nextElementSibling;
  if (following?.matches("h2, h3") !== true) return { path: `${pathname}#${anchorOf(level)}-end`, heading: undefined };
  // A heading's link to itself consists of a zero-width space.
  return { path: `${pathname}#${following.id}`, heading: following.textContent.replace("\u200B", "") };
}
