import { SAMPLES_PER_DAY, type YearPlan } from "@workbook/labs";
import { useEffect, useRef, useState } from "react";
import { recordedSamplesOf } from "../story/recorded-year.ts";
import { unpackYear, YEAR_PREFIX } from "./year-link.ts";
import { callOnce } from "../../../runtime/client/call-once.ts";
import type { Failure } from "../../../runtime/protocol/calls.ts";
import type { YearProgress, YearRequest, YearSide } from "../../../kinds/project/year-protocol.ts";
import { yearText } from "../text/year.ts";
import { sideTitle } from "./wording.ts";

/** A year, as far as it has been simulated. */
export interface YearRun {
  readonly state: "idle" | "running" | "done" | "linked";
  /** Counts the runs, so that each plays from its beginning. */
  readonly number: number;
  readonly sides: readonly YearSide[];
  readonly warnings: readonly string[];
}

const IDLE: YearRun = { state: "idle", number: 0, sides: [], warnings: [] };

interface YearControl {
  readonly run: YearRun;
  readonly start: (request: YearRequest) => void;
  readonly cancel: () => void;
}

/** It begins with the year in the page's address, if there is one. */
export function useYear(plan: YearPlan): YearControl {
  const [run, setRun] = useState(IDLE);
  const stop = useRef<() => void>(undefined);
  useEffect(() => {
    if (location.hash.startsWith(YEAR_PREFIX))
      void unpackYear(plan, location.hash.slice(YEAR_PREFIX.length)).then((sides) =>
        setRun(
          typeof sides === "string" ? { ...IDLE, warnings: [yearText[sides]()] } : { ...IDLE, state: "linked", sides },
        ),
      );
    return () => stop.current?.();
  }, [plan]);
  return {
    run,
    start: (request) => {
      stop.current?.();
      if (location.hash !== "") history.replaceState(history.state, "", "#year");
      const sides = request.sides.map(({ source, stage, isUnsolved }) => ({
        source,
        stage,
        isUnsolved,
        samples: recordedSamplesOf({ source, stage })?.slice(0, request.days * SAMPLES_PER_DAY) ?? [],
      }));
      const known = sides.flatMap(({ samples }, index) => (samples.length > 0 ? [index] : []));
      setRun({ state: "running", number: run.number + 1, sides, warnings: [] });
      const receive = (answer: YearAnswer): void => setRun((before) => withAnswer(before, answer));
      stop.current = callOnce("year", { ...request, known }, { onProgress: receive, onResult: receive });
    },
    cancel: () => {
      stop.current?.();
      setRun({ ...IDLE, number: run.number });
    },
  };
}

type YearAnswer = YearProgress | { readonly kind: "done" } | Failure;

function withAnswer(run: YearRun, answer: YearAnswer): YearRun {
  const warned = (warning: string): YearRun => ({ ...run, warnings: [...run.warnings, warning] });
  switch (answer.kind) {
    case "day": {
      const extend = (side: YearSide): YearSide => ({ ...side, samples: [...side.samples, ...answer.samples] });
      return { ...run, sides: run.sides.map((side, index) => (index === answer.side ? extend(side) : side)) };
    }
    case "refused": {
      const side = run.sides[answer.side];
      return side === undefined ? run : warned(yearText.refused({ side: sideTitle(side), output: answer.output }));
    }
    case "stopped":
      return warned(yearText.stopped());
    case "failed":
      return { ...warned(yearText.failed({ cause: answer.message })), state: "idle", sides: [] };
    case "done":
      return { ...run, state: "done" };
  }
}
