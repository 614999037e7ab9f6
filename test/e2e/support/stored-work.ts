// Puts stored work into a browser, and takes it out again.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import type { Locator, Page } from "@playwright/test";
import { expect } from "./page.ts";

export function readReleased(file: string): string {
  return readFileSync(join(import.meta.dirname, "../../released", file), "utf8");
}

export async function fill(page: Page, storage: "localStorage" | "sessionStorage", file: string): Promise<void> {
  const entries = Object.entries(JSON.parse(readReleased(file)) as Record<string, string>);
  await page.evaluate(
    ([name, all]) => {
      for (const [key, text] of all) window[name].setItem(key, text);
    },
    [storage, entries] as const,
  );
}

/** The clock may be off by a change in how long the lab's set-up takes. */
export async function expectClock(bench: Locator, millis: number): Promise<void> {
  const now = async (): Promise<number> => Number(await bench.locator(".wb-clock").getAttribute("data-now"));
  await expect.poll(async () => Math.abs((await now()) - millis)).toBeLessThan(500);
}

export async function restore(
  page: Page,
  directory: string,
  clusters: "indexed-db" | "session-storage",
): Promise<void> {
  await page.goto("/offline.json");
  await page.evaluate(() => localStorage.clear());
  await fill(page, "localStorage", `${directory}/local-storage.json`);
  if (clusters === "session-storage") return fill(page, "sessionStorage", `${directory}/session-storage.json`);
  const { workbook } = JSON.parse(readReleased(`${directory}/indexed-db.json`)) as {
    workbook: { stores: { moments: object } };
  };
  await page.evaluate(async (moments) => {
    const request = indexedDB.open("workbook", 1);
    request.addEventListener("upgradeneeded", () => {
      const store = request.result.createObjectStore("moments");
      for (const [key, text] of Object.entries(moments)) store.put(text, key);
    });
    await new Promise((resolve) => request.addEventListener("success", resolve));
    request.result.close();
  }, workbook.stores.moments);
}

/** The text of a lab's cluster in the database, or "" if it has none. */
export function storedCluster(page: Page, id: string): Promise<string> {
  return page.evaluate(async (lab) => {
    const opening = indexedDB.open("workbook", 1);
    await new Promise((resolve) => opening.addEventListener("success", resolve));
    const request = opening.result.transaction("moments").objectStore("moments").get(lab);
    await new Promise((resolve) => request.addEventListener("success", resolve));
    opening.result.close();
    return (request.result as string | undefined) ?? "";
  }, id);
}

export async function benchAt(page: Page, address: string): Promise<Locator> {
  await page.goto(address);
  const bench = page.locator("[data-bench]");
  await expect(bench.locator("[data-ready]")).toBeVisible();
  return bench;
}

export function labAt(page: Page, id: string): Promise<Locator> {
  return benchAt(page, `/embed/?lab=${id}`);
}

export const SOURCES = ["storage", "export"] as const;

/** Gives the browser a release's work, as that release stored it or exported it. */
export function loadWork(page: Page, directory: string, source: (typeof SOURCES)[number]): Promise<void> {
  return source === "storage"
    ? restore(page, directory, "indexed-db")
    : importText(page, readReleased(`${directory}/kube-workbook-progress.json`));
}

export async function downloadText(page: Page, button: string): Promise<string> {
  const download = page.waitForEvent("download");
  await page.getByRole("button", { name: button, exact: true }).click();
  return readFileSync(await (await download).path(), "utf8");
}

export async function openProgress(page: Page): Promise<void> {
  await page.goto("/progress/");
  await expect(page.getByRole("button", { name: "Keep the whole book" })).toBeEnabled();
}

export async function importText(page: Page, text: string, message: RegExp = /^Imported\./): Promise<void> {
  await openProgress(page);
  const file = { name: "progress.json", mimeType: "application/json", buffer: Buffer.from(text) };
  await page.getByLabel("Import a file").setInputFiles(file);
  await expect(page.getByText(message)).toBeVisible();
}

export async function exhaustStorage(page: Page): Promise<void> {
  await page.evaluate(() => {
    for (let size = 2 ** 23; size >= 1; size /= 2) {
      try {
        localStorage.setItem(`filler-${size}`, "x".repeat(size));
      } catch {
        // A smaller piece may still fit.
      }
    }
  });
}
