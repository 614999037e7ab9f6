import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { cases } from "./kube-proxy.ts";

const directory = fileURLToPath(new URL("../data/kube-proxy", import.meta.url));

test.each([...cases(directory)])("$name", ({ compare }) => {
  expect(compare()).toBeUndefined();
});
