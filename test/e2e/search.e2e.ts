// The search box's own code, run in Node.js against the built index of each language.
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "@playwright/test";
import { parse } from "yaml";
import { findEntries, findPages, rankPages } from "../../src/features/book/search/find-pages.ts";
import type { GlossaryFile } from "../../src/cards/glossary.ts";
import { openEdition } from "../../src/translations/edition.ts";
import { fetchBuilt, indexAt } from "../search/built-index.ts";
import { explanations, isExplanation } from "../search/explanations.ts";
import { top } from "../structure/tree.ts";

const { fetch } = globalThis;
test.beforeEach(() => void Object.assign(globalThis, { fetch: fetchBuilt }));
test.afterEach(() => void Object.assign(globalThis, { fetch }));

const symptoms = parse(readFileSync(join(top, "test/search/symptoms.yaml"), "utf8"));

/** The first result for these is a row, or another section than the labelled ones. */
const UNEXPLAINED = new Set(["Forbidden", "502 Bad Gateway", "没有权限", "域名解析失败", "CPU 被限流"]);

/** Each term in English, and in the Chinese that the glossary at `base` shows. */
function namesAt(base: string): readonly (readonly [text: string, term: string])[] {
  const { terms } = JSON.parse(openEdition(top, "zh-Hans").localize("docs/glossary.json").text) as GlossaryFile;
  expect(terms.length).toBeGreaterThan(300);
  return terms.flatMap(({ term, name = term, chinese }) =>
    [term, base === "/" ? chinese : name].map((text) => [text, term] as const),
  );
}

for (const base of ["/", "/zh-Hans/"]) {
  test(`search at ${base} finds the entry of every glossary term, in English and in Chinese`, async () => {
    const index = await indexAt(base);
    expect(new Set(index.entries.map(({ url }) => url)).size).toBe(index.entries.length);
    const isFound = ([text, term]: readonly [string, string]) =>
      findEntries(index, text).some(({ section }) => section?.split(/ ?· ?/).includes(term));
    expect(namesAt(base).filter((name) => !isFound(name))).toEqual([]);
  });

  test(`search at ${base} finds a helpful page for a pasted error or a symptom`, async () => {
    const index = await indexAt(base);
    for (const [text, chapters] of Object.entries<string>({
      ...symptoms.messages,
      ...symptoms[base.slice(1, -1) || "en"],
    })) {
      const urls = (await findPages(index, text)).slice(0, 3).map(({ url }) => url);
      expect.soft(urls.join(" "), text).toMatch(new RegExp(`/(${chapters.replaceAll(" ", "|")})/`));
    }
    expect(await findPages(index, "x2x9p")).toEqual([]);
  });

  test(`search at ${base} puts the section that explains a symptom before its rows`, async () => {
    const index = await indexAt(base);
    for (const [text, sections] of Object.entries(explanations.tuning[base.slice(1, -1) || "en"]))
      if (!UNEXPLAINED.has(text))
        expect.soft(isExplanation((await findPages(index, text))[0], sections), text).toBe(true);
  });

  test(`search at ${base} shows a troubleshooting row with its cells apart`, async () => {
    const hits = await findPages(await indexAt(base), "Job has reached the specified backoff limit");
    const { url, excerpt } = hits.find((hit) => hit.url.endsWith("#troubleshooting"))!;
    expect(url).toMatch(/\/jobs\/#troubleshooting$/);
    expect(excerpt.join("")).toMatch(/^BackoffLimitExceeded[^·]+limit · [^·]+ · kubectl logs -l job-name=JOB$/);
  });

  test(`search at ${base} finds a row by a wording that it does not show`, async () => {
    const [{ url, excerpt }] = await findPages(await indexAt(base), "wrong fs type, bad option, bad superblock");
    expect(url).toMatch(/\/pod-creation\/#troubleshooting$/);
    expect(excerpt.join("")).toMatch(/^mount failed: exit status 32 · /);
  });

  test(`search at ${base} leads to an error's own row, but to a subject's chapter`, async () => {
    const index = await indexAt(base);
    const [{ url, section, excerpt }] = await findPages(index, "may not add resource with an already registered id");
    expect(section).toBe("Kustomize");
    expect(excerpt.join("")).toMatch(/^may not add resource[^·]+·[^·]+·[^·]+$/);
    const [path, id] = url.split("#");
    const html = await (await fetchBuilt(`${path}index.html`)).text();
    expect(html.split("<tr").find((row) => row.includes(id))).toContain("registered");
    for (const subject of ["helm", "etcd", "kubelet"])
      expect.soft((await findPages(index, subject))[0].url).not.toContain("/errors/");
  });

  test(`search at ${base} finds pages for every glossary term`, { tag: "@walk" }, async () => {
    const index = await indexAt(base);
    for (const [text] of namesAt(base)) expect.soft(await rankPages(index, text), text).not.toEqual([]);
  });
}

test("search finds a subject's interview answer by its question and by a point", async () => {
  const index = await indexAt("/");
  for (const text of ["what happens when a pod is deleted", "finish open requests keep-alive SIGTERM"]) {
    const urls = (await findPages(index, text)).slice(0, 3).map(({ url }) => url);
    expect.soft(urls.join(" "), text).toContain("/questions/#pod-termination");
  }
});

test("Chinese search finds chapters by a long word, a synonym, English, full-width letters and several words", async () => {
  const index = await indexAt("/zh-Hans/");
  const urlsFor = async (text: string) => (await findPages(index, text)).map(({ url }) => url);
  for (const [text, chapter] of [
    ["两地三中心", "disaster-recovery"],
    ["就绪态探针", "probes"],
    ["readiness probe", "probes"],
    ["ｋｕｂｅ－ｐｒｏｘｙ", "kube-proxy"],
    ["探针失败重启容器", "probes"],
  ])
    expect.soft((await urlsFor(text)).join(" "), text).toContain(`/${chapter}/`);
  const [first, second] = await findPages(index, "就绪探针");
  expect([first.title, second.url]).toEqual([expect.stringMatching(/^探针：\S+$/), "glossary/#readiness-probe"]);
});

test("search leads from a term to the section that introduces it", async () => {
  const index = await indexAt("/");
  for (const [text, url] of [
    ["CNI", "/cni/#read-the-configuration"],
    ["readiness probe", "/probes/#readiness-should-this-pod-get-traffic"],
    ["taint", "/scheduling-methods/#dedicate-nodes"],
    ["ConfigMap", "/configuration/#keep-settings-in-a-configmap"],
  ])
    expect.soft((await findPages(index, text))[0].url).toBe(url);
  expect((await findPages(index, "kube-proxy"))[0].url).toMatch(/\/kube-proxy\/(?!#troubleshooting)/);
});

test("no excerpt of a search for a glossary term is only a label or a number", async () => {
  const index = await indexAt("/");
  for (const [text] of namesAt("/").filter((_, at) => at % 8 === 0)) {
    const excerpts = (await findPages(index, text)).map(({ excerpt }) => excerpt.join(""));
    expect
      .soft(
        excerpts.filter((excerpt) => excerpt.length < 18),
        text,
      )
      .toEqual([]);
  }
});
