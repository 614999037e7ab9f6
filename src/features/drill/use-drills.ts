import type { DrillInput, DrillOverview, DrillProblem, DrillResult } from "@workbook/labs";
import { useEffect, useEffectEvent, useRef, useState } from "react";
import { callOnce } from "../../runtime/client/call-once.ts";
import type { Failure } from "../../runtime/protocol/calls.ts";
import type { DrillCell, RunOutcome, RunProgress } from "../../kinds/drill/protocol.ts";

/** The drills of one input, as far as they have run. */
export interface Drills {
  readonly input: DrillInput;
  readonly state: "running" | "done" | "cancelled" | "refused" | "failed";
  /** Until the input has been read, that of the previous input with the same files. */
  readonly overview?: DrillOverview | undefined;
  readonly results: readonly DrillResult[];
  readonly problems?: readonly DrillProblem[];
  readonly failure?: string;
  /** The patches of the input, and those of the results, each as one text. */
  readonly appliedPatch?: string;
  readonly combinedPatch?: string;
}

/** Runs the drills whenever `input` is another object. The other two are read only at that moment. */
export function useDrills(
  input: DrillInput,
  patched: readonly DrillResult[],
  first: DrillCell | undefined,
): readonly [Drills, cancel: () => void] {
  const [drills, setDrills] = useState<Drills>({ input, state: "running", results: [] });
  const stop = useRef<() => void>(undefined);
  const start = useEffectEvent((started: DrillInput) => {
    const receive = (answer: RunAnswer): void =>
      setDrills((before) => (before.input === started ? withAnswer(before, answer) : before));
    return callOnce("runDrills", { input: started, patched, first }, { onProgress: receive, onResult: receive });
  });
  useEffect(() => (stop.current = start(input)), [input]);
  const cancel = (): void => {
    stop.current?.();
    setDrills((before) => ({ ...before, state: "cancelled" }));
  };
  if (drills.input === input) return [drills, cancel];
  const overview = drills.input.files === input.files ? drills.overview : undefined;
  const fresh: Drills = { input, state: "running", overview, results: [] };
  setDrills(fresh);
  return [fresh, cancel];
}

type RunAnswer = RunProgress | RunOutcome | Failure;

function withAnswer(drills: Drills, answer: RunAnswer): Drills {
  switch (answer.kind) {
    case "planned":
      return { ...drills, overview: answer.overview, appliedPatch: answer.appliedPatch };
    case "result":
      return { ...drills, results: [...drills.results, answer.result] };
    case "done":
      return {
        ...drills,
        state: "done",
        combinedPatch: answer.combinedPatch,
        results: withSettled(drills, answer.results),
      };
    case "refused":
      return { ...drills, state: "refused", overview: undefined, problems: answer.problems };
    case "failed":
      return { ...drills, state: "failed", failure: answer.message };
  }
}

/** A result that keeps its patch keeps its identity, so that its replay does not start again. */
function withSettled({ results }: Drills, settled: readonly DrillResult[]): readonly DrillResult[] {
  return results.map((result, index) =>
    result.patch !== undefined && settled[index]?.patch === undefined ? (settled[index] ?? result) : result,
  );
}
