import { afterEach, expect, test, vi } from "vitest";
import { chosenHost } from "./serve-site.mjs";

afterEach(() => {
  vi.unstubAllEnvs();
  vi.restoreAllMocks();
});

test.each([
  ["", undefined, 0],
  ["localhost", undefined, 0],
  ["0.0.0.0", "0.0.0.0", 0],
  ["::", "::", 0],
  ["adas-laptop", undefined, 1],
])("HOST=%s selects %s, with %d warnings", (value, host, warnings) => {
  vi.stubEnv("HOST", value);
  const warn = vi.spyOn(console, "error").mockReturnValue();
  expect(chosenHost()).toBe(host);
  expect(warn).toHaveBeenCalledTimes(warnings);
});
