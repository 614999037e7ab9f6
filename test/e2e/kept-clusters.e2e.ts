// A cluster keeps the reader's work, and what the page says about it is true.
import type { Locator } from "@playwright/test";
import {
  confirmQuestion,
  expect,
  firstChapter,
  openMenu,
  screenOf,
  test,
  type,
  waitForPrompt,
} from "./support/page.ts";

const CI = { tag: "@ci" };

async function enter(lab: Locator, line: string, output: string | RegExp): Promise<void> {
  await type(lab, line);
  await expect(screenOf(lab)).toContainText(output);
  await waitForPrompt(lab);
}

test("Run again keeps the reader's files and objects, and only a question discards them", CI, async ({ page }) => {
  await page.goto(firstChapter);
  const buttons = page.locator(".commands-run:visible");
  const dock = page.locator("[data-bench] .dock");
  await buttons.nth(1).click();
  await expect(screenOf(dock)).toContainText("pod/hello created");
  await waitForPrompt(dock);
  await enter(
    dock,
    "kubectl create deployment mine --image=nginx --dry-run=client -o yaml > mine.yaml; echo $?.",
    "0.",
  );
  await enter(dock, "kubectl apply -f mine.yaml", "deployment.apps/mine created");
  expect.soft(await buttons.first().textContent(), "the label of a block that was skipped").toBe("Run");
  for (const round of [1, 2]) {
    await buttons.first().click();
    await expect(buttons.first()).toHaveText("Run again");
    await waitForPrompt(dock);
    await enter(dock, `echo ${round}: $(kubectl get -f mine.yaml -o name)`, `${round}: deployment.apps/mine`);
  }
  await dock.getByRole("button", { name: "Return to the text's state" }).click();
  await page.getByRole("alertdialog").getByRole("button", { name: "Cancel" }).click();
  await openMenu(dock);
  await dock.getByRole("button", { name: "Start over", exact: true }).click();
  await page.getByRole("alertdialog").getByRole("button", { name: "Cancel" }).click();
  await page.reload();
  await enter(dock, "echo 3: $(kubectl get -f mine.yaml -o name)", "3: deployment.apps/mine");
});

test("a look at the playground's past keeps the later history, and a link leads there", CI, async ({ page }) => {
  await page.goto("/playground/");
  const branch = page.locator(".pg-branch").first();
  const list = (label: string): string => `echo ${label}: $(kubectl get configmaps -o name).`;
  await enter(branch, "sleep 0.5; kubectl create configmap late", "configmap/late created");
  await page.getByRole("slider", { name: "Simulated time" }).fill("0");
  const banner = page.locator(".wb-past");
  await expect(banner).toBeVisible();
  await enter(branch, "ls", /\$ ls\s*web.yaml/);
  await enter(branch, list("past"), "past: configmap/kube-root-ca.crt.");
  await expect(banner).toBeVisible();

  await openMenu(page.locator(".pg"));
  await page.getByRole("button", { name: "Copy a link to this moment" }).click();
  await expect(page.getByText("Copied.")).toBeVisible();
  const link = await page.evaluate(() => navigator.clipboard.readText());
  await banner.getByRole("button", { name: "Return to the present" }).click();
  await expect(page.getByText("Copied.")).toHaveCount(0);

  await page.getByRole("slider", { name: "Simulated time" }).fill("0");
  await expect(banner).toBeVisible();
  await enter(branch, "kubectl create configmap other", "configmap/other created");
  await page.getByRole("button", { name: "Bring it back" }).click();
  await enter(branch, list("back"), "back: configmap/kube-root-ca.crt configmap/late.");
  await page.reload();
  await enter(branch, list("present"), "present: configmap/kube-root-ca.crt configmap/late.");
  await page.goto(link.replace("/playground/", "/embed/"));
  await enter(branch, list("link"), "link: configmap/kube-root-ca.crt.");
});

test("a fork's later history can be brought back after a change in its past", async ({ page }) => {
  await page.goto("/playground/");
  await page.getByRole("button", { name: "Fork" }).click();
  const fork = page.locator(".pg-branch").nth(1);
  await enter(fork, "sleep 0.5; kubectl create configmap late", "configmap/late created");
  await page.getByRole("slider", { name: "Simulated time" }).fill("0");
  await expect(page.locator(".wb-past")).toBeVisible();
  await enter(fork, "kubectl create configmap other", "configmap/other created");
  await page.locator(".studio-notice", { hasText: "Branch B" }).getByRole("button", { name: "Bring it back" }).click();
  await expect(page.locator(".wb-past")).toHaveCount(0);
  await enter(fork, "echo $(kubectl get configmaps -o name).", "configmap/kube-root-ca.crt configmap/late.");
});

const configMap = (name: string, value: string): string =>
  `apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: ${name}\ndata:\n  value: ${value}\n`;

test("the playground's files can be replaced, renamed and deleted, and Apply says what it skips", async ({ page }) => {
  await page.goto("/playground/");
  const branch = page.locator(".pg-branch").first();
  const tabs = branch.locator(".wb-files .wb-tabs button");
  const open = (name: string, text: string): Promise<void> =>
    branch.getByLabel("Open files").setInputFiles({ name, mimeType: "text/plain", buffer: Buffer.from(text) });
  const rename = async (name: string): Promise<void> => {
    page.once("dialog", (dialog) => void dialog.accept(name));
    await branch.getByRole("button", { name: "Rename" }).click();
  };
  await open("cfg.yaml", configMap("cfg", "old"));
  await expect(tabs).toHaveText(["web.yaml", "cfg.yaml"]);
  await open("cfg.yaml", configMap("cfg", "new"));
  expect(await confirmQuestion(page)).toContain("cfg.yaml");
  await open("myapp", configMap("app", "mine"));
  await expect(branch.getByText("Apply skips myapp")).toBeVisible();
  await rename("cfg.yaml");
  await expect(branch.getByText("cfg.yaml already exists")).toBeVisible();
  await rename("应用.yaml");
  await expect(tabs).toHaveText(["web.yaml", "cfg.yaml", "应用.yaml"]);
  await expect(branch.getByText("Apply skips")).toHaveCount(0);
  await branch.getByRole("button", { name: "Apply" }).click();
  await enter(branch, "kubectl get configmap cfg app -o jsonpath='{..value}'", "new mine");
  await tabs.getByText("cfg.yaml").click();
  await branch.getByRole("button", { name: "Delete", exact: true }).click();
  expect(await confirmQuestion(page)).toContain("cfg.yaml");
  await enter(branch, "echo files: *", "files: web.yaml");
  await page.reload();
  await expect(tabs).toHaveText(["web.yaml", "应用.yaml"]);
});
