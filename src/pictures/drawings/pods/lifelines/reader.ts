// One Pod's container as it starts, serves and is killed, with its probes and requests.
import type { PictureResult, Reader, RecordedRun } from "../../contract.ts";
import { totalSeconds } from "../../reading/measures.ts";
import { livesOf, mostAffected, type PodLife } from "../../reading/pod-life.ts";
import { type SampledRun, sampleRun, secondsOf, spansOf } from "../../reading/samples.ts";
import type { VitalsPicture } from "../vitals/model.ts";
import { readTimeline } from "../vitals/read-timeline.ts";
import { unhealthyLines } from "./read-probes.ts";

/** The share of the run that passes between the outcome and the verdict. */
const VERDICT_DELAY = 0.1;
/** A shorter gap is the time that any restart takes. */
const WAIT_MILLIS_MIN = 2000;

export const lifelinesReader: Reader<"lifelines", VitalsPicture> = {
  read: lifelinesOf,
  showsTrouble: ({ kills, phases }) => kills.length > 0 || phases.some(({ state }) => state !== "serving"),
  measures: ({ phases }) => {
    const outages = phases.filter(({ state }) => state !== "serving" && state !== "slow");
    return [totalSeconds("notServingSeconds", outages)];
  },
  replay: ({ phases, length }) => ({ isEmpty: phases.length === 0, window: { from: 0, to: length } }),
};

function lifelinesOf(recorded: RecordedRun): PictureResult<VitalsPicture> {
  const run = sampleRun(recorded);
  const { length } = run;
  const lives = livesOf(run);
  const data = readTimeline(run, { lives, life: chooseLife(run, lives), explainsSpare: true });
  const { phases, kills } = data;
  const restarts = spansOf(run, ({ pods }) =>
    pods
      .flatMap(({ pod }) => pod.status.containerStatuses ?? [])
      .reduce((sum, { restartCount }) => sum + restartCount, 0),
  );
  const serving = phases.find(({ state }) => state === "serving");
  const hang = phases.find(({ state }) => state === "hung");
  const waits = phases.filter(({ state, from, to }) => state === "backOff" && to - from >= WAIT_MILLIS_MIN);
  // A second kill shows that the restarts are a loop, or the application serves until the end.
  const decidedAt = kills[1] ?? (phases.at(-1)?.state === "serving" ? phases.at(-1)?.from : undefined) ?? length;
  // Waits can be compared only once the last has ended.
  const comparedAt = waits.slice(1).at(-1)?.to ?? 0;
  return {
    data,
    facts: {
      sigterms: kills.length,
      firstSigterm: secondsOf(kills[0]),
      servesAfter: secondsOf(serving?.from),
      hungFor: secondsOf(hang && hang.to - hang.from),
    },
    moments: restarts.map(({ from, value }) => ({ share: from / length, facts: { restarts: value } })),
    reveal: Math.min(1, Math.max(decidedAt, comparedAt) / length + VERDICT_DELAY),
  };
}

/** The Pod with the most failed probes. Without any, it is one that fails unnoticed. */
function chooseLife(run: SampledRun, lives: readonly PodLife[]): PodLife | undefined {
  const failing = lives.filter(({ activityAt }) =>
    run.samples.some((sample) => ["hung", "failing"].includes(activityAt(sample)?.container?.state ?? "")),
  );
  return mostAffected([...failing, ...lives], (life) => unhealthyLines(run, life).length);
}
