/**
 * The wall-clock time and peak memory of whole `workbook` processes, as medians of `RUNS` runs (default: 3).
 * `ONLY=TEXT` selects the commands whose names contain TEXT.
 * `OTHER_CHECKOUT=DIR npm run bench -- commands` also measures another checkout, which needs its dependencies.
 * The two take turns, so a change in the machine's speed affects both.
 */
import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { HARDENED } from "../drill/applications.ts";
import { median, runsOr } from "./measure.ts";
import { runMeasured } from "./usage.ts";

/** The last line is timed. Those before it run once. */
const COMMANDS = {
  "`list`": ["list"],
  "`kubectl get nodes`": ["kubectl get nodes"],
  "`start interview`": ["start interview RUN"],
  "`grade`: a level": ["start termination/save-the-requests work --solution", "grade work"],
  "`grade`: a lab": ["start probes/slow-starter work --solution", "grade work"],
  "`grade`: a series": ["start termination/series work --solution", "grade work"],
  "`grade`: the course `interview`": ["start interview work --solution", "grade work"],
  "`grade`: an incident of difficulty 2": ["incident --seed 4242 --level 2 work --solution", "grade work"],
  "`grade`: a full CKA paper": ["exam cka --seed 7 work --solution", "grade work"],
  "`grade`: the project's last stage": ["start project/git work --solution", "grade work"],
  "`drill`: one workload": ["drill application.yaml"],
};

interface Usage {
  readonly seconds: number;
  /** The peak resident memory of the process, with all its threads. */
  readonly mebibytes: number;
}

interface Side {
  readonly checkout: string;
  readonly directory: string;
}

export function* commandTimeLines(): Generator<string> {
  const other = process.env["OTHER_CHECKOUT"];
  const here = resolve(import.meta.dirname, "../..");
  const checkouts = other === undefined ? [here] : [resolve(other), here];
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const head = ["`workbook`", ...(other === undefined ? ["Here"] : ["Other", "Here", "Ratio of the times"])];
  yield* [line(head), line(head.map(() => "---"))];
  for (const [name, lines] of Object.entries(COMMANDS)) {
    if (!name.includes(process.env["ONLY"] ?? "")) continue;
    const medians = medianUsage(checkouts, lines);
    const cells = medians.map(({ seconds, mebibytes }) => `${seconds.toFixed(1)} s, ${mebibytes.toFixed(0)} MiB`);
    const [before, after] = medians;
    yield line([name, ...cells, ...(before && after ? [(after.seconds / before.seconds).toFixed(2)] : [])]);
  }
}

function medianUsage(checkouts: readonly string[], lines: readonly string[]): readonly Usage[] {
  const home = mkdtempSync(join(tmpdir(), "workbook-bench-"));
  // Each checkout grades its own solution, because a lab may have changed between them.
  const sides = checkouts.map((checkout, index) => ({
    checkout,
    directory: join(home, String(index)),
    runs: [] as Usage[],
  }));
  for (const side of sides) {
    mkdirSync(side.directory);
    writeFileSync(join(side.directory, "application.yaml"), HARDENED);
    for (const line of lines.slice(0, -1)) workbook(side, line);
  }
  // The first round fills the caches, and is not counted.
  for (let round = 0; round <= runsOr(3); round++)
    for (const side of sides) side.runs.push(workbook(side, lines.at(-1)!.replace("RUN", `run-${round}`)));
  rmSync(home, { recursive: true });
  return sides.map(({ runs: [, ...counted] }) => ({
    seconds: median(counted.map(({ seconds }) => seconds)),
    mebibytes: median(counted.map(({ mebibytes }) => mebibytes)),
  }));
}

/** Throws unless the command succeeds. */
function workbook({ checkout, directory }: Side, line: string): Usage {
  const before = performance.now();
  const args = [join(checkout, "src/cli/bin.mjs"), ...line.split(" ")];
  const { status, stderr, mebibytes } = runMeasured(args, { cwd: directory });
  if (status !== 0) throw new Error(`workbook ${line}: exit code ${status}\n${stderr}`);
  return { seconds: (performance.now() - before) / 1000, mebibytes };
}
