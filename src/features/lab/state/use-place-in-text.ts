// Where the learner is in the page after closing a lab.
import { useHistory } from "@docusaurus/router";
import { type MouseEvent, type RefObject, useEffect, useRef } from "react";
import { useOpenLab } from "../../../ui/use-open-lab.ts";

/** A series can be entered at several places, and left at another level. */
let opener: HTMLElement | undefined;

/** The handler of a button that opens a level, and gets the focus back when the series is closed. */
export function useStartLevel(id: string): (event: MouseEvent<HTMLElement>) => void {
  const { show } = useOpenLab(id);
  return ({ currentTarget }) => {
    opener = currentTarget;
    show();
  };
}

/** Closing a lab returns to that button, or else to its box, also if a link opened it. A link that names another place wins. */
export function usePlaceInText(frame: RefObject<HTMLElement | null>, isShown: boolean): void {
  const history = useHistory();
  const wasShown = useRef(false);
  useEffect(() => {
    const box = frame.current;
    const isClosed = wasShown.current && !isShown && !new URLSearchParams(location.search).has("lab");
    wasShown.current = isShown;
    if (box === null || !isClosed) return;
    const named = history.action === "PUSH" ? document.getElementById(location.hash.slice(1)) : null;
    const start = box.querySelector<HTMLElement>(".lab-open");
    if (named !== null) moveTo(named, named.querySelector("a") ?? start);
    else if (opener?.isConnected === true) moveTo(opener, opener);
    else moveTo(box, start);
    opener = undefined;
  }, [frame, history, isShown]);
}

function moveTo(place: HTMLElement, focused: HTMLElement | null): void {
  const focus = (): void => focused?.focus({ preventScroll: true });
  focus();
  // After going back to an address with an anchor, the browser clears the focus.
  setTimeout(() => (document.activeElement === document.body ? focus() : undefined));
  const { top, bottom } = place.getBoundingClientRect();
  // A button has no margin that would keep it below the top bar.
  const block = place === focused ? "center" : "start";
  if (bottom < 0 || top > innerHeight) place.scrollIntoView({ behavior: "instant", block });
}
