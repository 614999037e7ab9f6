// Each view with a real scenario. axe checks each view in both colour schemes, once at the width of a phone.
import type { Locator, Page } from "@playwright/test";
import {
  embedPath,
  AXE,
  axe,
  expect,
  openLab,
  overflowOf,
  waitForPrompt,
  setPace,
  showPane,
  showView,
  test,
  type,
  showTools,
} from "./support/page.ts";

async function openPlayground(page: Page, path: string, chapter: string): Promise<Locator> {
  await page.goto(`${path}?lab=play/${chapter}`);
  const bench = page.locator(`[data-bench="play/${chapter}"]`);
  await expect(bench.locator("[data-ready]")).toBeVisible();
  return bench;
}

async function run(bench: Locator, ...lines: readonly string[]): Promise<void> {
  for (const line of lines) {
    await type(bench, line);
    await waitForPrompt(bench);
  }
}

async function show(bench: Locator, name: string): Promise<Locator> {
  await showView(bench, name);
  return bench.locator(".wb-view .view");
}

async function expectAccessible(page: Page, view: Locator, within = ".wb-stage"): Promise<void> {
  const size = page.viewportSize() ?? { width: 1280, height: 800 };
  for (const [colorScheme, width] of [
    ["dark", 360],
    ["light", size.width],
  ] as const) {
    await page.setViewportSize({ ...size, width });
    if (within === ".wb-stage") await showPane(page.locator("[data-bench]"), "cluster");
    await page.emulateMedia({ colorScheme });
    await expect(page.locator("html")).toHaveAttribute("data-theme", colorScheme);
    await expect.poll(() => overflowOf(view)).toBe(0);
    expect(await axe(page, within)).toEqual([]);
  }
}

test.use({ reducedMotion: "reduce" });

test("Network: the DNAT on the way to a Service, and the drop at a deleted route", AXE, async ({ page }) => {
  const bench = await openPlayground(page, "/kube-proxy/", "kube-proxy");
  await setPace(bench, 20);
  await run(
    bench,
    "kubectl run web --image=nginx:1.27; kubectl run c --image=busybox:1.37 -- sleep 9999",
    "kubectl expose pod web --port 80 --cluster-ip 10.96.0.50; kubectl wait --for=condition=Ready pod --all; sleep 2",
  );
  await setPace(bench, 0);
  await run(bench, "kubectl exec c -- ping -c 1 192.168.64.3; kubectl exec c -- wget -qO /dev/null 10.96.0.50");
  const view = bench.locator(".net");
  await expect(view.locator(".journey-envelope").first()).toContainText(/10\.96\.0\.50\s*10\.244\./);
  await expectAccessible(page, view);
  await view.getByRole("button", { name: "Inspect every hop" }).click();
  const story = view.locator(".net-story");
  await expect(story).toContainText(/DNAT.*from 10\.96\.0\.50:80 to 10\.244\.\d+\.\d+:80/);
  await view.getByRole("button", { name: "Next step" }).focus();
  for (let step = 0; step < 10 && !(await story.textContent())?.includes("conntrack entry"); step++)
    await page.keyboard.press("Enter");
  await expect(story.locator("del")).toHaveText(["10.96.0.50:80"]);
  await expect(story).toContainText("-j DNAT --to-destination");
  await expect(view.locator(".net-station").first()).toContainText("10.96.0.50:80");
  const textSize = (): Promise<number> =>
    view.locator(".net-path").evaluate((path) => parseFloat(getComputedStyle(path).fontSize));
  const small = await textSize();
  await bench.getByRole("button", { name: "Enlarge the view" }).click();
  await expect.poll(textSize).toBeGreaterThan(small);
  await bench.getByRole("button", { name: "Enlarge the view" }).click();
  expect(await view.evaluate((element) => element.getAnimations({ subtree: true }).length)).toBe(0);
  await expectAccessible(page, view);

  await run(
    bench,
    "for n in 1 2; do ssh worker-$n ip route del default; done; kubectl exec c -- ping -c 1 -W 1 198.51.100.7",
  );
  await expect(story).toContainText(/worker-\d has no route to 198\.51\.100\.7/);
  await expect(view.locator('.net-stop[data-state="drop"]')).toBeVisible();
  await expectAccessible(page, view);
});

test("Network: what is built with ip appears, and goes with the time control", async ({ page }) => {
  await showTools(page);
  const bench = await openLab(page, embedPath, "pod-to-pod-cross-node/one-way");
  await showView(bench, "Network");
  const picture = bench.locator(".net-topology");
  await setPace(bench, 0);
  await bench.getByRole("button", { name: "+1 s" }).click();
  await run(bench, "ssh worker-1 ip link add br7 type bridge");
  await expect(picture.locator(".net-bridge[data-down]")).toContainText("br7 DOWN");
  // The bridge can appear while the command is still running.
  await expect(async () => {
    await bench.locator(".wb-moment input").press("Home");
    await expect(picture).not.toContainText("br7", { timeout: 3000 });
  }).toPass({ timeout: 20_000 });
});

test("Cluster, Timeline, Charts, Scheduler, Object and Pod follow one Deployment", AXE, async ({ page }) => {
  const bench = await openPlayground(page, "/probes/", "probes");
  await setPace(bench, 20);
  await run(
    bench,
    "kubectl create deploy web --image=nginx:1.27 --replicas=2; kubectl expose deploy web --port 80; sleep 10",
    `kubectl patch deploy web -p '{"spec":{"template":{"spec":{"containers":[{"name":"nginx","readinessProbe":{"httpGet":{"port":81}}}]}}}}'; sleep 15`,
  );
  await setPace(bench, 0);

  let view = await show(bench, "Cluster");
  await expect(view.locator('.map-pod[data-tone="good"]')).toHaveCount(2);
  await expect(view.locator('.map-pod[data-tone="wait"]')).toHaveAccessibleName(/readiness probe failed/);
  await expect(view.locator(".map-service")).toHaveAccessibleName(/2\/3 endpoints ready/);
  await view.getByRole("button", { name: /^Node worker-1/ }).press("ArrowRight");
  await expect(view.locator(".map-card")).toContainText("Node worker-2");
  await expectAccessible(page, view);

  view = await show(bench, "Timeline");
  await expect(view.getByRole("img", { name: /Not ready from .*probe failed at/ })).toHaveCount(1);
  await expect(view.getByRole("listitem").nth(1)).toContainText(/deployment-controller.*Caused by item 1\./);
  // At the moment of a failed probe, its mark is on the very end of the bar.
  await view
    .getByRole("listitem")
    .filter({ hasText: /probe failed/i })
    .last()
    .getByRole("button")
    .click();
  await expect(view.locator('.lives-mark[style*="left: 100%"] i')).toBeVisible();
  await expectAccessible(page, view);
  await bench.getByRole("slider").press("End");

  view = await show(bench, "Charts");
  await view.getByText("The values as text").press("Enter");
  await expect(view.getByText(/Replicas of web, ready \(Pods\): 0 from .*, 2 from/)).toBeVisible();
  await expectAccessible(page, view);

  view = await show(bench, "Scheduler");
  await expect(view.locator(".scores-filters > div")).toHaveText([/^worker-1, worker-2.*passed/]);
  await expect(view.getByRole("row", { name: /^Total/ })).toContainText(/\d+ chosen/);
  await expectAccessible(page, view);

  view = await show(bench, "Pod");
  await expect(view.getByRole("row", { name: /^Processes/ })).toContainText("PID 1 nginx");
  await expect(view.getByRole("row", { name: /^Network namespace/ })).toContainText("shared 10.244.");
  await expectAccessible(page, view);

  view = await show(bench, "Object");
  await bench.getByRole("button", { name: "+1 s" }).click();
  await view.getByRole("slider").press("End");
  await bench.getByRole("button", { name: "+1 s" }).click();
  await run(bench, "kubectl scale deploy web --replicas=5");
  await expect(view.locator("del").filter({ hasText: "replicas: 2" })).toHaveCount(1);
  await expect(view.locator("ins").filter({ hasText: "replicas: 5" })).toHaveCount(1);
  await expectAccessible(page, view);
});

test("etcd: a crashed leader is replaced, a link is cut, a message is delayed and dropped", AXE, async ({ page }) => {
  await page.goto("/playground/");
  await page.locator(".studio-menu > button").click();
  await page.getByLabel("Cluster topology").selectOption({ label: "3 etcd members" });
  const bench = page.locator("[data-bench]");
  const view = bench.locator(".raft");
  const leader = view.locator('.raft-member[data-tone="act"]');
  const first = (await leader.locator("strong").textContent()) ?? "";
  await leader.press("Enter");
  await expect(view.locator('.raft-member[data-tone="bad"]')).toContainText(`${first} crashed`);
  await bench.getByRole("button", { name: "1×" }).click();
  await expect(bench.locator(".wb-clock")).toHaveAttribute("data-pace", "1");
  await setPace(bench, 20);
  await expect(leader).toHaveCount(1);
  await expect(leader).not.toContainText(first);
  await setPace(bench, 0);
  await view.getByRole("button", { name: `${first} crashed` }).click();
  const messages = view.locator(".raft-flight li");
  await expect(async () => {
    await view.getByRole("button", { name: "Next moment" }).click();
    await expect(messages.first()).toBeVisible({ timeout: 1000 });
  }).toPass({ intervals: [0] });
  await view
    .getByRole("button", { name: /^Delay/ })
    .first()
    .click();
  const delayed = messages.filter({ hasText: /arrives in 20\d ms/ });
  await expect(delayed).toHaveCount(1);
  await view.getByRole("button", { name: "Cut the link between etcd-1 and etcd-2" }).click();
  await expect(view.locator("path[data-cut]")).toHaveCount(1);
  await expectAccessible(page, view);
  await delayed.getByRole("button", { name: /^Drop/ }).click();
  await expect(delayed).toHaveCount(0);
  await view.getByRole("button", { name: /^Restore the link/ }).click();
  await expect(view.locator("path[data-cut]")).toHaveCount(0);
});

test(
  "Address, as a figure in a chapter: it follows what is typed without an engine, and explains a mistake",
  AXE,
  async ({ page }) => {
    await page.goto("/addressing/");
    const view = page.locator("figure.view-figure .address").first();
    await view.evaluate((element) => element.scrollIntoView({ behavior: "instant" }));
    await view.getByLabel("Address or CIDR").fill("10.1.2.3/8");
    await expect(view).toContainText("10.0.0.0 – 10.255.255.255");
    await view.getByLabel("Address or CIDR").fill("172.20.5.9/12");
    await expect(view).toContainText("172.16.0.0 – 172.31.255.255");
    await view.getByLabel("Another address").fill("172.32.0.1");
    await expect(view).toContainText("outside 172.16.0.0/12: bit 11 differs");
    await view.getByLabel("Address or CIDR").fill("300.1.1.1");
    await expect(view).toContainText("300 does not fit in 8 bits");
    expect(page.workers()).toEqual([]);
    await expectAccessible(page, view, ".view-figure");
  },
);
