import { isSessionClient, type OpenSession } from "../../formats/client-session.ts";
import type { Info } from "../resources/info.ts";
import { readStdin, type Session, type Talk } from "../talk.ts";

const SHELL = /^(?:\S*\/)?(?:ba|a|da)?sh$/;

/** With these a shell still reads what is typed; anything else is a script. */
const TYPED_STILL = /^(?:-[il]+|--login)$/;

/** A shell without a script, in the terminal of the page: what is typed next goes there. Another host has a terminal of its own. */
export function isForTyping({ invocation }: Session, tty: boolean, command: readonly string[]): boolean {
  const shell = programOf(command);
  const isShell = SHELL.test(shell.at(-1) ?? "") && command.slice(shell.length).every((word) => TYPED_STILL.test(word));
  return tty && invocation.hasTerminal === undefined && isShell;
}

/** The words that start the command's program, without its arguments. `chroot` starts a shell by default. */
export function programOf([program = "", root = "", inner = "sh"]: readonly string[]): readonly string[] {
  return program === "chroot" ? [program, root, inner] : [program];
}

/** The last command of the script is a shell: `exec bash || exec sh`, which tools write who do not know what there is. */
const ENDS_AS_SHELL = /(?:^|[\s;&|({])(?:\/\S*\/)?(?:ba|a|da)?sh\s*\)?\s*$/;

/** The same where a script becomes the shell. */
export function becomesShell(
  { invocation }: Session,
  tty: boolean,
  [program = "", flag, script = ""]: readonly string[],
): boolean {
  const isScript = SHELL.test(program) && flag === "-c" && ENDS_AS_SHELL.test(script);
  return tty && invocation.hasTerminal === undefined && isScript;
}

/** The same for a database client. */
export function isClientForTyping({ invocation }: Session, tty: boolean, [program = ""]: readonly string[]): boolean {
  return tty && invocation.hasTerminal === undefined && isSessionClient(program);
}

export interface Seat {
  readonly pod: Info;
  readonly container: string;
  readonly shell: readonly string[];
  /** The line that follows when the learner leaves. */
  readonly after?: string;
  /** What is said then. */
  readonly farewell?: string;
}

/** Sits down there, unless something else than the terminal is read. Answers what that has. */
export function* enter({ pod, container, shell, ...leaving }: Seat): Talk<string> {
  const input = yield* readStdin();
  if (input !== "") return input;
  const words = ["kubectl", "exec", pod.name, "-n", pod.namespace, "-c", container, "--", ...shell, "-c"];
  const prompt = shell.at(-1)?.endsWith("bash") === true ? `root@${pod.name}# ` : "# ";
  yield { kind: "enter", inside: { words, prompt, lines: [], ...identityOf(pod, container), ...leaving } };
  return "";
}

/** Sends the lines that are typed next to a database client. */
export function* enterClient(
  { pod, container, ...leaving }: Omit<Seat, "shell">,
  command: readonly string[],
  { prompt, state }: OpenSession,
): Talk<void> {
  const words = ["kubectl", "exec", pod.name, "-n", pod.namespace, "-c", container, "--", "sh", "-c"];
  const client = { command: command.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" "), state };
  yield { kind: "enter", inside: { words, prompt, lines: [], client, ...identityOf(pod, container), ...leaving } };
}

interface Statuses {
  readonly status?: Readonly<Record<string, readonly { readonly name?: string; readonly containerID?: string }[]>>;
}

export function identityOf(pod: Info, container: string): { readonly containerId?: string } {
  const { status = {} } = pod.object as Statuses;
  const all = ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"].flatMap(
    (key) => status[key] ?? [],
  );
  const containerId = all.find(({ name }) => name === container)?.containerID;
  return containerId === undefined ? {} : { containerId };
}
