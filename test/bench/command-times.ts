/**
 * The wall-clock time and peak memory of whole `workbook` processes, as medians of `RUNS` runs (default: 3).
 * Each runs twice in a row: first without the cached clusters, and then again with them.
 * `ONLY=TEXT` selects the commands whose names contain TEXT.
 * `OTHER_CHECKOUT=DIR npm run bench -- commands` also measures another checkout, which needs its dependencies.
 * The two take turns, so a change in the machine's speed affects both.
 */
import { globSync, mkdirSync, mkdtempSync, rmSync, writeFileSync } from "node:fs";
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
  readonly first: Usage[];
  readonly again: Usage[];
}

export function* commandTimeLines(): Generator<string> {
  const other = process.env["OTHER_CHECKOUT"];
  const here = resolve(import.meta.dirname, "../..");
  const checkouts = other === undefined ? [here] : [resolve(other), here];
  const line = (cells: readonly string[]): string => `| ${cells.join(" | ")} |`;
  const head = ["`workbook`", ...(other === undefined ? [] : ["Other"]), "Here"];
  yield* [line(head), line(head.map(() => "---"))];
  for (const [name, lines] of Object.entries(COMMANDS))
    if (name.includes(process.env["ONLY"] ?? "")) yield line([name, ...timeOnEach(checkouts, lines).map(describe)]);
}

function describe({ first, again }: Side): string {
  const seconds = (runs: readonly Usage[]): string => median(runs.map((run) => run.seconds)).toFixed(1);
  return `${seconds(first)} s, again ${seconds(again)} s, ${median(first.map((run) => run.mebibytes)).toFixed(0)} MiB`;
}

function timeOnEach(checkouts: readonly string[], lines: readonly string[]): readonly Side[] {
  const home = mkdtempSync(join(tmpdir(), "workbook-bench-"));
  const sides = checkouts.map((checkout, index): Side => {
    return { checkout, directory: join(home, String(index)), first: [], again: [] };
  });
  let count = 0;
  const time = (side: Side): Usage => workbook(side, lines.at(-1)!.replace("RUN", `run-${count++}`));
  for (const side of sides) {
    mkdirSync(side.directory);
    writeFileSync(join(side.directory, "application.yaml"), HARDENED);
    // Each checkout grades its own solution, because a lab may have changed between them.
    for (const line of lines.slice(0, -1)) workbook(side, line);
    time(side); // Fills the compile cache.
  }
  for (let round = 0; round < runsOr(3); round++)
    for (const side of sides) {
      for (const file of globSync(join(side.directory, "cache/*/workbook-world-*"))) rmSync(file);
      side.first.push(time(side));
      side.again.push(time(side));
    }
  rmSync(home, { recursive: true });
  return sides;
}

/** Throws unless the command succeeds. */
function workbook({ checkout, directory }: Side, line: string): Usage {
  const before = performance.now();
  const args = [join(checkout, "src/cli/bin.mjs"), ...line.split(" ")];
  const env = { NODE_COMPILE_CACHE: join(directory, "cache"), XDG_CACHE_HOME: directory };
  const { status, stderr, mebibytes } = runMeasured(args, { cwd: directory, env });
  if (status !== 0) throw new Error(`workbook ${line}: exit code ${status}\n${stderr}`);
  return { seconds: (performance.now() - before) / 1000, mebibytes };
}
