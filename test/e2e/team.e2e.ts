import { drawIncident, generate } from "@workbook/labs";
import { dataFiles } from "../../src/lab-files/generated.ts";
import { deliveredIncident } from "../templating/incident-trial.ts";
import { expect, screenOf, test, type, waitForPrompt } from "./support/page.ts";

test.use({ viewport: { width: 1280, height: 720 }, reducedMotion: "reduce" });

test("a report answers a false alarm, also after a reload", async ({ page }) => {
  const id = drawIncident(dataFiles, { seed: 1, level: 1, cause: 110 });
  await page.goto(`/incidents/?${id.replace("/", "=")}`);
  const bench = page.locator("[data-bench]");
  await expect(bench.locator(".requests-latest")).toHaveAttribute("data-kind", "good");
  await type(bench, generate(id, dataFiles).lab.solution.commands[0]);
  await expect(screenOf(bench)).toContainText("Your report is in");
  await waitForPrompt(bench);
  await page.reload();
  await expect(screenOf(bench)).toContainText("Your report is in");
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.locator(".result-time")).toContainText(/Time to report\d:\d\d/);
  await expect(bench.locator(".result-remarks")).toContainText("Your report was right");
});

test("a revert repairs an application that Flux delivers", async ({ page }) => {
  const { lab } = deliveredIncident({ seed: 1, level: 1, cause: 4 });
  await page.goto(`/incidents/?${lab.id.replace("/", "=")}`);
  const bench = page.locator("[data-bench]");
  await expect(bench.locator(".requests-latest")).toHaveAttribute("data-kind", "bad");
  await expect(bench.locator(".incident-ticket")).toContainText("~/deploy");
  for (const line of lab.solution.commands) {
    await type(bench, line);
    await waitForPrompt(bench);
  }
  await bench.getByRole("button", { name: "Check my answer" }).click();
  await expect(bench.getByRole("heading", { name: /You solved/ })).toBeVisible();
});
