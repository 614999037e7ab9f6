/** A place where the shop's programs run beside PostgreSQL and Redis: real processes, or Pods of a simulated cluster. */
export interface Stand {
  /** In a setting, `{NAME}` is the address of `database`, `redis`, `closed`, `hung` or a started program, and `{secret}` is a file. */
  start(name: string, args: string, settings: Readonly<Record<string, string>>): Promise<void>;
  /** Waits until the program's log has this text. */
  until(name: string, text: string): Promise<void>;
  /** Sends a GET, or a POST if there is a body. Returns the status and the body. */
  request(name: string, path: string, body?: string): Promise<string>;
  signal(name: string, signal: "TERM" | "INT" | "KILL"): void;
  /** Waits for the program's end, and returns its log and its exit code. */
  end(name: string): Promise<string>;
  writeSecret(text: string): void;
  /** Runs a shell line with PostgreSQL's clients, or with `redis-cli`, and returns its standard output. */
  client(server: "database" | "redis", line: string): string;
  /** The address of each name, which differs between the stands. */
  readonly addresses: ReadonlyMap<string, string>;
}

export const PASSWORDS = { database: "first", redis: "queue" };

export function filled(
  settings: Readonly<Record<string, string>>,
  addresses: Stand["addresses"],
): Record<string, string> {
  const fill = (value: string): string => value.replace(/\{([\w-]+)\}/, (_, name: string) => addresses.get(name) ?? "");
  return Object.fromEntries(Object.entries(settings).map(([name, value]) => [name, fill(value)]));
}
