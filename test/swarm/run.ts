/**
 * `node test/swarm/run.ts [STORY] [--from N] [--count N]`: runs each story under seeded fault schedules, and prints each
 * violated invariant with a minimal schedule that reproduces it. Exits with 0 if there is none.
 */
import { argv, exit, stdout } from "node:process";
import { parseArgs } from "node:util";
import { planOf, play, prepare } from "./play.ts";
import { shrink } from "./shrink.ts";
import { stories } from "./stories/index.ts";
import type { Story } from "./story.ts";

const { values, positionals } = parseArgs({
  args: argv.slice(2),
  allowPositionals: true,
  options: { from: { type: "string" }, count: { type: "string" }, "keep-going": { type: "boolean" } },
});
const from = Number(values.from ?? 1);
const count = Number(values.count ?? 20);
const wanted = positionals[0] ?? "";

function runStory(story: Story): number {
  const prepared = prepare(story);
  let broken = 0;
  const before = process.cpuUsage();
  for (let seed = from; seed < from + count; seed++) {
    const plan = planOf(story, seed);
    const violation = play(story, prepared, plan);
    if (violation === undefined) continue;
    broken += 1;
    stdout.write(`${story.name} seed ${seed}: ${violation.law} broken at ${violation.at} ms: ${violation.what}\n`);
    const smallest = shrink(story, prepared, { plan, violation });
    for (const { at, until, what } of smallest.plan.troubles) stdout.write(`    ${at}–${until} ms ${what}\n`);
    stdout.write(
      `    acts at ${smallest.plan.acts.map(({ at }) => at).join(", ")} ms; then at ${smallest.violation.at} ms: ${smallest.violation.what}\n`,
    );
    if (values["keep-going"] !== true) break;
  }
  const { user, system } = process.cpuUsage(before);
  stdout.write(`${story.name}: ${count} schedules, ${broken} broken, ${((user + system) / 1e6).toFixed(1)} s\n`);
  return broken;
}

const all = stories.filter(({ name }) => name.includes(wanted)).map(runStory);
exit(all.some((broken) => broken > 0) ? 1 : 0);
