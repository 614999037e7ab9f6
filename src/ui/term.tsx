import { type ReactNode, useEffect, useId, useRef, useState } from "react";

interface Props {
  /** The definition from the glossary. */
  readonly meaning: string;
  readonly children: ReactNode;
}

/** A term that shows its definition on hover, focus and tap. Esc hides it. */
export function Term({ meaning, children }: Props): ReactNode {
  const id = useId();
  const [isOpen, setOpen] = useState(false);
  const term = useRef<HTMLSpanElement>(null);
  const tip = useRef<HTMLSpanElement>(null);
  useEffect(() => {
    if (!isOpen) return undefined;
    const listeners = new AbortController();
    const reposition = (): void => positionTooltip(tip.current, term.current);
    tip.current?.showPopover();
    reposition();
    document.addEventListener("scroll", reposition, { capture: true, signal: listeners.signal });
    document.addEventListener("keydown", ({ key }) => setOpen(key !== "Escape"), listeners);
    return () => listeners.abort();
  }, [isOpen]);
  const hover = (isOver: boolean) => (event: { readonly pointerType: string }) =>
    event.pointerType === "mouse" ? setOpen(isOver) : undefined;
  // A pointer also enters a term that appears under it, as when a lab opens, so only a movement counts.
  return (
    <span onPointerMove={hover(true)} onPointerLeave={hover(false)}>
      <span
        ref={term}
        className="term"
        role="button"
        tabIndex={0}
        aria-describedby={isOpen ? id : undefined}
        onClick={() => setOpen(true)}
        onKeyDown={({ key }) => (key === "Enter" ? setOpen(true) : undefined)}
        onFocus={() => setOpen(true)}
        onBlur={() => setOpen(false)}
      >
        {children}
      </span>
      {isOpen ? (
        <span ref={tip} id={id} className="term-tip" role="tooltip" popover="manual">
          {meaning.split("`").map((part, index) => (index % 2 === 0 ? part : <code key={index}>{part}</code>))}
        </span>
      ) : null}
    </span>
  );
}

const MARGIN = 8;

/** Below the term, or above it where there is no room, and always inside the window. */
function positionTooltip(tip: HTMLElement | null, term: HTMLElement | null): void {
  if (tip === null || term === null) return;
  const { left, top, bottom } = term.getBoundingClientRect();
  const { clientWidth, clientHeight } = document.documentElement;
  tip.style.left = `${Math.max(MARGIN, Math.min(left, clientWidth - tip.offsetWidth - MARGIN))}px`;
  tip.style.top = `${bottom + tip.offsetHeight > clientHeight ? top - tip.offsetHeight : bottom}px`;
}
