/** The height of the navigation bar, and a margin. */
const TOP_PIXELS = 72;

/** Moves the focus and the window to a question or a result that has replaced the previous one. */
export function enterStep(step: HTMLElement | null | undefined): void {
  // On a phone, the keyboard would cover a question that has not been read yet.
  const field = matchMedia("(pointer: fine)").matches
    ? step?.querySelector<HTMLElement>('.quiz-prompt textarea, input[type="text"]:enabled')
    : undefined;
  (field ?? step)?.focus({ preventScroll: true });
  const quiz = step?.closest(".quiz");
  if (quiz) scrollToShow(quiz, quiz);
}

/** Scrolls towards the end of `last`, as far as `first` stays in view. */
export function scrollToShow(first: Element, last: Element): void {
  const room = first.getBoundingClientRect().top - TOP_PIXELS;
  const hidden = Math.max(0, last.getBoundingClientRect().bottom - innerHeight);
  const mayMove = !matchMedia("(prefers-reduced-motion: reduce)").matches;
  scrollBy({ top: Math.min(room, hidden), behavior: mayMove && room > 0 ? "smooth" : "instant" });
}
