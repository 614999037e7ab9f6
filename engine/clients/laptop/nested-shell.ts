// A shell that the learner starts within a session: `sudo -i`, `bash`, `ip netns exec blue bash`, `nsenter -t PID -n`, `chroot /host`.
import type { Inside } from "../library/command.ts";
import { setsTrap } from "./session-state.ts";
import { quotedWords } from "../../foundations/posix/tool.ts";

export const EXIT_COMMAND: RegExp = /^\s*(?:exit|logout)(?:\s+(\d+))?\s*$/;

export const AS_ROOT: RegExp = /^(?:sudo +-[is]|(?:sudo +)?su(?: +-)?(?: +root)?)$/;
const SHELL = /(?:^| +)((?:\/usr)?(?:\/bin\/)?(?:ba|a|da)?sh)(?: +(?:-[il]+|--login))*$/;
/** Matches the part of a line before the shell's name: a command that enters a namespace or container, or nothing. */
const ENTER_COMMAND =
  /^(?:ip +net\w* +e\w* +\S+|nsenter(?: +(?:-\S+|\d+|"?\$\S+))+|chroot +\S+|crictl +exec +-(?:it|ti) +(?:\S+|\$\([^()]*\))|)$/;

/** The shells that these programs start if they get no command. */
const DEFAULT_SHELLS: ReadonlyMap<string, string> = new Map([
  ["nsenter", "bash"],
  ["chroot", "sh"],
]);

/** The session that the line opens, if it only starts an interactive shell. */
export function nestedShell(line: string, outer: Inside): Inside | undefined {
  const { words, prompt } = outer;
  const isNode = words[0] === "ssh";
  const typed = line.trim();
  const session = { words, prompt, outer, lines: [] };
  if (isNode && AS_ROOT.test(typed)) return { ...session, lines: isLogin(typed) ? ["cd"] : [] };
  const command = isNode ? typed.replace(/^sudo +/, "") : typed;
  const [end = "", shell = DEFAULT_SHELLS.get(command.split(" ")[0])] = SHELL.exec(command) ?? [];
  const enter = command.slice(0, command.length - end.length);
  if (shell === undefined || !ENTER_COMMAND.test(enter) || /[;&|<>]/.test(enter) || outer.client !== undefined)
    return undefined;
  return isNode && enter === ""
    ? session
    : { ...session, carrier: `${enter.replace(/^(crictl +exec) +\S+/, "$1")} ${shell} -c` };
}

/** Whether a line that becomes root also changes to root's home. */
export function isLogin(line: string): boolean {
  return /-(?!s)/.test(line);
}

/** Builds the script that runs a line in the session, after replaying the earlier lines of each enclosing shell, without its traps. */
export function scriptFor({ lines, outer, carrier }: Inside, line: string): string {
  const script = [...lines, line].join("\n");
  return outer === undefined
    ? script
    : scriptFor(
        { ...outer, lines: outer.lines.filter((earlier) => !setsTrap(earlier)) },
        carrier === undefined ? script : `${carrier} ${quotedWords([script])}`,
      );
}

/** The session that the learner has opened from the laptop. */
export function outermost(inside: Inside): Inside {
  return inside.outer === undefined ? inside : outermost(inside.outer);
}
