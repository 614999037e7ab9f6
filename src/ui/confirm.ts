import { labText } from "../text/lab.ts";

/** Asks a question in a modal dialog. Resolves to true if the reader presses the button labeled `action`. */
export function askToConfirm(question: string, action: string): Promise<boolean> {
  const dialog = document.createElement("dialog");
  const text = Object.assign(document.createElement("p"), { textContent: question });
  const addButton = (textContent: string, className: string, result: string): void => {
    const button = Object.assign(document.createElement("button"), { textContent, className });
    button.addEventListener("click", () => dialog.close(result));
    dialog.append(button);
  };
  dialog.className = "confirm";
  dialog.setAttribute("role", "alertdialog");
  dialog.setAttribute("aria-label", question);
  dialog.append(text);
  // The first button gets the focus, so a stray Enter discards nothing.
  addButton(labText.cancel(), "button-quiet", "");
  addButton(action, "button-main", "confirmed");
  document.body.append(dialog);
  dialog.showModal();

  // After the browser's Back button, the question would be about a page that is gone.
  const cancel = (): void => dialog.close();
  addEventListener("popstate", cancel);
  return new Promise((resolve) => {
    dialog.addEventListener("close", () => {
      removeEventListener("popstate", cancel);
      dialog.remove();
      resolve(dialog.returnValue === "confirmed");
    });
  });
}

/** Calls `act` once the reader has confirmed. */
export function confirmThen(question: string, action: string, act: () => void): void {
  void askToConfirm(question, action).then((isConfirmed) => (isConfirmed ? act() : undefined));
}
