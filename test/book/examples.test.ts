// Readers copy the chapters' manifests and the labs' solutions to real clusters, where some mistakes do harm that they need not do in a lab.
import { posix } from "node:path";
import { parseYaml } from "@workbook/engine";
import { labs } from "@workbook/labs";
import { expect, test } from "vitest";
import { readPages } from "../../src/tools/site-data/book.ts";
import { blocksOf } from "../../src/tools/site-data/chapter-blocks.ts";
import { top } from "../structure/tree.ts";

const examples = [
  ...readPages(top).flatMap((page) =>
    blocksOf(page.text)
      .filter(({ language }) => language === "yaml")
      .map(({ line, text }) => ({ place: `${page.id}.mdx:${line}`, text })),
  ),
  ...labs.flatMap(({ id, solution }) =>
    Object.entries(solution.files).map(([path, text]) => ({ place: `${id}: ${path}`, text })),
  ),
];

/** Every mapping, at any depth, in the examples that contain the word. */
function mappingsWith(word: string) {
  const within = (value: unknown) =>
    typeof value === "object" && value !== null ? [value, ...Object.values(value).flatMap(within)] : [];
  return examples
    .filter(({ text }) => text.includes(word))
    .flatMap(({ place, text }) => {
      const parsed = parseYaml(text);
      const documents = parsed.kind === "documents" ? parsed.documents : [];
      return documents.flatMap(({ value }) => within(value)).map((fields) => ({ place, ...fields }));
    });
}

test("PostgreSQL's data is never at the root of a volume, where initdb would refuse lost+found", () => {
  const containers = mappingsWith("postgres").filter(
    ({ image, volumeMounts }) => String(image).startsWith("postgres") && volumeMounts,
  );
  const atRoot = containers.filter(({ env = [], volumeMounts }) => {
    const data = env.find(({ name }) => name === "PGDATA")?.value ?? "/var/lib/postgresql/data";
    return volumeMounts.some(
      ({ mountPath, subPath }) => posix.relative(mountPath, data) === "" && subPath === undefined,
    );
  });
  expect(containers).not.toEqual([]);
  expect(atRoot.map(({ place }) => place)).toEqual([]);
});

test("no suspended CronJob stands in for a manual task, because resuming it would start a missed run", () => {
  const cronJobs = mappingsWith("CronJob").filter(({ jobTemplate }) => jobTemplate !== undefined);
  expect(cronJobs).not.toEqual([]);
  expect(cronJobs.filter(({ suspend }) => suspend).map(({ place }) => place)).toEqual([]);
});
