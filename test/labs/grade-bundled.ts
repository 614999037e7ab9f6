// `node test/labs/grade-bundled.ts [CHAPTER…]` grades each lab's reference with the scripts that the browser runs.
import { chapters } from "@workbook/labs";
import { bundleWorker } from "../../src/tools/worker/bundle.ts";
import { startWorker } from "./bundled-worker.ts";

const wanted = process.argv.slice(2);
const unknown = wanted.find((id) => !chapters.some((chapter) => chapter.id === id));
if (unknown !== undefined) throw new Error(`there is no chapter ${unknown}`);

const bundle = await bundleWorker();
const counts = { passed: 0, failed: 0 };
for (const chapter of chapters.filter(({ id }) => wanted.length === 0 || wanted.includes(id))) {
  const { call } = startWorker(bundle);
  for (const { id, solution } of chapter.labs) {
    const answer = call("evaluate", { lab: id, submission: solution });
    const isPassed = answer.kind === "evaluated" && answer.final.passed;
    counts[isPassed ? "passed" : "failed"] += 1;
    console.log(isPassed ? `passed ${id}` : `FAILED ${id}: ${JSON.stringify(answer)}`);
  }
}
console.log(`${counts.passed} passed, ${counts.failed} failed`);
process.exitCode = counts.failed === 0 ? 0 : 1;
