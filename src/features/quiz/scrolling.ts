/** Moves the focus and the view to a question or a result that has replaced the previous one. */
export function enterStep(step: HTMLElement | null | undefined): void {
  // On a phone, the keyboard would cover a question that has not been read yet.
  const field = matchMedia("(pointer: fine)").matches
    ? step?.querySelector<HTMLElement>('.quiz-prompt textarea, input[type="text"]:enabled')
    : undefined;
  (field ?? step)?.focus({ preventScroll: true });
  const quiz = step?.closest(".quiz");
  quiz?.scrollTo({ top: 0 });
  quiz?.scrollIntoView({ block: quiz.clientHeight > innerHeight ? "start" : "nearest", behavior: "instant" });
}
