import { expect, test } from "vitest";
import type { LabSpec } from "../spec.ts";
import { validateLabText } from "../text.ts";
import { validatePicture } from "../validation/validate-picture.ts";

const fact = { source: "pods", value: "web", look: "kubectl get pods", hides: ["cause web", "labels web"] };
const spec = {
  checks: [],
  picture: { view: "apps", apps: [{ name: "web" }], facts: { name: fact } },
} as unknown as LabSpec;

test("a fact can hide only the places of its drawing", () => {
  expect(validatePicture(spec)).toEqual([
    { path: ["picture", "facts", "name", "hides", 1], message: expect.stringContaining("revision") },
  ]);
});

test("a fact needs its sentence", () => {
  expect(validateLabText(spec, { checks: {} })).toMatchObject([{ path: ["facts"] }]);
  expect(validateLabText(spec, { checks: {}, facts: { name: "It is named web." } })).toEqual([]);
});

test("a journey that 0.8.0 accepted keeps loading, whereas one with calls is checked", () => {
  const errorsOf = (options: object) =>
    validatePicture({ picture: { view: "journey", ...options }, checks: [] } as never).map(({ path }) => path.at(-1));
  expect(errorsOf({ packets: "TCP", map: [{ name: "web", at: [0, 0], color: "red" }] })).toEqual([]);
  expect(errorsOf({ packets: "TCP", calls: [{ command: "curl web", to: "web" }] })).toEqual(["packets"]);
});
