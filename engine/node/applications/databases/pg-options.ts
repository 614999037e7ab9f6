// The command lines of PostgreSQL's backup programs. Source: their --help and their errors, in versions 15 and 18.
import { getoptMessage, type Line, parseLine } from "../../../foundations/formats/grammar.ts";
import { fail, notSimulated, type ToolResult } from "../../../foundations/posix/tool.ts";

const CONNECTION = "h|host= p|port= U|username= w|no-password !W|password !V|version !help";

/** The options from `O` to the `!` leave out things that a simulated database does not have. */
const SHARED = `d|dbname= f|file= F|format= j|jobs= v|verbose a|data-only s|schema-only c|clean C|create if-exists t|table= n|schema=
  O|no-owner x|no-privileges|no-acl no-comments no-publications no-security-labels no-subscriptions no-table-access-method no-tablespaces disable-triggers
  ! N|exclude-schema= S|superuser= enable-row-security filter= no-data no-policies no-schema no-statistics restrict-key= role= section= statistics
  statistics-only strict-names use-set-session-authorization R|no-reconnect`;

const GRAMMARS = {
  pg_dump: `Z|compress= T|exclude-table= b|large-objects|blobs B|no-large-objects|no-blobs no-sync lock-wait-timeout= serializable-deferrable ${SHARED}
    sync-method= e|extension= E|encoding= binary-upgrade column-inserts|attribute-inserts disable-dollar-quoting exclude-extension= exclude-table-and-children=
    exclude-table-data= exclude-table-data-and-children= extra-float-digits= include-foreign-data= inserts load-via-partition-root no-toast-compression
    no-unlogged-table-data on-conflict-do-nothing quote-all-identifiers rows-per-insert= sequence-data snapshot= table-and-children=`,
  pg_restore: `l|list e|exit-on-error 1|single-transaction ${SHARED} I|index= L|use-list= P|function= T|trigger= no-data-for-failed-tables transaction-size=`,
  createdb: `maintenance-db= O|owner= T|template= ! D|tablespace= e|echo E|encoding= l|locale= lc-collate= lc-ctype= builtin-locale= icu-locale= icu-rules=
    locale-provider= S|strategy=`,
  // No simulated client stays connected, so --force has nothing to end.
  dropdb: "maintenance-db= if-exists f|force ! e|echo i|interactive",
};

type PostgresProgram = "pg_dump" | "pg_restore" | "createdb" | "dropdb";

const CONFLICTS = [
  ["-s/--schema-only", "-a/--data-only"],
  ["-c/--clean", "-a/--data-only"],
  ["-C/--create", "-1/--single-transaction"],
] as const;

/** Returns the program's error if the line is wrong. */
export function parseOptions(program: PostgresProgram, words: readonly string[]): Line | ToolResult {
  const line = parseLine(`${CONNECTION} ${GRAMMARS[program]}`, words.slice(1), { syntax: "getopt", isComplete: true });
  const { refusal, operands } = line;
  if (refusal !== undefined) {
    const message = refusal.word === "-?" ? undefined : getoptMessage(refusal);
    return message === undefined ? notSimulated(program, refusal.word) : usageError(program, message);
  }
  if (operands.length > 1)
    return program === "createdb"
      ? notSimulated(program, "a description")
      : usageError(program, `error: too many command-line arguments (first is "${operands[1] ?? ""}")`);
  if (line.values("n").some((schema) => schema !== "public")) return notSimulated(program, "schemas other than public");
  const problem = program === "dropdb" ? undefined : optionProblem(line);
  return problem === undefined ? line : fail(`${program}: error: ${problem}`);
}

function optionProblem({ has, value }: Line): string | undefined {
  const jobs = value("j") ?? "1";
  if (!/^-?\d+$/.test(jobs)) return `invalid value "${jobs}" for option -j/--jobs`;
  if (Number(jobs) < 1) return "-j/--jobs must be in range 1..2147483647";
  const conflict = CONFLICTS.find((names) => names.every((name) => has(name.charAt(1))));
  if (conflict !== undefined) return `options ${conflict.join(" and ")} cannot be used together`;
  if (has("1") && Number(jobs) > 1) return "cannot specify both --single-transaction and multiple jobs";
  return has("if-exists") && !has("c") ? "option --if-exists requires option -c/--clean" : undefined;
}

export function usageError(program: PostgresProgram, message: string): ToolResult {
  return fail(`${program}: ${message}\n${program}: hint: Try "${program} --help" for more information.`);
}
