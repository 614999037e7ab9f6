import { useHistory, useLocation } from "@docusaurus/router";
import { useState } from "react";
import { isPlayground } from "../runtime/protocol/playground.ts";
import { useIsHydrated } from "./loading/use-is-hydrated.ts";

/**
 * Whether a lab fills the window. The URL holds this state, so that Back, reload and links work: `?lab=ID` opens the
 * lab, and so does `?dock=ID`, which shared links may have.
 */
export interface OpenLab {
  readonly isShown: boolean;
  /** A started lab keeps running while hidden, until another one is started. */
  readonly isStarted: boolean;
  /** A moment that came with the link. */
  readonly link: string | undefined;
  readonly show: () => void;
  readonly hide: () => void;
  /** Set while a chapter's own cluster is beside its text. `show` then makes it fill the window. */
  readonly isDocked?: boolean;
}

const MOMENT_PREFIX = "#at=";

export function useOpenLab(id: string): OpenLab {
  const history = useHistory<{ readonly isFromChapter?: boolean } | undefined>();
  const { pathname, search, hash } = useLocation();
  const isOpenedByButton = useIsOpenedByButton();
  const query = new URLSearchParams(useIsHydrated() ? search : "");
  // A chapter's own cluster is in the dock without being named.
  const shownId = query.get("lab") ?? (isPlayground(id) ? null : query.get("dock"));
  const [isStarted, setStarted] = useState(false);
  const isShown = shownId === id;
  if (shownId !== null && isStarted !== isShown) setStarted(isShown);
  const hasMoment = hash.startsWith(MOMENT_PREFIX);
  const chapterLocation = { pathname, hash: withoutMoment(hash) };
  return {
    isShown,
    isStarted,
    link: isShown && hasMoment ? hash.slice(MOMENT_PREFIX.length) : undefined,
    show: () =>
      isShown ? undefined : history.push({ ...chapterLocation, search: `?lab=${id}`, state: { isFromChapter: true } }),
    hide: () => (isOpenedByButton ? history.goBack() : history.replace(chapterLocation)),
  };
}

/** Whether a button of this page opened the lab, and not a link. The history keeps this across a reload. */
export function useIsOpenedByButton(): boolean {
  return useLocation<{ readonly isFromChapter?: boolean } | undefined>().state?.isFromChapter === true;
}

/** Whether a lab hides the page. */
export function useIsCovered(): boolean {
  return new URLSearchParams(useLocation().search).has("lab");
}

/** A lab keeps the page's anchor, because a change of it would scroll the page and drop the focus. */
export function withoutMoment(hash: string): string {
  return hash.startsWith(MOMENT_PREFIX) ? "" : hash;
}

/** The address of a lab at a moment, with the view that is selected. */
export function linkTo(lab: string, moment: string, view: string): string {
  const { origin, pathname } = window.location;
  return `${origin}${pathname}?lab=${lab}&view=${view}${MOMENT_PREFIX}${moment}`;
}
