import { readFileSync } from "node:fs";
import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";

const read = (name: string) => readFileSync(new URL(`./${name}`, import.meta.url), "utf8");
const { world } = exec(boot(workers(1), { seed: 1 }), read("set-up.sh"));
const recorded = [...read("recordings.txt").matchAll(/^\$ (.*)\n([^]*?\[exit \d+\])$/gm)].map(([, line, output]) => [
  line,
  output,
]);

test.each(recorded)("%s", (line, output) => {
  const { terminal, exitCode } = exec(world, line);
  expect(`${terminal}[exit ${exitCode}]`).toBe(output);
});

test.each([
  "yq -o xml d.yaml",
  "yq -s .kind m.yaml",
  "yq '.kind style=\"double\"' d.yaml",
  "yq '... comments=\"\"' d.yaml",
  "yq -i 'explode(.)' a.yaml",
  `yq '${"[., .] | ".repeat(40)}length' p.yaml`,
  "yq '.. as $a | .. as $b | .. as $c | .. as $d | 1' d.yaml",
])("%s is not simulated, and changes no file", (line) => {
  const done = exec(world, line);
  expect([done.stdout, done.stderr]).toEqual(["", expect.stringContaining("yq: not simulated: ")]);
  expect(done.world.files).toBe(world.files);
});
