import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { dirname, join } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { addPreviewTags } from "./preview-tags.ts";

test("each page names one existing image below the public address, and a second run finds new images", () => {
  const directory = mkdtempSync(join(tmpdir(), "workbook-previews-"));
  onTestFinished(() => rmSync(directory, { recursive: true }));
  const pages = {
    "index.html": "<link rel=canonical href=https://example.org/book/ />",
    "jobs/index.html": '<html lang="en"><figure data-explorable="inline"></figure><figure data-explorable="runs">',
    "zh-Hans/jobs/index.html": "<html dir=ltr lang=zh-Hans><figure data-explorable=runs>",
    "pods/index.html": "<figure data-explorable=inline>",
    "etcd/index.html": '<html class="docs-doc-page docs-doc-id-book/etcd"><figure data-explorable=runs>',
  };
  for (const [path, text] of Object.entries({ ...pages, "img/previews/series-etcd.jpg": "" })) {
    mkdirSync(dirname(join(directory, path)), { recursive: true });
    writeFileSync(join(directory, path), `<title>Page</title>${text}`);
  }
  addPreviewTags(directory);
  for (const id of ["runs.en", "runs.zh-Hans"]) writeFileSync(join(directory, `img/previews/${id}.jpg`), "");
  addPreviewTags(directory);
  const imagesOf = (path: string) =>
    readFileSync(join(directory, path), "utf8").match(/(?<=og:image" content=")[^"]+/g);
  expect(Object.keys(pages).map(imagesOf)).toEqual(
    ["home", "runs.en", "runs.zh-Hans", "home", "series-etcd"].map((id) => [
      `https://example.org/book/img/previews/${id}.jpg`,
    ]),
  );
});
