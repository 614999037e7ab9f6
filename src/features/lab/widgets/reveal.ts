/** As a ref, it scrolls a new element into view, which matters where a phone has stacked the panes. */
export function reveal(element: HTMLElement | null): void {
  element?.scrollIntoView({ block: "nearest" });
}
