/**
 * The wall-clock time and peak memory of `workbook grade` for four kinds of work, as medians of `RUNS` runs (default: 5).
 * `OTHER_CHECKOUT=DIR npm run bench -- "grade times"` also measures another checkout, which needs its dependencies.
 * The two take turns, so a change in the machine's speed affects both.
 */
import { mkdtempSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { median, runsOr } from "./measure.ts";
import { runMeasured } from "./usage.ts";

/** The arguments that write each solution, before the directory. */
const WORK = {
  "`first-steps/run-a-pod`": ["start", "first-steps/run-a-pod"],
  "`probes/slow-starter`": ["start", "probes/slow-starter"],
  "Incident 4242, level 2": ["incident", "--seed", "4242", "--level", "2"],
  "The project's last stage": ["start", "project/git"],
};

interface Usage {
  readonly seconds: number;
  /** The peak resident memory of the process, with all its threads. */
  readonly mebibytes: number;
}

export function* gradeTimeLines(): Generator<string> {
  const other = process.env["OTHER_CHECKOUT"];
  const here = resolve(import.meta.dirname, "../..");
  const checkouts = other === undefined ? [here] : [resolve(other), here];
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const head = ["`workbook grade`", ...(other === undefined ? ["Here"] : ["Other", "Here", "Ratio of the times"])];
  yield* [line(head), line(head.map(() => "---"))];
  for (const [name, start] of Object.entries(WORK)) {
    const medians = medianUsage(checkouts, start);
    const cells = medians.map(({ seconds, mebibytes }) => `${seconds.toFixed(1)} s, ${mebibytes.toFixed(0)} MiB`);
    const [before, after] = medians;
    yield line([name, ...cells, ...(before && after ? [(after.seconds / before.seconds).toFixed(2)] : [])]);
  }
}

function medianUsage(checkouts: readonly string[], start: readonly string[]): readonly Usage[] {
  const home = mkdtempSync(join(tmpdir(), "workbook-bench-"));
  // Each checkout grades its own solution, because a lab may have changed between them.
  const sides = checkouts.map((checkout, index) => ({
    checkout,
    work: join(home, String(index)),
    runs: [] as Usage[],
  }));
  for (const { checkout, work } of sides) workbook(checkout, [...start, work, "--solution"]);
  // The first round fills the caches, and is not counted.
  for (let round = 0; round <= runsOr(5); round++)
    for (const { checkout, work, runs } of sides) runs.push(workbook(checkout, ["grade", work]));
  rmSync(home, { recursive: true });
  return sides.map(({ runs: [, ...counted] }) => ({
    seconds: median(counted.map(({ seconds }) => seconds)),
    mebibytes: median(counted.map(({ mebibytes }) => mebibytes)),
  }));
}

/** Throws unless the command succeeds. */
function workbook(checkout: string, args: readonly string[]): Usage {
  const before = performance.now();
  const { status, stderr, mebibytes } = runMeasured([join(checkout, "src/cli/bin.mjs"), ...args]);
  if (status !== 0) throw new Error(`workbook ${args.join(" ")}: exit code ${status}\n${stderr}`);
  return { seconds: (performance.now() - before) / 1000, mebibytes };
}
