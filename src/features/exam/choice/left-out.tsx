import type { PaperSheet } from "@workbook/labs";
import type { ReactNode } from "react";
import { examText } from "../text/exam.ts";

/** The competencies that a partial paper leaves out. Shows nothing for any other paper. */
export function LeftOut({ exam, leftOut = [] }: Pick<PaperSheet, "exam" | "leftOut">): ReactNode {
  if (leftOut.length === 0) return null;
  return (
    <div role="note">
      <p>{examText.partial({ exam: exam.toUpperCase() })}</p>
      <ul>
        {leftOut.map((title) => (
          <li key={title}>{title}</li>
        ))}
      </ul>
    </div>
  );
}
