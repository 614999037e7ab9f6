import { type Lab, labOf, labs, type Submission, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { openLevel } from "../../../test/labs/level-player.ts";
import { openLiveLab } from "../../../test/labs/live-lab.ts";
import { drawsRun, isAidedLevel } from "../../runtime/protocol/card.ts";
import type { Precomputed } from "../../runtime/protocol/precomputed.ts";
import { gradesKnownAnswers } from "../testing/tiers.ts";
import { simulationOfLab } from "./simulation-cache.ts";
import { resultOf } from "./simulations.ts";

const firstLevels = labs.filter(({ level }) => level?.number === 1);

function asSent<Value>(value: Value): Value {
  return JSON.parse(JSON.stringify(value)) as Value;
}

function precomputedOf(lab: Lab): Precomputed {
  return asSent(resultOf(simulationOfLab(lab)).precomputed!);
}

/** Opens the level, and hands in this work as its first move. The worker's grades arrive only if `isGraded`. */
async function play(lab: Lab, { files, commands }: Submission, isGraded: boolean) {
  const live = openLiveLab(lab, undefined, words, isGraded ? undefined : precomputedOf(lab));
  const wait = isGraded ? live.finish : live.deliver;
  await wait();
  for (const line of commands) live.type(line);
  const edits = Object.entries(files).filter(([path, text]) => live.sync.files()[path] !== text);
  for (const [path, text] of edits) live.sync.write(path, text);
  if (edits.length > 0) live.loop.gradeFiles();
  await wait();
  const state = asSent(live.loop.state());
  live.close();
  return { ...state, stored: live.stored.grades };
}

test("the list of first clicks has what each series' first picture offers", async () => {
  const clicks: Record<string, unknown> = {};
  for (const lab of firstLevels) {
    const level = await openLevel(lab);
    clicks[lab.id] = (await level.look()).buttons;
    level.close();
  }
  await expect(`${JSON.stringify(clicks, undefined, 2)}\n`).toMatchFileSnapshot("./first-clicks.snapshot.json");
});

const SAMPLE = ["probes/slow-starter", "first-steps/run-a-pod"].map((id) => labOf(id)!);
const compared = [...(gradesKnownAnswers() ? labs.filter(({ level }) => level) : firstLevels), ...SAMPLE];

test.each(compared.map(({ id }) => id))("each precomputed result of %s equals the live one", async (id) => {
  const lab = labOf(id)!;
  const { start, commands, evaluations } = precomputedOf(lab);
  if (lab.level?.number === 1) expect(evaluations.length).toBeGreaterThan(2);
  for (const { request, outcome } of evaluations) {
    const real = await play(lab, request.submission, true);
    const shown = await play(lab, request.submission, false);
    expect(outcome.final).toEqual(real.result!.final);
    expect(shown.picture?.run).toEqual(real.picture?.run);
    if (real.result!.isSolved) expect(shown.result!.report).toEqual(real.result!.report);
    else expect(shown.result).toEqual(real.result);
    // Only a real grade stores a win.
    expect(shown.isWon || shown.stored.some(({ report }) => report.passed)).toBe(false);
  }
  for (const [line, cluster] of [[undefined, start] as const, ...Object.entries(commands)]) {
    const { session, transcript, close } = openLiveLab(lab);
    close();
    if (line !== undefined) session.command(line);
    while (session.state().frame!.lastCommand === "running") session.pass(100);
    const drawn = await session.picture([]);
    const picture: unknown =
      drawn.kind === "data" && !(isAidedLevel(lab) && drawsRun(lab)) ? JSON.parse(drawn.json) : null;
    expect(asSent({ frame: session.state().frame, output: transcript.text, picture })).toEqual(cluster);
  }
});
