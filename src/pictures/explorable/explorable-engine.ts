import type { FromWorker, ToWorker } from "../../runtime/protocol/protocol.ts";
import type { ExplorableEngine } from "./explorable-driver.ts";
import type { Explorable } from "../../runtime/protocol/explorable.ts";
import { workerFailure } from "../../runtime/protocol/load-failure.ts";
import { newWorker, preloadParts } from "../../runtime/client/new-worker.ts";

/** Starts the engine in its own worker. It handles one request at a time. */
export function connectEngine({ pictures }: Explorable): ExplorableEngine {
  const worker = newWorker();
  preloadParts(["explorables", "drawings", ...pictures.map(({ view }) => `${view}-drawing`)]);
  return {
    close: () => worker.terminate(),
    ask: (ask) =>
      new Promise((resolve, reject) => {
        worker.onmessage = ({ data }: MessageEvent<FromWorker>) => {
          if (data.kind === "explored") resolve(data.snapshot);
          if (data.kind === "failed") reject(new Error(data.message));
        };
        worker.onerror = (event) => {
          event.preventDefault();
          reject(new Error(workerFailure(event)));
        };
        worker.postMessage({ kind: "explore", id: 0, ask } satisfies ToWorker);
      }),
  };
}
