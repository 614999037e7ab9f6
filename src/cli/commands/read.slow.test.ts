// Follows the addresses that `workbook read` prints, in a site whose pages contain their own paths.
import { rmSync } from "node:fs";
import { join } from "node:path";
import { afterAll, expect, onTestFinished, test, vi } from "vitest";
import { runWorkbook } from "../../../test/cli/run-workbook.ts";
import { CUSTOM_LABS_FILE } from "../../runtime/protocol/custom-labs.ts";
import { serveStaticSite } from "../../server/static-site.ts";
import { ROOT } from "../root.ts";

vi.mock(import("../root.ts"), async (original) => {
  const { symlinkSync } = await import("node:fs");
  const { createDirectory } = await import("../../../test/drill/directory.ts");
  const pages = ["/", "/custom-labs/", "/zh-Hans/", "/zh-Hans/custom-labs/"];
  const root = createDirectory(Object.fromEntries(pages.map((path) => [`build${path}index.html`, path])));
  for (const name of ["docs", "engine", "i18n", "labs", "src", "static"])
    symlinkSync(`${(await original()).ROOT}/${name}`, `${root}/${name}`, "junction");
  return { ROOT: root };
});

// The default port may belong to another program.
vi.mock(import("../../server/static-site.ts"), async (original) => {
  const real = await original();
  const serveOnFreePort: typeof serveStaticSite = async (options) => {
    const site = await real.serveStaticSite({ ...options, port: 0 });
    onTestFinished(site.close);
    return site;
  };
  return { serveStaticSite: vi.fn(serveOnFreePort) };
});

afterAll(() => rmSync(ROOT, { recursive: true }));

const textAt = async (url: string | URL): Promise<string> => (await fetch(url)).text();

test.each([
  ["read", ["/"]],
  ["read --labs small-project", ["/", "/custom-labs/"]],
  ["--lang zh-Hans read --labs small-project", ["/zh-Hans/", "/zh-Hans/custom-labs/"]],
])("the addresses that `%s` prints lead to their pages", async (line, pages) => {
  const { out, error } = await runWorkbook(join(import.meta.dirname, "../../../static/example-labs"), line.split(" "));
  expect(error).toBe("");
  expect(serveStaticSite).toHaveBeenLastCalledWith(expect.objectContaining({ port: 3000 }));
  const urls = out.match(/http:[!-~]+/g)!;
  expect(await Promise.all(urls.map(textAt))).toEqual(pages);
  const labs = await textAt(new URL(`/${CUSTOM_LABS_FILE}`, urls[0]));
  expect(labs.includes("cafe-open")).toBe(line.includes("--labs"));
});

test("--host chooses the address, and takes no name", async () => {
  expect((await runWorkbook(ROOT, ["read", "--host", "127.0.0.1"])).out).toContain("http://127.0.0.1:");
  const error = expect.stringContaining('found "laptop"');
  expect(await runWorkbook(ROOT, ["read", "--host", "laptop"])).toMatchObject({ code: 2, error });
});
