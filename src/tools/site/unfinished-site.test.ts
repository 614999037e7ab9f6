import { EventEmitter, once } from "node:events";
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { serveStaticSite } from "../../server/static-site.ts";
import { unfinishedSite } from "./unfinished-site.ts";

const DATA = "assets/data/run-a.0123abcd.json";

/** A site in which the language of this directory is bundled. */
async function serve(bundled = "") {
  const directory = mkdtempSync(join(tmpdir(), "workbook-unfinished-"));
  for (const name of ["assets/data", "pagefind"]) mkdirSync(join(directory, name), { recursive: true });
  const write = (path: string) => writeFileSync(join(directory, path), path);
  for (const path of ["index.html", "sw.js", "assets/main.js", "pagefind/terms.json"]) write(path);
  const build = new EventEmitter();
  const site = unfinishedSite(directory, (request) => build.emit("asked", request));
  site.onMessage({ kind: "bundled", directory: bundled, page: "empty" });
  const { url, close } = await serveStaticSite({ directory, baseUrl: "/book/", port: 0, intercept: site.intercept });
  onTestFinished(() => {
    close();
    rmSync(directory, { recursive: true });
  });
  const get = async (path: string) => {
    const response = await fetch(url + path);
    return `${response.status} ${await response.text()}`;
  };
  return { ...site, url, get, write, asked: () => once(build, "asked") };
}

test("each language opens when it is bundled, and gets its rendered pages at the end", async () => {
  const { get, url, onMessage, onEnd } = await serve();
  expect(await get("")).toBe("200 empty");
  expect(await get("zh-Hans/map/")).toMatch(/^503 .*正在准备本书/s);
  onMessage({ kind: "bundled", directory: "zh-Hans", page: "空" });
  expect(await get("zh-Hans/map/")).toBe("200 空");
  const page = await fetch(`${url}map?lab=a`);
  expect([page.url, page.headers.get("cache-control")]).toEqual([`${url}map/?lab=a`, "no-store"]);
  onEnd("finished");
  expect(await get("")).toBe("200 index.html");
});

test("a translation can open first, and a page in the other language asks for that one", async () => {
  const { get, asked } = await serve("zh-Hans");
  expect([await get("zh-Hans/"), await get("assets/main.js")]).toEqual(["200 empty", "200 assets/main.js"]);
  const request = asked();
  expect(await get("map/")).toMatch(/^503/);
  expect(await request).toEqual([{ kind: "language", directory: "" }]);
});

test("a finished language has its pages and its search, and gets the service worker at the end", async () => {
  const { get, url, onMessage, onEnd } = await serve();
  onMessage({ kind: "finished", directory: "" });
  const registration = fetch(`${url}sw.js`, { headers: { "service-worker": "script" } });
  expect([await get(""), await get("pagefind/terms.json")]).toEqual(["200 index.html", "200 pagefind/terms.json"]);
  for (const path of ["zh-Hans/", "offline.json", "sw.js"]) expect(await get(path)).toMatch(/^503/);
  onEnd("finished");
  expect(await (await registration).text()).toBe("sw.js");
});

test("an installed service worker finds the server busy, and not the site gone", async () => {
  const { get, onEnd } = await serve();
  for (const path of ["sw.js", "offline.json", "pagefind/terms.json"]) expect(await get(path)).toMatch(/^503/);
  onEnd("finished");
  expect(await get("sw.js")).toBe("200 sw.js");
});

test.each([
  ["waits for its simulation", DATA, `200 ${DATA}`],
  ["of another build is not found", "other", "404 not found\n"],
])("a data file %s", async (_, written, expected) => {
  const { get, asked, write, onMessage } = await serve();
  const response = get(DATA);
  expect(await asked()).toEqual([{ kind: "data", path: DATA }]);
  write(written);
  onMessage({ kind: "answered", path: DATA });
  expect(await response).toBe(expected);
});

test("a failure ends the waiting requests and shows its error, but an open tab keeps its scripts", async () => {
  const { get, asked, onLine, onEnd } = await serve();
  const response = get(DATA);
  await asked();
  onLine("pods.mdx:7: no such view");
  onEnd("failed");
  expect(await response).toMatch(/^404/);
  expect(await get("map/")).toContain("pods.mdx:7: no such view");
  expect(await get("assets/main.js")).toBe("200 assets/main.js");
});
