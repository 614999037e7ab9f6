// `helm template` and `kubectl kustomize` against a recording of the real programs (rendering/record.ts).
import { advance, boot, exec, freeCluster, writeFile } from "@workbook/engine";
import { expect, test } from "vitest";
import { commands, files, read } from "./cases.ts";

test("every recorded command prints what Helm 4.2.0 and kubectl 1.36 printed", () => {
  const recorded = read("recording.txt")
    .split(/^\$ .*\n/m)
    .slice(1);
  expect(recorded).toHaveLength(commands.length);
  let world = advance(boot(freeCluster(1), { seed: 1 }), { for: 1000 });
  for (const [path, text] of files) world = writeFile(world, `/home/learner/${path}`, text);
  for (const [index, command] of commands.entries()) {
    const result = exec(world, `{ ${command}; } 2>&1`);
    ({ world } = result);
    expect.soft(`${result.stdout}[exit ${result.exitCode}]\n`, command).toBe(recorded[index]);
  }
});
