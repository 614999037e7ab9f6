// Answers the question steps of an open lab, as a learner does.
import { expect, type Locator, type Page } from "@playwright/test";

type Answers = Readonly<Record<string, unknown>>;

/** Answers and leaves each step of these questions, which are given as in `answers.yaml`. A step behind an open goal is left out. */
export async function answerQuestions(page: Page, answers: Answers): Promise<void> {
  await expect(page.locator(".lab-caption[data-action]")).toBeVisible();
  const steps = await page
    .locator(".lab-steps > button:enabled, .lab-step [data-step][aria-live]")
    .evaluateAll((all) => all.map((step) => String(step.getAttribute("data-step"))));
  for (const step of new Set(steps)) {
    const answer = answerFor(answers, step);
    if (answer === undefined) continue;
    await answerStep(page, step, answer);
    const goOn = formOf(page, step).locator("[data-action=continue]");
    if (await goOn.isVisible()) await goOn.click();
  }
}

function answerFor(answers: Answers, step: string): unknown {
  const [question = step, ...row] = step.split("/");
  const whole = answers[question];
  return row.length === 0 ? whole : (whole as Answers | undefined)?.[row.join("/")];
}

/** Goes to a step, which is `question` or `question/row`, answers it and waits for the verdict. */
export async function answerStep(page: Page, step: string, answer: unknown): Promise<void> {
  const form = formOf(page, step);
  if (!(await form.isVisible())) await page.locator(`.lab-steps > [data-step="${step}"]`).click();
  await expect(form).toBeVisible();
  await enter(form, answer);
  const send = form.locator("[data-action=answer]");
  if (await send.isVisible()) await send.click();
  await expect(form.and(page.locator("[data-verdict=open]"))).toHaveCount(0);
}

export function formOf(page: Page, step: string): Locator {
  return page.locator(`.lab-question[data-question="${step}"]`);
}

async function enter(scope: Locator, answer: unknown): Promise<void> {
  if (Array.isArray(answer)) return enterList(scope, answer.map(String));
  if (typeof answer === "object" && answer !== null) {
    for (const [id, part] of Object.entries(answer)) await enter(scope.locator(`[data-field="${id}"]`), part);
    return;
  }
  const field = scope.getByRole("textbox");
  if (await field.isVisible()) await field.fill(String(answer));
  else await scope.locator(`button[value="${String(answer)}"]`).click();
}

async function enterList(scope: Locator, ids: readonly string[]): Promise<void> {
  const boxes = await scope.getByRole("checkbox").all();
  for (const box of boxes) await box.setChecked(ids.includes(await box.inputValue()));
  if (boxes.length > 0) return;
  const arrows = scope.locator("[data-side=up]");
  for (const [place, id] of ids.entries()) {
    const order = await arrows.evaluateAll((all) => all.map((arrow) => arrow.getAttribute("data-step")));
    for (let index = order.indexOf(id); index > place; index--) await arrows.nth(index).click();
  }
}
