import { expect, test } from "vitest";
import { printedBy } from "../../../authoring/small-world.ts";
import { gradedCluster, stageStarter } from "../../../grading/stage.ts";
import { labOf } from "../../../catalog/lab-of.ts";

const readTheChains = labOf("kube-proxy/read-the-chains")!;
const RULES = readTheChains.files.find(({ path }) => path === "rules.txt")!.text;

test("rules.txt is what the node has, without comments, marks and probabilities", () => {
  const { world } = stageStarter(readTheChains, readTheChains.seed, gradedCluster(readTheChains));
  const lines = printedBy(world, "ssh worker-1 iptables-save -t nat")
    .replaceAll(/ -m comment --comment "[^"]*"| -m statistic --mode random| -m tcp/g, "")
    .replaceAll(/--probability \S+/g, "--probability ???")
    .replaceAll(/^(-A KUBE-SVC-\S+) -j/gm, "$1 --probability ??? -j")
    .split("\n");
  expect(lines).toEqual(expect.arrayContaining(RULES.trimEnd().split("\n")));
});
