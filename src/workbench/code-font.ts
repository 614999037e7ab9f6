const FONT = '1em "JetBrains Mono"';

/** Calls `remeasure` when the code font arrives, unless it is already there. Returns a function that cancels this. */
export function onLateCodeFont(remeasure: () => void): () => void {
  let isWaiting = !document.fonts.check(FONT);
  // If the font fails to load, the measurements of its fallback remain correct.
  document.fonts.load(FONT).then(
    () => (isWaiting ? remeasure() : undefined),
    () => undefined,
  );
  return () => {
    isWaiting = false;
  };
}
