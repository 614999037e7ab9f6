import { areRelated, followed, type Mark, type TranscriptLine } from "@workbook/labs";
import { type ReactNode, useEffect, useRef } from "react";
import { useSize } from "../../pictures/views/use-size.ts";
import { splitWideTables } from "../../runtime/console/split-tables.ts";
import type { BenchCard } from "../../runtime/protocol/card.ts";
import { Inline } from "../../ui/prose.tsx";
import { watchText } from "../text/watch.ts";
import { workbenchText } from "../text/workbench.ts";
import { formatClock } from "../cluster/clock.ts";
import { resultsOf } from "./results.ts";
import type { ReplayRequest } from "./replay-request.ts";

interface Props {
  readonly card: BenchCard;
  readonly request: ReplayRequest;
  readonly transcript: readonly TranscriptLine[];
  readonly isOver: boolean;
}

/** The log measures its font with this many characters. */
const RULER_COLUMNS = 100;

/** The commands, output and faults of a run, and the moments that decide the answer. */
export function Transcript({ card, request, transcript, isOver }: Props): ReactNode {
  const log = useRef<HTMLDivElement>(null);
  const [row, rowSize] = useSize();
  const [ruler, rulerSize] = useSize();
  const columns = rowSize && rulerSize && Math.floor((RULER_COLUMNS * (rowSize.width - 1)) / rulerSize.width);
  const count = transcript.length;
  useEffect(() => {
    if (columns === undefined) return;
    if (count > 0) log.current?.scrollTo({ top: log.current.scrollHeight });
    if (isOver) log.current?.querySelector('[data-decides="true"]')?.scrollIntoView({ block: "nearest" });
  }, [count, isOver, columns]);
  return (
    <div ref={log} className="wb-watch-log" role="log" aria-live="off" tabIndex={0} aria-label={watchText.transcript()}>
      <div ref={row} className="wb-watch-ruler">
        <div ref={ruler} style={{ width: `${RULER_COLUMNS}ch` }} />
      </div>
      {transcript.map((line, at) =>
        line.kind === "mark" ? (
          <Moment key={`${at} mark`} card={card} request={request} {...line} />
        ) : (
          <div key={`${at} ${line.kind}`} data-kind={line.kind}>
            {line.kind === "command" ? `$ ${line.text}` : fitTables(line.text, columns)}
          </div>
        ),
      )}
    </div>
  );
}

/** A wide table continues below itself, as in the terminal. */
function fitTables(text: string, columns: number | undefined): string {
  return columns === undefined ? text : splitWideTables(text.split("\n"), columns).join("\n");
}

interface MomentProps extends Pick<Props, "card" | "request"> {
  readonly mark: Mark;
  readonly atMillis: number;
}

export function Moment({ card, request, mark, atMillis }: MomentProps): ReactNode {
  const lines = linesOf(card, request, mark);
  if (lines.length === 0) return null;
  const decides = (request.wrong ?? []).length === 0 || lines.some(({ isWrong }) => isWrong);
  return (
    <div data-kind="mark" data-decides={decides}>
      <strong>{watchText.observedAt({ time: formatClock(atMillis) })}</strong>
      {lines.map(({ text, isWrong }) => (
        <p key={text}>
          <Inline text={text} /> {isWrong ? <strong>{watchText.differs()}</strong> : null}
        </p>
      ))}
    </div>
  );
}

function linesOf(card: BenchCard, request: ReplayRequest, mark: Mark): readonly { text: string; isWrong: boolean }[] {
  const { about, wrong = [] } = request;
  if (mark.kind === "failed") return [];
  return resultsOf(card, mark.path, mark.value)
    .filter(({ path }) => about !== undefined && areRelated(path, about))
    .map(({ path, label, text }) => {
      const value = text === "" ? workbenchText.none() : text;
      return {
        // The step already shows the question.
        text: path === about ? value : followed(label, value, card.phrases),
        isWrong: wrong.some((cell) => areRelated(cell, path)),
      };
    });
}
