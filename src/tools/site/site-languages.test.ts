import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { expect, test } from "vitest";
import { openEdition } from "../../translations/edition.ts";
import { defineTerms } from "../../cards/glossary.ts";
import { siteLanguages, withNotices } from "./site-languages.ts";

test.each([
  ["", ["en", "zh-Hans"]],
  ["en", ["en"]],
  ["zh-Hans, en, en", ["zh-Hans", "en"]],
])("SITE_LANGUAGES=%s", (given, expected) => expect(siteLanguages(given)).toEqual(expected));

test("an unknown language is refused", () => {
  expect(() => siteLanguages("en,zh")).toThrow('unknown language "zh"; the languages are en, zh-Hans');
});

test.each([
  ["docs/glossary.json", "terms.add-on.meaning", /"term":"add-on"[^{]* NOTICE"/],
  ["docs/claims.json", "claims.002-47.claim", /"id":"002-47"[^{]* NOTICE"/],
])("in %s, only the entry that is stale has the notice", (path, key, expected) => {
  const localize = () => ({ text: readFileSync(path, "utf8"), fallbacks: [key] });
  const text = withNotices({ localize, notice: "NOTICE" }, path);
  expect(text).toMatch(expected);
  expect(text.split("NOTICE")).toHaveLength(2);
});

/** The build's own copy of the glossary may be in use. */
function chineseTerms(): ReturnType<typeof defineTerms> {
  const siteDir = mkdtempSync(join(tmpdir(), "workbook-glossary-"));
  mkdirSync(join(siteDir, "docs"));
  const path = "docs/glossary.json";
  writeFileSync(join(siteDir, path), openEdition(process.cwd(), "zh-Hans").localize(path).text);
  const plugin = defineTerms({ siteDir });
  rmSync(siteDir, { recursive: true });
  return plugin;
}

const define = chineseTerms();

test.each([
  ["存活探针", "", /kubelet/],
  ["某个词", "（access mode）是", /ReadWriteOnce/],
  ["没有重启", "。", /^$/],
])("the bold text %s before %s gets its Chinese definition", (term, following, meaning) => {
  const strong = { type: "strong", children: [{ type: "text", value: term }] };
  define({ type: "paragraph", children: [strong, { type: "text", value: following }] });
  const found = (strong.children[0] as { attributes?: [{ value: string }] }).attributes?.[0].value ?? "";
  expect(found).toMatch(meaning);
  expect(found).toMatch(/^$|。/);
});

test.each([
  ["etcd", "revision", /etcd/],
  ["delivery", "revision", /Flux/],
  ["deployments", "revision", /Deployment/],
  ["crds", "pruning", /Schema/],
  ["delivery", "pruning", /GitOps/],
])("in the chapter %s, %s has that chapter's sense", (chapter, term, meaning) => {
  const strong = { type: "strong", children: [{ type: "text", value: term }] };
  define({ type: "paragraph", children: [strong] }, { path: `docs/book/${chapter}.mdx` });
  expect(strong.children).toMatchObject([{ attributes: [{ value: expect.stringMatching(meaning) as unknown }] }]);
});
