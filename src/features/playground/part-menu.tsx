import { type KeyboardEvent, type ReactNode, useLayoutEffect, useRef } from "react";
import { playgroundText } from "./text/playground.ts";
import { clamp } from "../../pictures/views/geometry.ts";

export interface MenuItem {
  readonly label: string;
  readonly isRepair?: boolean;
  readonly act: () => void;
}

interface Props {
  readonly anchor: SVGElement;
  readonly items: readonly MenuItem[];
  readonly onClose: () => void;
}

const MARGIN = 6;
const STEPS: Readonly<Record<string, number>> = { ArrowDown: 1, ArrowUp: -1 };

/** A menu below a part of the cluster picture. */
export function PartMenu({ anchor, items, onClose }: Props): ReactNode {
  const menu = useRef<HTMLDivElement>(null);
  useLayoutEffect(() => {
    const element = menu.current;
    if (element === null) return;
    element.showPopover();
    const { left, width, bottom } = anchor.getBoundingClientRect();
    const { offsetWidth, offsetHeight } = element;
    element.style.left = `${scrollX + clamp(left + (width - offsetWidth) / 2, MARGIN, innerWidth - offsetWidth - MARGIN)}px`;
    element.style.top = `${scrollY + clamp(bottom + MARGIN, MARGIN, innerHeight - offsetHeight - MARGIN)}px`;
    element.querySelector("button")?.focus();
  }, [anchor]);
  const close = (): void => {
    anchor.focus();
    onClose();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    if (event.key === "Escape" || event.key === "Tab") close();
    const step = STEPS[event.key];
    if (step === undefined) return;
    event.preventDefault();
    const buttons = Array.from(event.currentTarget.querySelectorAll("button"));
    buttons.at((buttons.indexOf(event.target as HTMLButtonElement) + step) % buttons.length)?.focus();
  };
  return (
    <div
      ref={menu}
      className="pg-menu"
      popover="auto"
      role="menu"
      tabIndex={-1}
      aria-label={playgroundText.faults()}
      onKeyDown={onKeyDown}
      onToggle={({ newState }) => (newState === "closed" ? onClose() : undefined)}
    >
      {items.map(({ label, isRepair, act }) => (
        <button
          key={label}
          type="button"
          role="menuitem"
          data-repair={isRepair}
          onClick={() => {
            close();
            act();
          }}
        >
          {label}
        </button>
      ))}
    </div>
  );
}
