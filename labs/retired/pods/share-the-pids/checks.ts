import type { World } from "@workbook/engine";
import { observe, succeeded } from "../../../authoring/steps.ts";
import { fork } from "../../../checks/fork.ts";
import { readerOf } from "../../../checks/objects.ts";
import { atTheEnd, behavior, fromTheStart } from "../../../checks/temporal.ts";
import type { Evidence, Failure, Judgement } from "../../../model/lab.ts";
import type { LabCode } from "../../../model/lab-code.ts";
import { podAt } from "../../../authoring/small-world.ts";
import type { Run } from "../../../model/run.ts";
import { onApi, specIn } from "./on-api.ts";

const SIGNAL_TIMEOUT_MILLIS = 20_000;

const SHARE_PIDS_PATCH = `{"spec":{"shareProcessNamespace":true}}`;

const RUNS: readonly Run[] = [
  {
    steps: [
      `kubectl run shared --image=busybox --overrides='${SHARE_PIDS_PATCH}' --command -- sleep 3600`,
      "sleep 20",
      "kubectl exec shared -- ps",
      observe("first", ({ stdout }) => (/\b1 root +\/pause/.test(stdout) ? "pause" : "app")),
    ],
  },
  {
    steps: [
      `kubectl patch pod tools -p '${SHARE_PIDS_PATCH}'`,
      observe("edit", (seen) => (succeeded(seen) ? "restarted" : "refused")),
    ],
  },
];

export const code: LabCode = {
  isSettled: (world) =>
    (podAt(world, "tools").status?.containerStatuses ?? []).filter((status) => status.ready).length === 2,
  faults: (drawn) => [
    {
      atMillis: (drawn["afterSeconds"] ?? 2) * 1000,
      told: "signal",
      steps: [{ background: "kubectl exec tools -c debug -- sh -c 'kill -TERM $(pidof web-app)'" }],
    },
  ],
  durationMillis: (drawn) => (drawn["afterSeconds"] ?? 2) * 1000 + SIGNAL_TIMEOUT_MILLIS,
  checks: {
    "signal-arrives": behavior(signalArrives),
    "sees-the-app": atTheEnd(({ world }) => {
      const processList = psIn(world);
      // With hostPID, it sees the application too. Another check rejects that answer.
      return processList.includes("web-app") && /\b1 root +(?:\/pause|\/sbin\/init)/.test(processList)
        ? undefined
        : failed("sees-the-app", {});
    }),
    "nothing-more": fromTheStart(({ before }) => onApi["nothing-more"].judge(readerOf(before))),
    "same-pod": fromTheStart(({ before }) => onApi["same-pod"].judge(readerOf(before))),
  },
  onApi,
  runs: RUNS,
  diagnoses: [
    {
      reason: "host-processes",
      checks: ["nothing-more"],
      misconception: "pods/pid-is-shared",
      fits: ({ before }) => specIn(readerOf(before))?.hostPID === true,
    },
    {
      reason: "not-recreated",
      checks: ["signal-arrives"],
      fits: ({ ran, before }) =>
        ran.some(({ requests = [] }) => requests.some(({ code }) => code === 422)) &&
        specIn(readerOf(before))?.shareProcessNamespace !== true,
    },
  ],
};

function failed(reason: string, facts: Failure["facts"]): Failure {
  return { kind: "failed", reason, facts, object: "pod/tools" };
}

/** Passes once the application exits because of the other container's signal. */
function signalArrives({ lines, isOver }: Evidence): Judgement {
  const hasExited = lines.some((line) => line.reason === "ContainerExited" && line.facts?.["container"] === "app");
  if (hasExited) return { kind: "passed" };
  return isOver ? failed("signal-arrives", {}) : { kind: "undecided" };
}

function psIn(world: World): string {
  return fork(world, ["kubectl exec tools -c debug -- ps"]).outputs[0]?.stdout ?? "";
}
