// Preserves open `<details>` and the focus when an island (`data-place`) replaces its server-rendered HTML.
/** The keys of the `<details>` elements that the reader has opened. */
const opened = new Set<string>();

/** The island that has the focus, and the index of the focused element among its controls. */
let focused: readonly [place: string | undefined, index: number] | undefined;

export function restoreIslandState(island: HTMLElement | null): void {
  for (const details of island?.querySelectorAll("details") ?? []) if (opened.has(keyOf(details))) details.open = true;
  if (island !== null && focused !== undefined && focused[0] === island.dataset["place"]) {
    const control = controlsIn(island)[focused[1]];
    if (document.activeElement === document.body) control?.focus({ preventScroll: true });
  }
}

function controlsIn(island: HTMLElement): readonly HTMLElement[] {
  return [...island.querySelectorAll<HTMLElement>("a, button, input, select, summary, [tabindex]")];
}

function recordFocus(): void {
  const control = document.activeElement as HTMLElement | null;
  const island = control?.closest<HTMLElement>("[data-place]");
  focused = island
    ? [island.dataset["place"], controlsIn(island).findIndex((candidate) => candidate === control)]
    : undefined;
}

function keyOf(details: HTMLDetailsElement): string {
  const island = details.closest<HTMLElement>("[data-place]")?.dataset["place"] ?? "";
  return `${island} ${details.querySelector("summary")?.textContent ?? ""}`;
}

function recordToggle(details: HTMLDetailsElement): void {
  if (details.open) opened.add(keyOf(details));
  else opened.delete(keyOf(details));
}

if (typeof document !== "undefined") {
  for (const details of document.querySelectorAll("details")) recordToggle(details);
  const onToggle = ({ target }: Event): void =>
    target instanceof HTMLDetailsElement ? recordToggle(target) : undefined;
  document.addEventListener("toggle", onToggle, true);
  recordFocus();
  document.addEventListener("focusin", recordFocus);
}
