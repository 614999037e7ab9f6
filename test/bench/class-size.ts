// `node test/bench/class-size.ts light|full SIZE… [--bin FILE]`: the CPU time and peak memory of grading a class of each size.
// light: one lab, and every learner's answer is different. full: every lab, untouched except for that one.
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { parseArgs } from "node:util";
import { runMeasured } from "./usage.ts";

const LAB = "first-steps/run-a-pod";

const { values, positionals } = parseArgs({
  allowPositionals: true,
  options: { bin: { type: "string", default: join(import.meta.dirname, "../../src/cli/bin.mjs") } },
});
const [kind, ...sizes] = positionals;
const bin = resolve(values.bin);
const home = mkdtempSync(join(tmpdir(), "workbook-bench-"));

function workbook(line: string): { readonly cpuSeconds: number; readonly mebibytes: number } {
  const { status, stderr, ...usage } = runMeasured([bin, ...line.split(" ")], { cwd: home });
  if (status !== 0 && status !== 1) throw new Error(`workbook ${line}: exit code ${status}\n${stderr}`);
  return usage;
}

try {
  workbook(`start ${kind === "full" ? "--all" : LAB} --assignment template`);
  for (const size of sizes.map(Number)) {
    for (let learner = 0; learner < size; learner++) {
      const learnerDirectory = join(home, `class-${size}/learner-${learner}`);
      cpSync(join(home, "template"), learnerDirectory, { recursive: true });
      const commands = `kubectl run greeter --image=httpd:2.4 --labels=id=n${learner}\nkubectl delete pod leftover\n`;
      writeFileSync(join(learnerDirectory, LAB, "commands.sh"), commands);
    }
    const options = "--class --locked template/workbook.lock.json --threads 2 --reporter csv=gradebook.csv";
    const { cpuSeconds, mebibytes } = workbook(`grade class-${size} ${options}`);
    const [head = "", ...rows] = readFileSync(join(home, "gradebook.csv"), "utf8").trim().split("\r\n");
    const labs = head.split(",").filter((column) => column.includes("/")).length;
    const complete = rows.filter((row) => row.endsWith(",")).length;
    console.log(
      `${complete} of ${size} learners, ${labs} labs: ${cpuSeconds.toFixed(1)} s CPU, ${Math.round(mebibytes)} MiB`,
    );
  }
} finally {
  rmSync(home, { recursive: true, force: true });
}
