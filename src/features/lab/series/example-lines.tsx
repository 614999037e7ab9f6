import type { ReactNode } from "react";

/** Renders an example's lines so that they wrap readably in a narrow pane. */
export function drawLines(text: string): ReactNode {
  return text.trimEnd().split(START_OF_LINE).map(drawLine);
}

const START_OF_LINE = /^/m;

/** A wrapped line continues this many characters further in, so that it does not read as another field or command. */
const HANGING_INDENT = 2;

/** An option, such as `--dry-run`. Splitting at it gives text, option, text, and so on. */
const OPTION = /(?<= )(--[\w-]+)/;

function drawLine(line: string, row: number): ReactNode {
  const leadingSpaces = line.search(/[^ ]/);
  const indent = leadingSpaces + HANGING_INDENT;
  return (
    <span key={row} style={{ display: "block", paddingLeft: `${indent}ch`, textIndent: `-${indent}ch` }}>
      {line.split(OPTION).map(drawPart)}
    </span>
  );
}

/** Keeps an option from breaking after a hyphen. */
function drawPart(part: string, index: number): ReactNode {
  const isOption = index % 2 === 1;
  return (
    <span key={index} style={isOption ? { whiteSpace: "nowrap" } : undefined}>
      {allowBreaksInPaths(part)}
    </span>
  );
}

/** The place between a slash and a placeholder in capitals, as in `/proc/PID`. */
const BEFORE_PLACEHOLDER = /(?<=\/)(?=[A-Z]{2})/;

function allowBreaksInPaths(text: string): ReactNode {
  return text.split(BEFORE_PLACEHOLDER).flatMap((piece, index) => (index === 0 ? piece : [<wbr key={index} />, piece]));
}
