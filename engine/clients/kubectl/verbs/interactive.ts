// Interactive sessions (`exec -it`) in the browser's terminal, where each typed line runs as a separate `kubectl exec`.
import { isSessionClient, type OpenSession } from "../../../foundations/formats/client-session.ts";
import type { Info } from "../resources/info.ts";
import { readStdin, type Session, type CommandSteps } from "../session.ts";

const SHELL = /^(?:\S*\/)?(?:ba|a|da)?sh$/;

/** Flags that leave a shell interactive. Any other argument counts as a script. */
const INTERACTIVE_FLAG = /^(?:-[il]+|--login)$/;

/** Whether the command is a shell without a script, run in the browser's terminal. Other hosts have a real terminal. */
export function isInteractiveShell({ invocation }: Session, tty: boolean, command: readonly string[]): boolean {
  const shell = programOf(command);
  const isShell =
    SHELL.test(shell.at(-1) ?? "") && command.slice(shell.length).every((word) => INTERACTIVE_FLAG.test(word));
  return tty && invocation.hasTerminal === undefined && isShell;
}

/** The words that start the command's program, without its arguments. `chroot` starts a shell by default. */
export function programOf([program = "", root = "", inner = "sh"]: readonly string[]): readonly string[] {
  return program === "chroot" ? [program, root, inner] : [program];
}

/** Matches a script whose last command is a shell, such as `exec bash || exec sh`. */
const ENDS_AS_SHELL = /(?:^|[\s;&|({])(?:\/\S*\/)?(?:ba|a|da)?sh\s*\)?\s*$/;

/** Like `isInteractiveShell`, for a script that ends by starting a shell. */
export function becomesShell(
  { invocation }: Session,
  tty: boolean,
  [program = "", flag, script = ""]: readonly string[],
): boolean {
  const isScript = SHELL.test(program) && flag === "-c" && ENDS_AS_SHELL.test(script);
  return tty && invocation.hasTerminal === undefined && isScript;
}

/** Like `isInteractiveShell`, for a database client. */
export function isInteractiveClient({ invocation }: Session, tty: boolean, [program = ""]: readonly string[]): boolean {
  return tty && invocation.hasTerminal === undefined && isSessionClient(program);
}

export interface InteractiveTarget {
  readonly pod: Info;
  readonly container: string;
  readonly shell: readonly string[];
  /** A command line to run when the user leaves. */
  readonly after?: string;
  /** A message to print when the user leaves. */
  readonly farewell?: string;
}

/** Opens an interactive shell and returns "". If input is piped in, returns that input instead. */
export function* enterShell({ pod, container, shell, ...onExit }: InteractiveTarget): CommandSteps<string> {
  const input = yield* readStdin();
  if (input !== "") return input;
  const words = ["kubectl", "exec", pod.name, "-n", pod.namespace, "-c", container, "--", ...shell, "-c"];
  const prompt = shell.at(-1)?.endsWith("bash") === true ? `root@${pod.name}# ` : "# ";
  yield { kind: "enter", inside: { words, prompt, lines: [], ...identityOf(pod, container), ...onExit } };
  return "";
}

/** Sends the lines that are typed next to a database client. */
export function* enterClient(
  { pod, container, ...onExit }: Omit<InteractiveTarget, "shell">,
  command: readonly string[],
  { prompt, state }: OpenSession,
): CommandSteps<void> {
  const words = ["kubectl", "exec", pod.name, "-n", pod.namespace, "-c", container, "--", "sh", "-c"];
  const client = { command: commandLineOf(command), state };
  yield { kind: "enter", inside: { words, prompt, lines: [], client, ...identityOf(pod, container), ...onExit } };
}

export function commandLineOf(words: readonly string[]): string {
  return words.map((word) => `'${word.replaceAll("'", "'\\''")}'`).join(" ");
}

interface Statuses {
  readonly status?: Readonly<Record<string, readonly { readonly name?: string; readonly containerID?: string }[]>>;
}

export function identityOf(pod: Info, container: string): { readonly containerId?: string } {
  const { status = {} } = pod.object as Statuses;
  const statuses = ["containerStatuses", "initContainerStatuses", "ephemeralContainerStatuses"].flatMap(
    (key) => status[key] ?? [],
  );
  const containerId = statuses.find(({ name }) => name === container)?.containerID;
  return containerId === undefined ? {} : { containerId };
}
