// Each line of a session in a container or on a node has a shell of its own. These carry state from one to the next.

/**
 * The built-in that prints a report: the commands that restore the working directory and the named variables, and the
 * next prompt. A line that ends without its report has made the shell exit.
 */
export const REPORT_STATE = "workbook-state";

/** A session has a shell of its own, as after `kubectl exec`, or is attached to the container's main process. */
type SessionKind = "own" | "attached";

/** What the container's runtime must know about a line of an attached session. */
export interface AttachedLine {
  /** The text that the terminal echoes. */
  readonly typed?: string;
  /** The line runs in a shell that the attached one has started. */
  readonly isNested?: true;
  /** The line only asks about the main process, so its output is not logged. */
  readonly isHidden?: true;
  /** The session is over, and the main process exits with this code. */
  readonly exitCode?: number;
}

/** The command before a typed line, which gives `$?` the exit code of the previous one. */
export function restoreStatus(status: number, attached?: AttachedLine): string {
  if (attached === undefined) return `(exit ${status})`;
  return `(exit ${status}) # ${encodeURIComponent(JSON.stringify(attached)).replaceAll("'", "%27")}`;
}

const RESTORE_STATUS = /(?:^|['\n])\(exit \d+\)(?: # (%7B\S*))?\n/;

/** Undefined unless the script runs a typed line. */
export function sessionKindOf(script: string): SessionKind | undefined {
  if (!RESTORE_STATUS.test(script)) return undefined;
  const line = attachedLineOf(script);
  return line === undefined || line.isNested === true ? "own" : "attached";
}

export function attachedLineOf(script: string): AttachedLine | undefined {
  const [, encoded] = RESTORE_STATUS.exec(script) ?? [];
  try {
    return encoded === undefined ? undefined : (JSON.parse(decodeURIComponent(encoded)) as AttachedLine);
  } catch {
    return undefined;
  }
}

const MARK = "\u001Eworkbook-state ";

export function stateReport(commands: readonly string[], prompt: string): string {
  return `${MARK}${JSON.stringify([commands.join("\n"), prompt])}\n`;
}

/** Separates a line's own output from the report that follows it. */
export function splitStateReport(output: string): {
  readonly text: string;
  readonly script?: string;
  readonly prompt?: string;
} {
  const at = output.lastIndexOf(MARK);
  const end = output.indexOf("\n", at) + 1;
  if (at < 0) return { text: output };
  try {
    const [script = "", prompt = ""] = (JSON.parse(output.slice(at + MARK.length, end)) as unknown[]).map(String);
    return { text: output.slice(0, at) + output.slice(end), script, prompt };
  } catch {
    return { text: output };
  }
}
