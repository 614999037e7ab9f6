import type { ReactNode } from "react";
import type { BenchCard } from "../../../runtime/protocol/card.ts";
import { levelText } from "../text/level.ts";

/** The field or the command that is new in a level. */
export function Example({ card: { level } }: { readonly card: BenchCard }): ReactNode {
  return level?.example === undefined ? null : (
    <figure className="level-example">
      <figcaption>{levelText.example()}</figcaption>
      <pre>{level.example.trimEnd().split(/^/m).map(drawLine)}</pre>
    </figure>
  );
}

/** A finale is unaided, so the learner has to ask for its example. */
export function FoldedExample({ card }: { readonly card: BenchCard }): ReactNode {
  return card.level?.example === undefined ? null : (
    <details className="level-reminder">
      <summary>{levelText.showSyntax()}</summary>
      <Example card={card} />
    </details>
  );
}

/** A wrapped line continues further in than it began, so that it does not read as another field or command. */
function drawLine(line: string, row: number): ReactNode {
  const indent = line.search(/[^ ]/) + 2;
  return (
    <span key={row} style={{ display: "block", paddingLeft: `${indent}ch`, textIndent: `-${indent}ch` }}>
      {line.split(/(?<= )(--[\w-]+)/).map(drawPart)}
    </span>
  );
}

/** Every second part is an option's name, which must not break after a hyphen. */
function drawPart(part: string, index: number): ReactNode {
  return (
    <span key={index} style={index % 2 === 1 ? { whiteSpace: "nowrap" } : undefined}>
      {part}
    </span>
  );
}
