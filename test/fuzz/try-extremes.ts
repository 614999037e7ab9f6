// `node --max-old-space-size=MIB test/fuzz/try-extremes.ts SEED [LAB…]`: grades, reads and draws extreme answers as the page
// does, by default to all levels and core labs. It prints each before it starts, so the last line names the cause of an abort.
import { readFileSync, writeSync } from "node:fs";
import { registerHooks } from "node:module";
import { fileURLToPath } from "node:url";
import { runInNewContext } from "node:vm";
import { isFinished, type Lab, labs, prepare, type Prepared, reportOf, step, type Submission } from "@workbook/labs";
import { createElement } from "react";
import { prerender } from "react-dom/static";
import { transformSync } from "rolldown/utils";
import { loadComponent } from "../../src/pictures/drawings/load.ts";
import { checkedDrawing } from "../../src/pictures/worker/lab-picture/checked.ts";
import { liveDrawing } from "../../src/pictures/worker/lab-picture/live.ts";
import type { LabDrawing } from "../../src/runtime/protocol/lab-picture.ts";
import { listCoreLabs } from "../labs/core-labs.ts";
import { beginIn, requestFor } from "../labs/drawn-report.ts";
import { loadLab } from "../labs/load.ts";
import { extremeAnswers } from "./extreme-answers.ts";

/** For one answer. A rollout of the most Pods takes about 20 s, and the caps allow for a slower or busy machine. */
const CAP = { cpuSeconds: 60, millis: 300_000, markupLength: 2_000_000 };

registerHooks({
  load(url, context, next) {
    if (url.endsWith(".css")) return { format: "module", source: "", shortCircuit: true };
    if (!url.endsWith(".tsx")) return next(url, context);
    const path = fileURLToPath(url);
    const { code } = transformSync(path, readFileSync(path, "utf8"), {
      jsx: { runtime: "automatic" },
      tsconfig: false,
    });
    return { format: "module", source: code, shortCircuit: true };
  },
});

const [seed, ...named] = process.argv.slice(2);
const usual = new Set([...labs.filter(({ level }) => level !== undefined), ...listCoreLabs()].map(({ id }) => id));
for (const id of named.length > 0 ? named : usual) {
  const { lab } = loadLab(id);
  let prepared: Prepared | undefined;
  for (const { name, submission } of extremeAnswers(lab, Number(seed))) {
    writeSync(1, `${id} ${name} → `);
    const result = await attempt(lab, (prepared ??= prepare(lab)), submission).catch(
      (error: Error) => `FAULT ${error.stack?.split("\n").slice(0, 6).join("")}`,
    );
    writeSync(1, `${result}\n`);
    if (result.startsWith("FAULT")) process.exitCode = 1;
  }
}

async function attempt(lab: Lab, prepared: Prepared, submission: Submission): Promise<string> {
  const before = process.cpuUsage();
  const run = () => evaluate(lab, prepared, submission);
  const { report, drawings } = runInNewContext("run()", { run }, { timeout: CAP.millis }) as ReturnType<typeof run>;
  for (const { options, snapshot } of drawings) {
    const Drawing = await loadComponent(options.view);
    const props = { options, snapshot, data: snapshot.pictures[0], size: { width: 680, height: 440 }, speed: 0 };
    for (const share of [0.5, 1]) {
      const errors: unknown[] = [];
      const element = createElement(Drawing, { ...props, share, onClick() {} });
      const { prelude } = await prerender(element, { onError: (error) => void errors.push(error) });
      if (errors.length > 0) throw errors[0];
      const { length } = await new Response(prelude).text();
      if (length > CAP.markupLength) return `FAULT a drawing of ${length} characters`;
    }
  }
  const seconds = process.cpuUsage(before).user / 1e6;
  const fault = report.limit ?? (seconds > CAP.cpuSeconds ? "too slow" : undefined);
  return `${fault === undefined ? `${report.points}/${report.maxPoints}` : `FAULT ${fault}`} in ${seconds.toFixed(1)} s`;
}

function evaluate(lab: Lab, prepared: Prepared, submission: Submission) {
  const begin = beginIn(lab, prepared);
  const begun = begin(submission);
  const apply: typeof begin = (answer) => (answer === submission ? begun : begin(answer));
  let grading = begun;
  while (!isFinished(grading)) grading = step(grading, 1);
  const report = reportOf(grading);
  // The page draws no run of files that were refused.
  const isRefused = grading.staged.refusal !== undefined;
  const checked = isRefused ? undefined : checkedDrawing(lab, apply, requestFor(lab, submission, report));
  const drawings: readonly (LabDrawing | undefined)[] = [
    liveDrawing(lab, [grading.start, grading.staged.world]),
    checked?.kind === "failed" ? checked.drawing : undefined,
    checked?.kind === "passed" ? checked.after : undefined,
  ];
  return { report, drawings: drawings.filter((drawing) => drawing !== undefined) };
}
