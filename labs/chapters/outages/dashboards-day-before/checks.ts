import type { LabCode } from "../../../model/lab-code.ts";
import { hangIsRestarted } from "../hung-store.ts";

const GROW_LOG = "ssh worker-1 'for n in 2 3 4 5 6 7 8 9; do sudo fallocate -l 256M /srv/metrics/wal/0000000$n; done'";
const CHANGE_MILLIS = 2000;
/** The check `ready` looks at the end of the run, which comes this long after the change. */
const READY_SECONDS_MAX = 150;

export const code: LabCode = {
  faults: () => [
    { atMillis: 0, told: "grows", steps: [{ background: GROW_LOG }] },
    {
      atMillis: CHANGE_MILLIS,
      told: "change",
      steps: [{ background: "kubectl set env deployment/metrics RETENTION=31d" }],
    },
  ],
  durationMillis: () => CHANGE_MILLIS + READY_SECONDS_MAX * 1000,
  limits: { within: { back: READY_SECONDS_MAX } },
  checks: { watched: hangIsRestarted },
};
