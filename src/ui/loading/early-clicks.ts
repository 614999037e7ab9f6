// A served figure looks ready before its code has loaded. Its clicks are kept, and repeated once its island has replaced it.

/** For each island, selectors for the elements that were clicked. */
const kept = new Map<string, readonly string[]>();
const replaced = new Set<string>();

/** The selector is read when the pointer goes down, because the figure may be replaced before it comes up. */
let pressed: readonly [element: Element, click: Click | undefined] | undefined;

type Click = readonly [place: string, selector: string];

/** Call the result when the island goes, because it starts as served again when the reader returns to its page. */
export function repeatEarlyClicks(place: string): () => void {
  replaced.add(place);
  for (const selector of kept.get(place) ?? [])
    document
      .querySelector(`[data-place="${place}"]${selector}`)
      ?.dispatchEvent(new MouseEvent("click", { bubbles: true }));
  kept.delete(place);
  return () => replaced.delete(place);
}

function clickOn(target: Element): Click | undefined {
  const place = target.closest(".explore, .view-figure .view")?.closest<HTMLElement>("[data-place]")?.dataset["place"];
  // These elements work without code.
  if (place === undefined || replaced.has(place) || target.closest("a, input, label, select, summary"))
    return undefined;
  return [place, selectorOf(target)];
}

function selectorOf(element: Element): string {
  const parent = element.parentElement;
  if (parent === null || element.matches("[data-place]")) return "";
  // The served frames of a figure are replaced by a single one.
  if (element.matches("[data-frame]")) return `${selectorOf(parent)}>*`;
  const siblings = [...parent.children].filter(({ localName }) => localName === element.localName);
  return `${selectorOf(parent)}>${element.localName}:nth-of-type(${siblings.indexOf(element) + 1})`;
}

function keep(click: Click | undefined): void {
  if (click === undefined) return;
  const [place, selector] = click;
  kept.set(place, [...(kept.get(place) ?? []), selector]);
  if (replaced.has(place)) repeatEarlyClicks(place);
}

if (typeof document !== "undefined") {
  document.addEventListener("click", ({ target }) => keep(clickOn(target as Element)));
  document.addEventListener("mousedown", ({ target, button }) => {
    pressed = button === 0 ? [target as Element, clickOn(target as Element)] : undefined;
  });
  document.addEventListener("mouseup", () => keep(pressed?.[0].isConnected === false ? pressed[1] : undefined));
}
