import type { ExplorableEngine } from "./explorable-driver.ts";
import { valuesOf } from "./explorable-rules.ts";
import type { ExplorableCard } from "../../runtime/protocol/explorable.ts";

/** Stands in for the engine of an inline figure, whose runs the build has recorded. */
export function recordedEngine({ spec, first, otherRuns = [] }: ExplorableCard): ExplorableEngine {
  return {
    close: () => undefined,
    ask: (request) => {
      if (request.kind !== "begin") return Promise.reject(new Error(`a recording cannot answer "${request.kind}"`));
      const { settings } = request;
      const run = [first, ...otherRuns].find(({ values }) =>
        Object.entries(settings).every(([name, value]) => values[name] === value),
      );
      if (run === undefined) return Promise.reject(new Error("these settings were not recorded"));
      // A translation shares the English recording, but its options set other words.
      return Promise.resolve({ ...run, values: { ...run.values, ...valuesOf(spec, settings) } });
    },
  };
}
