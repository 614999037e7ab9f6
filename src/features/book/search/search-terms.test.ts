import { expect, test } from "vitest";
import { genericStemsOf, termsOfQuery } from "./search-terms.ts";

test.each([
  ["POST https://10.0.0.1/api/v1/pods/web-7d8f/eviction 429 in 43 milliseconds", "post eviction 429 milliseconds"],
  ['Get "http://localhost:10248/healthz": EOF', "get 10248 healthz eof"],
  ["Get http://localhost:8080/api?timeout=32s: EOF", "get localhost 8080 api eof"],
  ["cannot reach https://shop.example.com:8443", "cannot reach"],
])("of %s, search keeps what says which call failed", (query, kept) => {
  expect(termsOfQuery(query).map(({ text }) => text)).toEqual(kept.split(" "));
});

test("a word of a generic phrase is not generic if the query also has it elsewhere", () => {
  expect([...genericStemsOf("context not found: context deadline exceeded")]).toEqual(["deadlin", "exceed"]);
});
