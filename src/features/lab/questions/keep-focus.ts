/**
 * A ref for a step's form. When the form goes away, it leaves the focus with the frame around the steps. The next one
 * takes it from there only to a text field, because on a button one more Enter would give an answer.
 */
export function keepFocus(form: HTMLFormElement): () => void {
  const frame = form.closest<HTMLElement>(".lab-step");
  const first = form.querySelector<HTMLElement>("input, button");
  if (document.activeElement === frame && first?.matches("[type=text]") === true) first.focus();
  return () => {
    if (form.contains(document.activeElement)) frame?.focus();
  };
}
