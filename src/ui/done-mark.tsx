import type { ReactNode } from "react";
import "./done-mark.css";

interface Props {
  readonly isDone?: boolean;
  /** What its empty place shows until then, such as a level's number. */
  readonly children?: ReactNode;
}

/** The site's one mark for what is done. `--mark` sets its size. It is only seen, so its caller says the same in words. */
export function DoneMark({ isDone = true, children }: Props): ReactNode {
  return (
    <i className="done-mark" data-done={isDone} aria-hidden="true">
      {isDone ? null : children}
    </i>
  );
}

/** The mark with its words, such as "solved". */
export function DoneLabel({ children }: Pick<Props, "children">): ReactNode {
  return (
    <span className="lab-solved">
      <DoneMark /> {children}
    </span>
  );
}
