import type { ReactNode } from "react";
import { Inline } from "../../ui/prose.tsx";
import { workbenchText } from "../text/workbench.ts";

export interface Problem {
  readonly line: number;
  readonly text: string;
}

interface Props {
  readonly path: string;
  readonly slip: Problem | undefined;
  readonly problems?: readonly Problem[];
}

/** What is wrong with a file. A slip hides the other problems, which mostly follow from it. */
export function Problems({ path, slip, problems = [] }: Props): ReactNode {
  const items =
    slip === undefined
      ? problems.map(({ line, text }) => `${path}:${line}: ${text}`)
      : [<Inline key="slip" text={slip.text} />];
  return items.length === 0 ? null : (
    <ul className="wb-problems" tabIndex={0} aria-label={workbenchText.problems({ count: items.length })}>
      {items.map((item, index) => (
        <li key={index}>{item}</li>
      ))}
    </ul>
  );
}
