// Plays each pair that has fewer than ROUND runs, once. record.sh runs it as `node record-round.ts ROUND PATTERN`.
import { appendFileSync, existsSync, readFileSync } from "node:fs";
import { loadavg } from "node:os";
import { isRunOf, type Pair, pairsOf } from "./pairs.ts";
import { awaitingPowerCut, cutPower, DRILL_PLAYS } from "./plays/drill.ts";
import { LOAD_BALANCING_PLAYS } from "./plays/load-balancing.ts";
import { PROBES_PLAYS } from "./plays/probes.ts";
import { TERMINATION_PLAYS } from "./plays/termination.ts";
import { beginTrial, sleep, until } from "./trial.ts";

const PLAYS = { ...DRILL_PLAYS, ...PROBES_PLAYS, ...TERMINATION_PLAYS, ...LOAD_BALANCING_PLAYS };
const SIDE_BY_SIDE = 4;
/** A drain would evict the Pods of other runs, and the lab's traffic would starve them. */
const ALONE = new Set(["drain", "termination/kept-connections"]);
const RUN_MILLIS_MAX = 1_200_000;

if (process.env["VICTIM_PID"] === undefined) throw new Error("This runs only in the sandbox. Use record.sh.");
const [round, pattern = ""] = process.argv.slice(2);
const due = [...pairsOf("drill"), ...pairsOf("labs")].filter(
  (pair) => new RegExp(pattern).test(`${pair.fault} ${pair.answer}`) && runCountOf(pair) < Number(round),
);

for (const pair of due.filter(({ fault }) => ALONE.has(fault))) await record(pair);

// The Pods of a lost node are replaced after six minutes. Once it is tainted, the other pairs use the remaining nodes.
const outages = due.filter(({ fault }) => fault === "node-loss").map(record);
if (outages.length > 0) {
  await until(() => awaitingPowerCut.length === outages.length, 300);
  cutPower();
  await sleep(70);
}

const queue = due.filter(({ fault }) => !ALONE.has(fault) && fault !== "node-loss").values();
const lanes = Array.from({ length: SIDE_BY_SIDE }, async (_, lane) => {
  await sleep(5 * lane);
  for (const pair of queue) await record(pair);
});
await Promise.all([...outages, ...lanes]);

/** A run that ends without a verdict goes to discarded.jsonl, with its reason. */
async function record(pair: Pair): Promise<void> {
  const play = PLAYS[pair.fault];
  if (play === undefined) throw new Error(`pairs.yaml: ${pair.fault} has no play.`);
  const end = new AbortController();
  const trial = await beginTrial(pair, AbortSignal.any([end.signal, AbortSignal.timeout(RUN_MILLIS_MAX)]));
  console.log(`${new Date().toISOString()} ${trial.namespace}: ${pair.fault} ${pair.answer}`);
  try {
    append(pair.group, pair, await play(trial));
  } catch (error) {
    append("discarded", pair, { reason: String(error) });
    process.exitCode = 1;
  }
  await trial.shell("kubectl delete deployments,replicasets,services,pods --all --now --wait=false");
  end.abort();
}

function append(name: string, { fault, answer, digest }: Pair, result: object): void {
  const line = JSON.stringify({ fault, answer, digest, ...result, load: loadavg()[0] });
  appendFileSync(fileOf(name), `${line}\n`);
  console.log(line);
}

function runCountOf(pair: Pair): number {
  const lines = existsSync(fileOf(pair.group)) ? readFileSync(fileOf(pair.group), "utf8").split("\n") : [];
  return lines.filter((line) => line !== "" && isRunOf(pair, JSON.parse(line) as Pair)).length;
}

function fileOf(name: string): string {
  return `${import.meta.dirname}/../data/verdicts/${name}.jsonl`;
}
