import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { cases as writes } from "./kubelet-writes.ts";
import { cases } from "./kubelet.ts";

const directory = fileURLToPath(new URL("../data/kubelet", import.meta.url));

test.each([...cases(directory), ...writes(`${directory}-writes`)])("$name", ({ compare }) => {
  expect(compare()).toBeUndefined();
});
