// What a page prepares while the reader reads.
import { expect, labOf, PREFETCH, screenOf, startLab, test, type } from "./support/page.ts";
import { scriptsWith } from "./support/scripts.ts";

test.use({ viewport: { width: 390, height: 844 }, hasTouch: true });

test(
  "on a phone, a lab's first output needs nothing that the idle chapter has not fetched",
  PREFETCH,
  async ({ page }) => {
    const requested: string[] = [];
    page
      .context()
      .on(
        "request",
        (request) => void (/\/assets\/.*\.(?:js|json)$/.test(request.url()) && requested.push(request.url())),
      );
    await page.goto("/first-steps/");
    // The chapter's own cluster is fetched last.
    await expect.poll(() => requested.join(" ")).toContain("bench-play");
    expect(page.workers()).toEqual([]);
    const box = labOf(page, "first-steps/run-a-pod");
    await box.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
    await expect(box.getByRole("button", { name: "Start the lab" })).toBeEnabled();
    await page.waitForLoadState("networkidle");
    const fetched = requested.splice(0);
    // An open lab fetches the code for its download. That never arrives here, so the output cannot need it.
    const archive = ["combinedArchive:", "invalid zip data"].flatMap(scriptsWith);
    const isArchive = (url: string): boolean => !fetched.includes(url) && archive.some((name) => url.endsWith(name));
    await page.route(
      ({ href }) => isArchive(href),
      () => undefined,
    );
    const lab = await startLab(box);
    await type(lab, "kubectl get pods");
    await expect(screenOf(lab)).toContainText("RESTARTS");
    expect(requested.filter((url) => !fetched.includes(url) && !isArchive(url))).toEqual([]);
  },
);
