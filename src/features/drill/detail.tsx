import { acceptanceOf, assumptionsOf, type DrillInput, type DrillResult, type DrillWorkload } from "@workbook/labs";
import { type ReactNode, type Ref, useId, useRef } from "react";
import type { Replayer } from "./replayer.ts";
import { type DrillCell, isSameCell } from "../../kinds/drill/protocol.ts";
import { drillText } from "./text/drill.ts";
import { gap } from "../../text/join.ts";
import { ReadChapter } from "../../workbench/practice/read-chapter.tsx";
import { Patch } from "./patch.tsx";
import { Replays } from "./replays.tsx";
import { resultText, Sentence } from "./sentence.tsx";
import { acceptedSentence } from "./shortfalls.tsx";
import type { Drills } from "./use-drills.ts";

interface Props {
  readonly cell: DrillCell;
  readonly workload: DrillWorkload;
  readonly drills: Drills;
  /** The failure before the latest patch, with its input and the text of that patch. */
  readonly earlier: { readonly result: DrillResult; readonly input: DrillInput; readonly text: string } | undefined;
  readonly replayer: Replayer;
  readonly onApply: (patch: string, fixed: readonly DrillResult[]) => void;
}

/** One drill of one workload: its replay, and the cause and the fix of a failure. */
export function Detail({ ref, onApply, ...props }: Props & { readonly ref: Ref<HTMLElement> }): ReactNode {
  const { cell, workload } = props;
  const heading = useRef<HTMLHeadingElement>(null);
  const id = useId();
  const result = props.drills.results.find((candidate) => isSameCell(cell, candidate));
  const accepted = result && acceptanceOf(props.drills.overview?.acceptances ?? [], result);
  const apply: Props["onApply"] = (patch, fixed) => {
    heading.current?.focus({ preventScroll: true });
    heading.current?.closest("section")?.scrollIntoView({ block: "start" });
    onApply(patch, fixed);
  };
  return (
    <section ref={ref} className="drill-detail" aria-labelledby={id}>
      <header>
        <h2 ref={heading} id={id} tabIndex={-1}>
          {resultText[`title ${cell.id}`]()} <code>{workload.id}</code>
        </h2>
        <span>
          {drillText.passesIf({
            event: resultText[`event ${cell.id}`](),
            condition: resultText[`passes ${cell.id}`](),
          })}
        </span>
      </header>
      {workload.assumedPorts.map((sentence, index) => (
        <p key={index}>
          <strong>
            <Sentence of={sentence} />
          </strong>
        </p>
      ))}
      {accepted === undefined ? null : (
        <p data-status="accepted">
          <Sentence of={acceptedSentence(accepted)} />
        </p>
      )}
      <Outcome key={`${cell.workload} ${cell.id}`} {...props} onApply={apply} />
      <footer>
        {assumptionsOf({ ...workload, assumedPorts: [], autoscaling: [] }).map((sentence, index) => (
          <small key={index}>
            <Sentence of={sentence} />
          </small>
        ))}
      </footer>
    </section>
  );
}

function Outcome({ cell, drills, earlier, replayer, onApply }: Props): ReactNode {
  const result = drills.results.find((candidate) => isSameCell(cell, candidate));
  if (earlier?.result.patch !== undefined && result?.passed !== false) {
    const after = { patch: earlier.text, runs: result?.runs ?? [] };
    return (
      <>
        <Replays replayer={replayer} input={earlier.input} outcome={earlier.result} after={after} />
        <Patch patch={earlier.result.patch} />
      </>
    );
  }
  if (result === undefined)
    return <p className="drill-wait">{drills.state === "running" ? drillText.preparing() : drillText.cancelled()}</p>;
  if (result.status === "untried")
    return (
      <p className="warning">
        <Sentence of={result.observed} />
      </p>
    );
  return (
    <div className="drill-outcome" data-status={result.status}>
      <Replays replayer={replayer} input={drills.input} outcome={result} />
      {result.passed ? null : <Explanation result={result} onApply={onApply} />}
    </div>
  );
}

function Explanation({ result, onApply }: Pick<Props, "onApply"> & { readonly result: DrillResult }): ReactNode {
  const { causes, patch, noPatch, lostSeconds: seconds, isStillLosing } = result;
  return (
    <div>
      {causes.length === 0 ? null : <h3>{drillText.cause()}</h3>}
      {seconds === undefined ? null : (
        <p className="drill-cause">{resultText[isStillLosing ? "lostForAtLeast" : "lostFor"]({ seconds })}</p>
      )}
      {causes.map(({ message, chapter }, index) => (
        <p key={index} className="drill-cause">
          <Sentence of={message} />
          {gap()}
          <ReadChapter id={chapter} />
        </p>
      ))}
      {patch === undefined ? null : <Patch patch={patch} onApply={() => onApply(patch.text, [result])} />}
      {noPatch === undefined ? null : (
        <p className="warning">
          <Sentence of={noPatch} />
        </p>
      )}
    </div>
  );
}
