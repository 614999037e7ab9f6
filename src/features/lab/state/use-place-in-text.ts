// Returns the learner to their place in the chapter when they close a lab, by restoring the focus and the scroll
// position.
import { useHistory } from "@docusaurus/router";
import { type MouseEvent, type RefObject, useEffect, useRef } from "react";
import { useOpenLab } from "../../../ui/use-open-lab.ts";

/**
 * The button that opened a level. This variable is shared by all labs, because the learner may go on to another level
 * of the series, and close that one.
 */
let opener: HTMLElement | undefined;

/** Returns the click handler of a button that opens a level. The button gets the focus back when the series closes. */
export function useStartLevel(id: string): (event: MouseEvent<HTMLElement>) => void {
  const { show } = useOpenLab(id);
  return ({ currentTarget }) => {
    opener = currentTarget;
    show();
  };
}

/**
 * When the lab closes, moves to the first of these that exists: the anchor of the link that closed it, the button that
 * opened it, or the lab's own box in the text (`boxRef`).
 */
export function usePlaceInText(boxRef: RefObject<HTMLElement | null>, isShown: boolean): void {
  const history = useHistory();
  const wasShown = useRef(false);
  useEffect(() => {
    const box = boxRef.current;
    // The address names the open lab, so it still has one if the learner only went on to another level.
    const isAnotherLabOpen = new URLSearchParams(location.search).has("lab");
    const hasClosed = wasShown.current && !isShown && !isAnotherLabOpen;
    wasShown.current = isShown;
    if (box === null || !hasClosed) return;
    // A link adds an entry to the browser's history.
    const wasClosedByLink = history.action === "PUSH";
    const anchor = wasClosedByLink ? document.getElementById(location.hash.slice(1)) : null;
    const startButton = box.querySelector<HTMLElement>(".lab-open");
    // The router does not scroll if the address had this anchor already.
    anchor?.scrollIntoView({ behavior: "instant" });
    if (anchor !== null) returnTo({ place: anchor, focused: anchor.querySelector("a") ?? startButton });
    else if (opener?.isConnected === true) returnTo({ place: opener, focused: opener });
    else returnTo({ place: box, focused: startButton });
    opener = undefined;
  }, [boxRef, history, isShown]);
}

interface Destination {
  readonly place: HTMLElement;
  readonly focused: HTMLElement | null;
}

function returnTo(destination: Destination): void {
  moveTo(destination);
  // After going back to an address with an anchor, the browser clears the focus and scrolls to that anchor.
  setTimeout(() => (document.activeElement === document.body ? moveTo(destination) : undefined));
}

/** Gives `focused` the focus, and scrolls to `place` if it is out of view. */
function moveTo({ place, focused }: Destination): void {
  focused?.focus({ preventScroll: true });
  const { top, bottom } = place.getBoundingClientRect();
  // A button is centered, because it has no margin that would keep it below the site's top bar.
  const isButton = place === focused;
  const block = isButton ? "center" : "start";
  if (bottom < 0 || top > innerHeight) place.scrollIntoView({ behavior: "instant", block });
}
