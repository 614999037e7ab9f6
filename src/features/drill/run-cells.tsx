import { type ReactNode, useId } from "react";
import { watchText } from "../../workbench/text/watch.ts";

interface Props {
  /** Whether each run has passed, as far as they have been judged. */
  readonly runs: readonly boolean[];
  readonly count: number;
  readonly chosen: number | undefined;
  readonly onChoose: (run: number) => void;
}

/** One cell for each test run, which can be chosen once that run has been judged. */
export function RunCells({ runs, count, chosen, onChoose }: Props): ReactNode {
  const name = useId();
  const passes = runs.filter(Boolean).length;
  const failures = runs.length - passes;
  return (
    <div className="drill-runs" role="radiogroup" aria-label={watchText.testRuns()}>
      <p>
        <span>{watchText.testRuns()}</span>
        {passes === 0 ? null : <b data-status="passed">{watchText.runsPassed({ runs: passes })}</b>}
        {failures === 0 ? null : <b data-status="failed">{watchText.runsFailed({ runs: failures })}</b>}
      </p>
      {Array.from({ length: count }, (_, index) => {
        const passed = runs[index];
        const judged = passed === true ? watchText.runPassed : watchText.runFailed;
        const label = (passed === undefined ? watchText.runWaiting : judged)({ number: index + 1 });
        return (
          <input
            key={index}
            type="radio"
            name={name}
            title={label}
            aria-label={label}
            data-status={passed === undefined ? undefined : passed ? "passed" : "failed"}
            checked={index === chosen}
            disabled={passed === undefined}
            onChange={() => onChoose(index)}
          />
        );
      })}
    </div>
  );
}
