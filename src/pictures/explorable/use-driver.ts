import { type RefObject, useEffect, useLayoutEffect, useRef, useState } from "react";
import { Driver, type DriverState } from "./explorable-driver.ts";
import { connectEngine } from "./explorable-engine.ts";
import type { ExplorableCard } from "../../runtime/protocol/explorable.ts";
import { recordedEngine } from "./recorded-engine.ts";
import { useMayMove } from "../../ui/use-motion.ts";
import { useIsCovered } from "../../ui/use-open-lab.ts";

/** A tab that was hidden does not make up for the time. */
const TICK_MILLIS_MAX = 250;
/** A run plays only once, so it waits until the reader has scrolled it past the lowest part of the window. */
const WELL_IN_VIEW = "0px 0px -40%";

export interface DriverProps {
  readonly driver: Driver;
  readonly state: DriverState;
  readonly isInView: boolean;
}

/** Drives an explorable. Its clock runs while the returned element is in view, unless the reader prefers reduced motion. */
export function useDriver(card: ExplorableCard): readonly [RefObject<HTMLDivElement | null>, DriverProps] {
  const [driver] = useState(
    () => new Driver(card, () => (card.spec.inline === true ? recordedEngine(card) : connectEngine(card.spec))),
  );
  // With `useSyncExternalStore`, every frame would restart the transitions that hydrate the page's labs and quizzes.
  const [state, setState] = useState(driver.current);
  useLayoutEffect(() => driver.subscribe(() => setState(driver.current())), [driver]);
  const element = useRef<HTMLDivElement>(null);
  const [isInWindow, setInWindow] = useState(false);
  const isInView = !useIsCovered() && isInWindow;
  const mayMove = useMayMove();
  // This rewinds the run before its ending is painted.
  useLayoutEffect(() => driver.allowMotion(mayMove), [driver, mayMove]);
  useEffect(() => {
    const rootMargin = card.spec.seconds === undefined ? "0px" : WELL_IN_VIEW;
    const observer = new IntersectionObserver((entries) => setInWindow(entries.at(-1)?.isIntersecting === true), {
      rootMargin,
    });
    if (element.current !== null) observer.observe(element.current);
    return () => {
      observer.disconnect();
      driver.close();
    };
  }, [driver, card]);
  useEffect(() => {
    const showEnd = (): void => driver.seek(1);
    addEventListener("beforeprint", showEnd);
    return () => removeEventListener("beforeprint", showEnd);
  }, [driver]);
  const isRunning = isInView && state.isPlaying;
  useEffect(() => {
    if (!isRunning) return undefined;
    let last = performance.now();
    let frame = requestAnimationFrame(function tick() {
      const now = performance.now();
      driver.tick(Math.min(now - last, TICK_MILLIS_MAX));
      last = now;
      frame = requestAnimationFrame(tick);
    });
    return () => cancelAnimationFrame(frame);
  }, [driver, isRunning]);
  return [element, { driver, state, isInView }];
}
