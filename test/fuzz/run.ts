/**
 * `node test/fuzz/run.ts [--requests N] [--cluster N] [--settings N] [--lines N] [--seed N] [--show N]`
 * Fuzzes the API server, a whole cluster, the ConfigMaps that its components read, and the learner's shell. Exits with
 * 1 if a response is wrong or the cluster stops working.
 */
import { argv, exit, memoryUsage, stdout } from "node:process";
import { parseArgs } from "node:util";
import { setFlagsFromString } from "node:v8";
import { runInNewContext } from "node:vm";
import { runCampaign, type Campaign } from "./campaign.ts";
import { clusterProblem } from "./cluster.ts";
import { gitLineProblems, fluxLineProblems, lineProblems } from "./lines.ts";
import { settingsProblems } from "./settings.ts";

const REQUESTS = 100_000;

const { values } = parseArgs({
  args: argv.slice(2),
  options: {
    requests: { type: "string", default: String(REQUESTS) },
    seed: { type: "string", default: "1" },
    show: { type: "string", default: "10" },
    cluster: { type: "string", default: "1000" },
    settings: { type: "string", default: "1000" },
    lines: { type: "string", default: "10000" },
  },
});

setFlagsFromString("--expose-gc");
const collectGarbage = runInNewContext("gc") as () => void;

const startedAt = performance.now();
const outcome = runCampaign(Number(values.seed), Number(values.requests), (done) => {
  if (done % 20_000 !== 0) return;
  collectGarbage();
  const megabytes = memoryUsage().heapUsed / 1_000_000;
  stdout.write(`${done} requests, ${megabytes.toFixed(1)} MB in use\n`);
});
print(outcome);
stdout.write(`${((performance.now() - startedAt) / 1000).toFixed(1)} s\n`);
const problem = clusterProblem(Number(values.seed), Number(values.cluster));
stdout.write(problem === undefined ? `the cluster works after ${values.cluster} requests\n` : `${problem}\n`);
const settings = settingsProblems(Number(values.seed), Number(values.settings));
stdout.write(`${settings.length} of ${values.settings} changed ConfigMaps end the world\n`);
const lines = [lineProblems, gitLineProblems, fluxLineProblems].flatMap((problems) =>
  problems(Number(values.seed), Number(values.lines)),
);
stdout.write(`${lines.length} of ${3 * Number(values.lines)} typed lines end the world\n`);
const crashes = [...settings, ...lines];
for (const crash of crashes.slice(0, Number(values.show))) stdout.write(`${crash}\n`);
exit(outcome.findings.length === 0 && problem === undefined && crashes.length === 0 ? 0 : 1);

function print({ codes, findings }: Campaign): void {
  const total = [...codes.values()].reduce((sum, count) => sum + count, 0);
  for (const [code, times] of [...codes].toSorted(([one], [other]) => one - other)) {
    stdout.write(`${String(code)}  ${String(times).padStart(6)}  ${((times * 100) / total).toFixed(1)} %\n`);
  }
  const deep = [...codes].reduce((sum, [code, times]) => (reachedValidation(code) ? sum + times : sum), 0);
  stdout.write(`${((deep * 100) / total).toFixed(1)} % reached the store or its rules (2xx, 409, 422)\n`);
  for (const { number, problem, request } of findings.slice(0, Number(values.show))) {
    stdout.write(`request ${number}: ${problem}\n  ${JSON.stringify(request).slice(0, 1500)}\n`);
  }
  stdout.write(`${findings.length} wrong answers\n`);
}

function reachedValidation(code: number): boolean {
  return (code >= 200 && code < 300) || code === 409 || code === 422;
}
