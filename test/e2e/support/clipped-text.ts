/** Runs in the page. The texts of a task that a box cuts off, unless a button on top of that box leads to the rest. */
export function listClippedTexts(guide: Element): readonly string[] {
  const tolerance = 4;
  const leadsOn = (box: Element): boolean => {
    const button = box.nextElementSibling?.querySelector(".lab-more > button");
    if (!button) return false;
    const { x, y, width, height } = button.getBoundingClientRect();
    return y + height > innerHeight || button.contains(document.elementFromPoint(x + width / 2, y + height / 2));
  };
  const isClipped = (text: DOMRect, box: Element | null): boolean => {
    if (box === null || !guide.contains(box)) return text.right > innerWidth + tolerance;
    const { bottom, right, width } = box.getBoundingClientRect();
    const overflows = text.bottom > bottom + tolerance || text.right > right + tolerance;
    if (!overflows || getComputedStyle(box).overflow === "visible") return isClipped(text, box.parentElement);
    // A box of one pixel holds text for screen readers.
    return width > 1 && !leadsOn(box);
  };
  const clipped: string[] = [];
  const range = document.createRange();
  const walker = document.createTreeWalker(guide, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: parent, textContent: text } = walker.currentNode;
    if (!text?.trim() || !parent?.checkVisibility() || parent.closest(".lab-steps")) continue;
    range.selectNodeContents(walker.currentNode);
    if (isClipped(range.getBoundingClientRect(), parent)) clipped.push(text.slice(0, 60));
  }
  return clipped;
}
