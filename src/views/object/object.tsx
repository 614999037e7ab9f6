import type { ObjectView } from "@workbook/engine";
import { type ReactNode, useMemo, useState } from "react";
import { Choice, Empty, Frame } from "../frame.tsx";
import { duration } from "../time/axis.tsx";
import type { ViewProps } from "../view-props.ts";
import { diffOf, type DiffLine, folded } from "./diff.ts";
import "./object.css";

/** An object as YAML, with what changed between an earlier moment and the one shown. */
export function ObjectDiff({
  data: { choices, chosen, before, after },
  options,
  alt,
  live,
}: ViewProps<ObjectView>): ReactNode {
  const [isWhole, setWhole] = useState(false);
  // A new object is easier to read without a plus sign on every line.
  const lines = useMemo(() => diffOf(before === "" ? after : before, after), [before, after]);
  if (choices.length === 0) return <Empty>There are no objects yet.</Empty>;
  const changes = lines.filter(({ change }) => change !== "same").length;
  const from = Math.min(Number(options["from"] ?? 0), live?.now ?? 0);
  const since = live === undefined ? "by the commands above" : `after ${duration(from)}`;
  return (
    <Frame className="diff" alt={alt}>
      <div className="view-bar">
        {live === undefined ? (
          <strong>{chosen}</strong>
        ) : (
          <Choice
            label="Object"
            value={chosen ?? ""}
            choices={chosen === undefined ? ["", ...choices] : choices}
            onChoose={(object) => live.set({ object })}
          />
        )}
        <span className="view-note">{stateOf(before, after, since)}</span>
        {changes === 0 ? null : (
          <label className="view-check">
            <input type="checkbox" checked={isWhole} onChange={({ target }) => setWhole(target.checked)} />
            Show unchanged lines
          </label>
        )}
      </div>
      {live === undefined ? null : (
        <label className="view-stepper">
          Compare with
          <input
            type="range"
            min={0}
            max={live.now}
            step={100}
            value={from}
            aria-valuetext={duration(from)}
            onChange={({ target }) => live.set({ from: target.value })}
          />
          <span aria-hidden="true">{duration(from)}</span>
        </label>
      )}
      <div className="diff-lines" tabIndex={0} role="group" aria-label={`YAML of ${chosen ?? "no object"}`}>
        {(isWhole || changes === 0 ? lines : folded(lines)).map((line, index) => (
          <Line key={index} line={line} />
        ))}
      </div>
    </Frame>
  );
}

function stateOf(before: string, after: string, since: string): string {
  if (before === after) return after === "" ? "does not exist at this moment" : `not changed ${since}`;
  return `${before === "" ? "created" : after === "" ? "deleted" : "changed"} ${since}`;
}

function Line({ line }: { readonly line: DiffLine | number }): ReactNode {
  if (typeof line === "number") return <div className="diff-gap">{line === 1 ? "⋯ 1 line" : `⋯ ${line} lines`}</div>;
  if (line.change === "same") return <div>{`  ${line.text}`}</div>;
  return line.change === "added" ? (
    <ins>{`+ ${line.text}`}</ins>
  ) : (
    <del>
      {`− ${line.text.replace(/\S.*/, "")}`}
      <s>{line.text.trimStart()}</s>
    </del>
  );
}
