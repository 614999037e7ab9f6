// The list of claims is complete: every page, lab and question names real ones.
import { chapters as written, labs, quizzes } from "@workbook/labs";
import { expect, test } from "vitest";
import { makeBook, readChapters, readPages } from "../../src/tools/site-data/book.ts";
import { type ClaimsFile, readClaims, type StoredClaim } from "../../src/tools/site-data/claims.ts";
import { top } from "../structure/tree.ts";

const file: ClaimsFile = readClaims(top);
const pages = readPages(top);
const ids = file.claims.map(({ id }) => id);
const known = new Set(ids);

function idsIn(text: string): readonly string[] {
  return [...new Set(text.match(/\b00[0-4]-\d{2,3}\b/g))];
}

function rankOf(id: string): number {
  const [note = 0, claim = 0] = id.split("-").map(Number);
  return note * 1000 + claim;
}

test("the five notes have 556 claims, each once, in order", () => {
  expect(ids).toHaveLength(556);
  expect(known.size).toBe(556);
  expect(ids).toEqual(ids.toSorted((one, other) => rankOf(one) - rankOf(other)));
});

test("every claim has a correction and a source", () => {
  expect(file.claims.flatMap(lacks)).toEqual([]);
});

function lacks({ id, correction, sources }: StoredClaim): readonly string[] {
  const addresses = sources.map((source) => file.sources[source] ?? "");
  return [
    ...(correction === "" ? [`${id}: a correction`] : []),
    ...(addresses.length > 0 && addresses.every((address) => /^https?:\/\/[\w.-]+\//.test(address))
      ? []
      : [`${id}: a source`]),
  ];
}

test("every source is cited", () => {
  const cited = new Set(file.claims.flatMap(({ sources }) => sources));
  expect(Object.keys(file.sources).filter((source) => !cited.has(source))).toEqual([]);
});

test("chapters that mirror the notes cite claims", () => {
  expect(readChapters(top).filter(({ mirrors, text }) => mirrors !== undefined && idsIn(text).length === 0)).toEqual(
    [],
  );
});

test.each(pages)("$id names no claim that is not there", ({ text }) => {
  expect(idsIn(text).filter((id) => !known.has(id))).toEqual([]);
});

test("labs and questions are about claims of the list, and every lab has a check", () => {
  const named = [
    ...labs.flatMap(({ claims }) => claims),
    ...quizzes.flatMap(({ items }) => items.flatMap((item) => item.claims)),
  ];
  expect([...new Set(named)].filter((id) => !known.has(id))).toEqual([]);
  expect(labs.filter(({ checks }) => checks.length === 0)).toEqual([]);
});

test("the contents have every chapter of labs", () => {
  const book = makeBook(top, { labs, quizzes });
  const all = book.parts.flatMap(({ chapters }) => chapters);
  expect([...all, ...book.appendices, ...book.outages, ...book.merged].map(({ id }) => id)).toEqual(
    // The labs of `outages` are spread over six pages, and those of `project` over the core path.
    expect.arrayContaining(written.map(({ id }) => id).filter((id) => id !== "outages" && id !== "project")),
  );
});

test("only a page with source notes offers them", () => {
  const { parts, appendices } = makeBook(top, { labs, quizzes });
  const offering = [...parts.flatMap(({ chapters }) => chapters), ...appendices].filter((page) => page.hasSourceNotes);
  const ids = offering.map(({ id }) => id);
  expect(ids).toEqual(expect.arrayContaining(["etcd", "cni", "lvs"]));
  expect(ids.filter((id) => ["delivery", "maintenance"].includes(id))).toEqual([]);
});
