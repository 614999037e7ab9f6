import type { DrillInput, DrillReplay } from "@workbook/labs";
import { resultOf } from "../../runtime/client/call-once.ts";
import type { EngineWorker } from "../../runtime/client/engine-worker.ts";
import { newWorker } from "../../runtime/client/new-worker.ts";
import type { Failure } from "../../runtime/protocol/calls.ts";
import type { Exported, Replayed } from "../../kinds/drill/protocol.ts";

/** A run of the drills never yields, so replays need a worker of their own. */
export interface Replayer {
  readonly replay: (input: DrillInput, replay: DrillReplay) => Promise<Replayed | Failure>;
  readonly exportPatch: (input: DrillInput) => Promise<Exported | Failure>;
  /** Ends the worker. The next replay starts a new one. */
  readonly close: () => void;
}

export function createReplayer(): Replayer {
  const inputKeys = new WeakMap<DrillInput, number>();
  let lastKey = 0;
  let worker: EngineWorker | undefined;
  return {
    close: () => worker?.close(),
    replay: (input, replay) => {
      const inputKey = inputKeys.get(input) ?? ++lastKey;
      inputKeys.set(input, inputKey);
      return (worker ??= newWorker()).call("replayDrill", { input, inputKey, replay }).then(resultOf);
    },
    exportPatch: (input) => (worker ??= newWorker()).call("exportDrillPatch", input).then(resultOf),
  };
}
