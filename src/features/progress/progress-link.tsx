import Link from "@docusaurus/Link";
import type { ReactNode } from "react";
import { useDueCount } from "./use-summary.ts";

interface Props {
  readonly label: string;
  readonly dueLabel: string;
  /** Set in the menu of a narrow window, which `onClick` closes. */
  readonly mobile?: boolean;
  readonly onClick?: () => void;
}

/** The top bar's link to the progress page. Its badge counts the reviews due. */
export function ProgressLink({ label, dueLabel, mobile = false, onClick }: Props): ReactNode {
  const due = useDueCount();
  const link = (
    <Link
      to="/progress/"
      className={`progress-link ${mobile ? "menu__link" : "navbar__item navbar__link"}`}
      onClick={onClick}
    >
      {label}
      {due > 0 ? (
        <b title={dueLabel}>
          <span className="visually-hidden">{dueLabel} </span>
          {due}
        </b>
      ) : null}
    </Link>
  );
  if (mobile) return <li className="menu__list-item">{link}</li>;
  return (
    <>
      {link}
      {due > 0 ? <span className="progress-menu-dot" /> : null}
    </>
  );
}
