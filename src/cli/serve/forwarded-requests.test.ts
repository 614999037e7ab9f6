import { expect, test } from "vitest";
import { RequestReader } from "./forwarded-requests.ts";

test("a request ends after its body, whose length is in bytes", () => {
  const reader = new RequestReader();
  const post = "POST / HTTP/1.1\r\nContent-Length: 4\r\n\r\n";
  const get = "GET / HTTP/1.1\r\n\r\n";
  expect(reader.read(`${post}茶`)).toEqual([]);
  expect(reader.read(`!${get}`)).toEqual([`${post}茶!`, get]);
});
