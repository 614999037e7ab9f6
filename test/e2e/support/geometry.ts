import type { Locator } from "@playwright/test";

/** Finds text in these figures or views that is too small, overflows or overlaps as the browser draws it. */
export function geometryProblems(figures: Locator): Promise<readonly string[]> {
  return figures.evaluateAll(problemsIn);
}

/** It runs in the page, so it can use nothing outside itself. */
export function problemsIn(figures: readonly Element[]): readonly string[] {
  const overlapOf = (one: DOMRect, other: DOMRect) => [
    Math.min(one.right, other.right) - Math.max(one.left, other.left),
    Math.min(one.bottom, other.bottom) - Math.max(one.top, other.top),
  ];
  const overflowsHorizontally = (rect: DOMRect, box: DOMRect) => overlapOf(rect, box)[0] < rect.width - 1.5;
  const overflowsVertically = (rect: DOMRect, box: DOMRect) => overlapOf(rect, box)[1] < rect.height * 0.75;
  const isScrolledAway = (element: Element | null, rect: DOMRect): boolean => {
    if (element === null || element.matches("figure, .view")) return false;
    const scrolls = /auto|scroll/.test(getComputedStyle(element).overflowY);
    const box = scrolls ? element.getBoundingClientRect() : rect;
    const isOutside =
      overlapOf(rect, box)[1] < rect.height - 1.5 || (element.matches(".wb-tabs") && overflowsHorizontally(rect, box));
    return isOutside || isScrolledAway(element.parentElement, rect);
  };
  /** The rectangles around slanted headings overlap even though their letters do not. */
  const isSlanted = (element: Element) => getComputedStyle(element).rotate !== "none";
  /** A style sheet can hide a text from the eye as the class `visually-hidden` does. */
  const isClipped = (element: Element | null): boolean =>
    element !== null && (getComputedStyle(element).clipPath === "inset(50%)" || isClipped(element.parentElement));
  /** The range of a text that is condensed or ends in an ellipsis is wider than what is drawn. */
  const drawnPartOf = (element: Element, rect: DOMRect): DOMRect => {
    if (getComputedStyle(element).textOverflow !== "ellipsis" && !element.hasAttribute("textLength")) return rect;
    const right = Math.min(rect.right, element.getBoundingClientRect().right);
    return new DOMRect(rect.x, rect.y, right - rect.x, rect.height);
  };
  const textsOf = (figure: Element) =>
    [figure, ...figure.querySelectorAll("*")].flatMap((element) => {
      if (
        !element.checkVisibility({ opacityProperty: true }) ||
        element.closest(".visually-hidden, select, .miniature")
      )
        return [];
      const scale = element instanceof SVGGraphicsElement ? (element.getScreenCTM()?.a ?? 1) : 1;
      const size = parseFloat(getComputedStyle(element).fontSize) * scale;
      return [...element.childNodes].flatMap((node) => {
        const text = node instanceof Text ? node.data.trim() : "";
        if (text === "") return [];
        const range = document.createRange();
        range.selectNodeContents(node);
        const rects = [...range.getClientRects()].filter(({ width }) => width > 0);
        return rects
          .filter((rect) => !isScrolledAway(element, rect) && !isClipped(element))
          .map((rect) => ({ element, text, size, rect: drawnPartOf(element, rect) }));
      });
    });
  /** The shape that a text is drawn on, or the nearest element that has a border or cuts it off. Text may scroll, or end in an ellipsis. */
  const boxOf = (element: Element, { x, y, width, height }: DOMRect): DOMRect | undefined => {
    const shapes = [...(element.closest("svg")?.querySelectorAll("rect:not(.map-focus)") ?? [])];
    if (element.matches("circle + text:last-child")) shapes.push(element.previousElementSibling!);
    const center = new DOMRect(x + width / 2, y + height / 2, 1, 1);
    const shape = shapes
      .map((candidate) => candidate.getBoundingClientRect())
      .findLast((box) => overlapOf(box, center).every((part) => part > 0));
    if (shape !== undefined && !element.matches(".figure-tag")) return shape;
    for (let outer: Element | null = element; outer !== null; outer = outer.parentElement) {
      const { display, overflowX, textOverflow, borderRightWidth, position } = getComputedStyle(outer);
      if (display === "contents") continue; // It has no box.
      if (/auto|scroll/.test(overflowX) || textOverflow === "ellipsis") return undefined;
      if (overflowX !== "visible" || borderRightWidth !== "0px") return outer.getBoundingClientRect();
      if (position === "absolute") return undefined;
    }
    return undefined;
  };
  const isCutOff = (picture: Element): boolean => {
    const pane = (picture.closest(".wb-view") ?? picture.parentElement ?? picture).getBoundingClientRect();
    const parts = [...picture.querySelectorAll("[data-part]")].map((part) => part.getBoundingClientRect());
    return parts.some(
      (part) => part.width > 0 && (overflowsHorizontally(part, pane) || overlapOf(part, pane)[1] < part.height - 1.5),
    );
  };
  const nameOf = (figure: Element, index: number) =>
    figure.matches("figure") ? `figure ${index + 1}` : `.${[...figure.classList].join(".")}`;
  return figures.flatMap((figure, index) => {
    const texts = textsOf(figure);
    const problems = texts.flatMap(({ element, text, size, rect }, at) => {
      const box = boxOf(element, rect);
      const covered = texts.slice(at + 1).find((other) => {
        // A text that ends in an ellipsis has two boxes: the whole text, and what is left of it.
        if (other.element === element && getComputedStyle(element).textOverflow === "ellipsis") return false;
        const [across, down] = overlapOf(rect, other.rect);
        return across > 1.5 && down > size / 3 && !(isSlanted(element) && isSlanted(other.element));
      });
      return [
        ...(size < 11.95 ? [`"${text}" is ${size.toFixed(1)} px`] : []),
        ...(box !== undefined && (overflowsHorizontally(rect, box) || overflowsVertically(rect, box))
          ? [`"${text}" overflows its box`]
          : []),
        ...(covered === undefined ? [] : [`"${text}" overlaps "${covered.text}"`]),
      ];
    });
    const cut = [...figure.querySelectorAll(".map-stage")].some(isCutOff) ? ["the cluster is cut off"] : [];
    return [...new Set([...problems, ...cut])].map((problem) => `${nameOf(figure, index)}: ${problem}`);
  });
}
