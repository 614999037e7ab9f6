import { readFileSync } from "node:fs";
import { boot, cluster, exec } from "@workbook/engine";
import { expect, test } from "vitest";
import { entryOf } from "../git/lines.ts";

const read = (name: string): string => readFileSync(new URL(`./${name}`, import.meta.url), "utf8");

/** Times differ between two runs, and with them the widths of columns. */
function withoutTimes(text: string): string {
  return text
    .replaceAll(/\d{4}-\d\d-\d\d[ T]\d\d:\d\d:[\d.]+/g, "TIME")
    .replaceAll(/^(?:LAST SEEN|\d+[sm]\S*(?: \(x\d+ over \S+\))?) *\t/gm, "AGE\t");
}

test("every line prints what the real flux prints, on the same stream and with the same exit code", () => {
  const recorded = read("recording.txt")
    .split(/^(?=\$ )/m)
    .slice(1);
  const lines = read("commands.txt").trimEnd().split("\n");
  let { world } = exec(boot(cluster(2), { seed: 1 }), read("files.sh") + read("push.sh"));
  for (const [index, line] of lines.entries()) {
    const done = exec(world, line);
    world = done.world;
    expect.soft(withoutTimes(entryOf(line, done))).toBe(withoutTimes(recorded[index] ?? ""));
  }
  expect(recorded).toHaveLength(lines.length);
});
