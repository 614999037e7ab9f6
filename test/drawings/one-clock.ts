// Compares what an explorable displays at several times with its recording at those times.
import { exec, viewFacts } from "@workbook/engine";
import { keyframesOf, substituteText, variablesIn } from "@workbook/labs";
import { expect } from "vitest";
import { displayOf, needsEngineToPlay } from "../../src/pictures/explorable/explorable-display.ts";
import { fillTemplate, resultOf, settingsOf } from "../../src/pictures/explorable/explorable-rules.ts";
import type { Explorable, Values } from "../../src/runtime/protocol/explorable.ts";
import { clusterFacts } from "../../src/pictures/drawings/reading/cluster-facts.ts";
import { advanceRun, beginRun } from "../../src/pictures/worker/explorable/run.ts";
import { snapshotOf } from "../../src/pictures/worker/explorable/snapshot.ts";
import { worldAt } from "../../src/runtime/simulation/timeline.ts";

const SHARES = [0, 0.23, 0.47, 0.71, 0.93, 1];

/** Returns the last snapshot, with its verdict. */
export function expectOneClock(spec: Explorable, given: Values) {
  const begun = beginRun(spec, settingsOf(spec, given));
  const run = spec.speed === undefined ? begun : advanceRun(begun, 1000);
  const end = snapshotOf(run);
  const verdict = resultOf(spec, end.values).text;
  const where = JSON.stringify(given);

  const lastMoment = Object.assign({}, ...(end.moments ?? []).map(({ facts }) => facts));
  expect(end.values, `${where}: the counters must end at the run's facts`).toMatchObject(lastMoment);

  const verdicts = (spec.seconds === undefined ? [1] : SHARES).map((share) => {
    const snapshot = snapshotOf(run, share);
    // A frame that the engine computes must not follow a playhead that is ahead of it.
    const display = displayOf(spec, snapshot, needsEngineToPlay(spec) ? 1 : share);
    expect(display.share).toBeCloseTo(share, 2);
    for (const [index, { label, value }] of (spec.readouts ?? []).entries()) {
      const place = `${where} at ${share}: ${label}`;
      expect(display.readouts[index].value, place).toBeDefined();
      const recorded = recordedFacts(run, share, [...variablesIn(value)]);
      if (recorded !== undefined) expect(display.readouts[index].value, place).toBe(substituteText(value, recorded));
    }
    return display.result?.text;
  });

  const first = verdicts.indexOf(verdict);
  expect(first, `${where}: the verdict must appear, but not before the run`).toBeGreaterThanOrEqual(
    spec.seconds === undefined ? 0 : 1,
  );
  expect(verdicts, `${where}: the verdict must stay`).toEqual(
    verdicts.map((_, index) => (index < first ? undefined : verdict)),
  );
  return { ...end, text: verdict };
}

/** Asks the recorded world itself. A fact that only a drawing computes is checked in that drawing's test. */
function recordedFacts(run, share: number, names: readonly string[]): Values | undefined {
  const { length, values } = snapshotOf(run);
  const world = worldAt({ marks: keyframesOf(run.execution) }, run.start.simulation.now + Math.round(share * length));
  const reads = fillTemplate(run.spec.read ?? {}, values);
  const facts = { ...clusterFacts(viewFacts.cluster(world)), ...run.settings };
  for (const name of names) if (name in reads) facts[name] = exec(world, reads[name]).stdout.trim();
  return names.every((name) => name in facts) ? facts : undefined;
}
