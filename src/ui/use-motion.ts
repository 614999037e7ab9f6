import { useEffect, useState, useSyncExternalStore } from "react";

const REDUCED = "(prefers-reduced-motion: reduce)";

function subscribe(onChange: () => void): () => void {
  const query = matchMedia(REDUCED);
  query.addEventListener("change", onChange);
  return () => query.removeEventListener("change", onChange);
}

/** False on the server, and for a reader who prefers reduced motion. */
export function useMayMove(): boolean {
  return useSyncExternalStore(
    subscribe,
    () => !matchMedia(REDUCED).matches,
    () => false,
  );
}

/** Returns `performance.now()`, and renders the component again on every animation frame until the time `until`. */
export function useFrames(until: number): number {
  const [wall, setWall] = useState(0);
  useEffect(() => {
    let frame = requestAnimationFrame(function draw() {
      const now = performance.now();
      setWall(now);
      if (now < until) frame = requestAnimationFrame(draw);
    });
    return () => cancelAnimationFrame(frame);
  }, [until]);
  return wall;
}
