// An interactive session of a database client. A program in a container runs in one step, so each typed line starts the client again, with
// the line and the session's state in a last argument. The client ends its output with the next prompt and state, unless the session is over.

const FLAG = "--workbook-session=";
const SEPARATOR = "\u001E";

export type SessionState = Readonly<Partial<Record<"password" | "login" | "database" | "pending" | "awaits", string>>>;

export interface SessionTurn {
  /** Absent when the session opens. */
  readonly line?: string;
  readonly state: SessionState;
}

export interface OpenSession {
  readonly prompt: string;
  readonly state: SessionState;
}

export function isSessionClient(program: string): boolean {
  return /^(?:\S*\/)?(?:redis-cli|mysql|mariadb|psql)$/.test(program);
}

export function sessionArgument(turn: SessionTurn): string {
  return FLAG + JSON.stringify(turn);
}

/** Separates a client's own arguments from the turn. */
export function splitSessionArgument(words: readonly string[]): {
  readonly words: readonly string[];
  readonly turn?: SessionTurn;
} {
  const last = words.at(-1) ?? "";
  const turn = last.startsWith(FLAG) ? parseSessionJson<SessionTurn>(last.slice(FLAG.length)) : undefined;
  return turn === undefined ? { words } : { words: words.slice(0, -1), turn };
}

export function sessionTrailer(session: OpenSession): string {
  return `${SEPARATOR}${JSON.stringify(session)}\n`;
}

/** Separates a client's visible output from the session that continues. */
export function splitSessionTrailer(output: string): { readonly text: string; readonly session?: OpenSession } {
  const at = output.lastIndexOf(SEPARATOR);
  const session = at < 0 ? undefined : parseSessionJson<OpenSession>(output.slice(at + 1));
  return session === undefined ? { text: output } : { text: output.slice(0, at), session };
}

function parseSessionJson<Value extends { readonly state: SessionState }>(text: string): Value | undefined {
  try {
    const value = JSON.parse(text) as Value | null;
    return value?.state instanceof Object ? value : undefined;
  } catch {
    return undefined;
  }
}
