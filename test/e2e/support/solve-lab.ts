// Enters a whole answer into an open lab, as a learner does.
import type { Locator } from "@playwright/test";
import type { Lab, Submission } from "@workbook/labs";
import { isAidedLevel } from "../../../src/runtime/protocol/card.ts";
import { workArchive } from "../../../src/workbench/files/work-archive.ts";
import { answerQuestions } from "./lab-questions.ts";
import { apply, waitForGrade, expectSolved, waitForPrompt, write, expect, type } from "./page.ts";

export async function solveLab(bench: Locator, lab: Lab): Promise<void> {
  const hasQuestions = lab.predictions.length > 0;
  if (hasQuestions) await answerQuestions(bench.page(), lab.solution.answers);
  if (takesWork(lab)) await enterWork(bench, lab, lab.solution);
  await waitForGrade(bench);
  // A question behind a goal opens only now.
  const followUp = bench.locator(".lab-ending").getByRole("button", { name: /follow-up|Bonus/ });
  if (await followUp.isVisible()) await followUp.click();
  if (hasQuestions && (await openSteps(bench).count()) > 0) await answerQuestions(bench.page(), lab.solution.answers);
  await expectSolved(bench);
}

/** Leaves the first failure of a wrong answer in view. */
export async function failLab(bench: Locator, lab: Lab, wrong: Submission): Promise<void> {
  if (takesWork(lab)) await enterWork(bench, lab, wrong);
  else await answerQuestions(bench.page(), wrong.answers);
  await waitForGrade(bench);
  if (!takesWork(lab) && (await openSteps(bench).count()) > 0) await openSteps(bench).first().click();
  await expect(bench.locator('.lab-guide[data-solved="false"], [data-won="false"]')).toBeAttached();
}

function openSteps(bench: Locator): Locator {
  return bench.locator('.lab-steps > [data-done="false"]');
}

function takesWork({ takesCommands, files, stage }: Lab): boolean {
  return takesCommands === true || stage !== undefined || files.some(({ isEditable }) => isEditable);
}

async function enterWork(bench: Locator, lab: Lab, work: Submission): Promise<void> {
  if (lab.stage !== undefined) await upload(bench, lab, work);
  else if (isAidedLevel(lab)) for (const text of Object.values(work.files)) await bench.locator(".wb-text").fill(text);
  else for (const [path, text] of Object.entries(work.files)) await write(bench, path, text);
  if (lab.takesCommands !== true) return isAidedLevel(lab) ? undefined : apply(bench);
  if (lab.level?.begin?.prompt !== undefined) await bench.locator(".xterm-helper-textarea").press("Control+u");
  // Edited files count from the next command.
  for (const line of work.commands.length > 0 ? work.commands : ["true"]) {
    await type(bench, line);
    await waitForPrompt(bench);
  }
}

/** A stage's solution adds and deletes files. */
async function upload(bench: Locator, lab: Lab, work: Submission): Promise<void> {
  const buffer = Buffer.from(workArchive(lab, work));
  await bench.getByRole("button", { name: "Files…" }).click();
  await bench.getByLabel("From a zip file").setInputFiles({ name: "work.zip", mimeType: "application/zip", buffer });
  await bench.getByRole("button", { name: "Save mine and use these" }).click();
  await bench.getByRole("dialog").getByRole("button", { name: "Close" }).click();
}
