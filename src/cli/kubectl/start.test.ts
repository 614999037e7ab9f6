import { spawnSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { ROOT } from "../root.ts";

const program = join(ROOT, "src/cli/bin.mjs");
const line = ["kubectl", "--server", "http://127.0.0.1:1", "--", "version", "--client"];

test("kubectl starts without the engine where a server has one", () => {
  const { stdout, stderr } = spawnSync(process.execPath, [program, ...line], { encoding: "utf8" });
  expect({ stdout, stderr }).toEqual({ stdout: expect.stringContaining("Client Version: v1.36.2"), stderr: "" });
  const sources = Object.keys(JSON.parse(readFileSync(join(ROOT, ".cache/kubectl/sources.json"), "utf8")) as object);
  expect(sources).toContain(join(ROOT, "engine/clients/kubectl/kubectl.ts"));
  expect(sources).not.toContain(join(ROOT, "engine/index.ts"));
});
