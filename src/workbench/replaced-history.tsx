import { type MouseEvent, type ReactNode, useState } from "react";
import type { Session } from "../runtime/protocol/session.ts";
import { formatClock } from "./cluster/clock.ts";
import { useSession } from "./session/use-session.ts";
import { workbenchText } from "./text/workbench.ts";

interface Props {
  readonly session: Session;
  /** Says whose history it is. */
  readonly prefix?: string;
  readonly onRestore?: () => void;
}

/** The way back after changes at earlier moments. */
export function ReplacedHistory({ session, prefix = "", onRestore }: Props): ReactNode {
  const spans = useSession(session, ({ frame }) => frame?.replaced);
  const [chosen, setChosen] = useState(0);
  if (spans === undefined) return null;
  const index = Math.min(chosen, spans.length - 1);
  const texts = spans.map(describeSpan);
  const restore = (): void => {
    session.restoreReplaced(index);
    setChosen(0);
    onRestore?.();
  };
  const discard = ({ detail }: MouseEvent): void => {
    // The second click of a double click would discard another history.
    if (detail <= 1) session.forgetReplaced(index);
  };
  return (
    <p className="studio-notice" role="status">
      {prefix}
      {spans.length === 1 ? (
        texts[0]?.sentence
      ) : (
        <label>
          {workbenchText.replacedSeveral({ count: spans.length })}{" "}
          <select className="wb-select" value={index} onChange={({ target }) => setChosen(target.selectedIndex)}>
            {texts.map(({ label }, at) => (
              <option key={at} value={at}>
                {label}
              </option>
            ))}
          </select>
        </label>
      )}{" "}
      <button type="button" className="button-text" onClick={restore}>
        {workbenchText.restoreReplaced()}
      </button>{" "}
      <button type="button" className="button-text" onClick={discard}>
        {workbenchText.forgetReplaced()}
      </button>
    </p>
  );
}

export function describeSpan(
  span: Readonly<Record<"from" | "to", number>>,
): Readonly<Record<"label" | "sentence", string>> {
  const from = formatClock(span.from);
  const to = formatClock(span.to);
  if (from === to) return { label: from, sentence: workbenchText.replacedAt({ time: from }) };
  return { label: workbenchText.span({ from, to }), sentence: workbenchText.replaced({ from, to }) };
}
