import { expect, test } from "vitest";
import { boot, exec, workers } from "../../index.ts";

const world = boot(workers(1), { seed: 1 });

function build(base: string, copy: string) {
  const dockerfile = `FROM busybox:1.37 AS first\\nRUN echo tea > /page\\nFROM ${base}\\nCOPY --from=first ${copy}\\n`;
  return exec(world, `mkdir app; printf '${dockerfile}' > app/Dockerfile; docker build -q app`);
}

test.each(["/ /", ". .", "/bin/ /bin/"])("copying %s to an empty image does not silently lose the programs", (copy) => {
  expect(build("scratch", copy).stderr).toContain("not simulated");
});

test.each([
  ["scratch", "/page /page"],
  ["busybox:1.37", "/ /"],
])("%s can still get %s", (base, copy) => {
  expect(build(base, copy).exitCode).toBe(0);
});
