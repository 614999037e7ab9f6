import { type ReactNode, useRef } from "react";
import { separator } from "../../text/join.ts";
import { Inline } from "../prose.tsx";
import { labText } from "../../text/lab.ts";
import { type AnswerProps, listIn, stripMarkdown } from "./answer.ts";

/**
 * A list that the learner reorders with buttons or arrow keys. A moved step keeps the focus, and is announced to screen
 * readers.
 */
export function OrderList({ labelledBy, value, isLocked, labelOf, onAnswer }: AnswerProps): ReactNode {
  const order = listIn(value);
  const list = useRef<HTMLOListElement>(null);
  const liveRegion = useRef<HTMLParagraphElement>(null);
  const move = (id: string, by: -1 | 1): void => {
    const from = order.indexOf(id);
    const to = from + by;
    if (to < 0 || to >= order.length) return;
    const without = order.filter((other) => other !== id);
    onAnswer([...without.slice(0, to), id, ...without.slice(to)]);
    if (liveRegion.current !== null)
      liveRegion.current.textContent = labText.movedTo({
        step: stripMarkdown(labelOf(id)),
        place: to + 1,
        of: order.length,
      });
    const side = by < 0 ? "up" : "down";
    requestAnimationFrame(() => focusOn(list.current, id, side));
  };
  return (
    <>
      <ol className="order-answer" ref={list} aria-labelledby={labelledBy}>
        {order.map((id, index) => (
          <li key={id}>
            <span>
              <Inline text={labelOf(id)} />
            </span>
            <span className="order-buttons">
              <MoveButton id={id} side="up" isOff={isLocked || index === 0} label={labelOf(id)} onMove={move} />
              <MoveButton
                id={id}
                side="down"
                isOff={isLocked || index === order.length - 1}
                label={labelOf(id)}
                onMove={move}
              />
            </span>
          </li>
        ))}
      </ol>
      <p ref={liveRegion} className="visually-hidden" role="status" />
    </>
  );
}

interface MoveProps {
  readonly id: string;
  readonly side: "up" | "down";
  readonly isOff: boolean;
  readonly label: string;
  readonly onMove: (id: string, by: -1 | 1) => void;
}

function MoveButton({ id, side, isOff, label, onMove }: MoveProps): ReactNode {
  const action = side === "up" ? labText.up() : labText.down();
  return (
    <button
      type="button"
      data-step={id}
      data-side={side}
      disabled={isOff}
      aria-label={action + separator("colon") + stripMarkdown(label)}
      onClick={() => onMove(id, side === "up" ? -1 : 1)}
      onKeyDown={(event) => {
        if (event.key !== "ArrowUp" && event.key !== "ArrowDown") return;
        event.preventDefault();
        onMove(id, event.key === "ArrowUp" ? -1 : 1);
      }}
    >
      {side === "up" ? "↑" : "↓"}
    </button>
  );
}

/** Refocuses the step's button, or its other button if the step has reached an end of the list. */
function focusOn(list: HTMLOListElement | null, id: string, side: "up" | "down"): void {
  const buttons = [...(list?.querySelectorAll<HTMLButtonElement>("button[data-step]") ?? [])];
  const enabled = buttons.filter((button) => button.dataset["step"] === id && !button.disabled);
  (enabled.find((button) => button.dataset["side"] === side) ?? enabled[0])?.focus();
}
