import type { ExplorableEngine } from "./explorable-driver.ts";
import type { Explorable } from "../../runtime/protocol/explorable.ts";
import { resultOf } from "../../runtime/client/call-once.ts";
import { newWorker, preloadParts } from "../../runtime/client/new-worker.ts";

/** Starts the engine in its own worker. It handles one request at a time. */
export function connectEngine({ pictures }: Explorable): ExplorableEngine {
  const worker = newWorker();
  preloadParts(["explorables", "drawings", ...pictures.map(({ view }) => `${view}-drawing`)]);
  return {
    close: worker.close,
    ask: async (request) => {
      const result = resultOf(await worker.call("explore", request));
      if ("kind" in result) throw new Error(result.message);
      return result;
    },
  };
}
