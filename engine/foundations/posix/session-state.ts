// Each line of a session in a container or on a node has a shell of its own. These carry state from one to the next.

/** The built-in that prints a report: the commands that restore the working directory and the named variables. */
export const REPORT_STATE = "workbook-state";

/** A session has a shell of its own, as after `kubectl exec`, or is attached to the container's main process. */
type SessionKind = "own" | "attached";

/** The command before a typed line, which gives `$?` the exit code of the previous one. */
export function restoreStatus(status: number, kind: SessionKind): string {
  return `(exit ${status})${kind === "attached" ? " # attached" : ""}`;
}

/** Undefined unless the script runs a typed line. */
export function sessionKindOf(script: string): SessionKind | undefined {
  const match = /(?:^|['\n])\(exit \d+\)( # attached)?\n/.exec(script);
  if (match === null) return undefined;
  return match[1] === undefined ? "own" : "attached";
}

const MARK = "\u001Eworkbook-state ";

export function stateReport(commands: readonly string[]): string {
  return `${MARK}${JSON.stringify(commands.join("\n"))}\n`;
}

/** Separates a line's own output from the report that follows it. */
export function splitStateReport(output: string): { readonly text: string; readonly script?: string } {
  const at = output.lastIndexOf(MARK);
  const end = output.indexOf("\n", at) + 1;
  if (at < 0) return { text: output };
  try {
    const script = String(JSON.parse(output.slice(at + MARK.length, end)));
    return { text: output.slice(0, at) + output.slice(end), script };
  } catch {
    return { text: output };
  }
}
