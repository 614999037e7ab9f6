// What a shell does with a signal. Source: bash 5.2, dash 0.5.12 and BusyBox 1.35, each run as
// process 1 of a PID namespace and as an ordinary process. Not modeled: bash as process 1 keeps catching signals after
// `trap - EXIT`.
import { get } from "../../kernel/sorted-map.ts";
import { codeOfSignal } from "../signals.ts";
import { exited, type ExitedProcess, type Shell } from "./state.ts";

/**
 * Returns the same shell if it ignores the signal. One that catches it acts when it next runs without a foreground
 * process. `isInit`: the shell is process 1, which the kernel shields from the signals that it does not catch.
 */
export function receiveSignal<Running extends Shell>(
  shell: Running,
  signal: string,
  isInit: boolean,
): Running | ExitedProcess {
  const trap = signal === "KILL" ? undefined : get(shell.traps, signal);
  if (trap === "") return shell;
  if (trap !== undefined) return { ...shell, pending: [...shell.pending, signal] };
  // A pipeline stands for its stages, and is no process of its own.
  const reaction = shell.links === undefined ? reactionTo(signal, shell, isInit) : KILLED;
  if (reaction.kind === "ignored") return shell;
  if (reaction.kind === "killed") return exited(shell.pid, codeOfSignal(signal));
  const { runsExitTrap, waitsForChild, code } = reaction;
  const ending = { ...shell, pending: [signal], traps: runsExitTrap ? shell.traps : null, fatalCode: code };
  return waitsForChild ? ending : withoutForeground(ending);
}

type SignalReaction =
  | { readonly kind: "ignored" }
  /** The kernel ends the shell. */
  | { readonly kind: "killed" }
  /** The shell catches the signal, and ends itself. */
  | {
      readonly kind: "caught";
      readonly runsExitTrap: boolean;
      readonly waitsForChild: boolean;
      /** The exit code, unless the EXIT trap can choose it. */
      readonly code?: number;
    };

const IGNORED = { kind: "ignored" } as const;
const KILLED = { kind: "killed" } as const;

/** With an EXIT trap, bash catches these. */
// cspell:ignore XCPU XFSZ VTALRM
const TERMINATING = "HUP INT USR1 USR2 PIPE ALRM TERM VTALRM".split(" ");
const DUMPING_CORE = "ILL TRAP ABRT BUS FPE SEGV XCPU XFSZ SYS".split(" ");

function reactionTo(signal: string, shell: Shell, isInit: boolean): SignalReaction {
  const { dialect } = shell.shellIdentity;
  const isInteractive = shell.typed?.shell !== undefined;
  if (isInteractive && ["INT", "QUIT", "TERM"].includes(signal)) return IGNORED;
  if (["CHLD", "CONT", "URG", "WINCH"].includes(signal)) return IGNORED;
  if (signal === "QUIT" && dialect !== "dash") return IGNORED;
  const reaction = dialect === "bash" ? reactionOfBash(signal, shell, isInit) : reactionOfAsh(signal, isInit);
  return reaction ?? (isInit ? IGNORED : KILLED);
}

/** bash sends itself the signal again after the trap. Process 1 survives that, and exits or aborts instead. */
function reactionOfBash(signal: string, shell: Shell, isInit: boolean): SignalReaction | undefined {
  // bash assumes that a foreground program which survives an interrupt has dealt with it.
  if (signal === "INT" && shell.child !== undefined) return IGNORED;
  const hasExitTrap = (get(shell.traps, "EXIT") ?? "") !== "" || shell.isExiting === true;
  const dumpsCore = DUMPING_CORE.includes(signal);
  if (!(hasExitTrap || shell.typed?.shell !== undefined) || !(dumpsCore || TERMINATING.includes(signal)))
    return undefined;
  const code = codeOfSignal(isInit && dumpsCore ? "SEGV" : signal);
  return { kind: "caught", runsExitTrap: true, waitsForChild: false, code };
}

/** dash and BusyBox ash catch only INT, and send it to themselves again. Process 1 survives that, and exits as usual. */
function reactionOfAsh(signal: string, isInit: boolean): SignalReaction | undefined {
  if (signal !== "INT") return undefined;
  return { kind: "caught", runsExitTrap: isInit, waitsForChild: true };
}

/** The foreground process runs on without its shell, unless it is a command substitution, which has lost its reader. */
function withoutForeground<Running extends Shell>(shell: Running): Running {
  const { child, frames, background } = shell;
  const runsOn = child !== undefined && frames.at(-1)?.kind !== "collect";
  return { ...shell, child: undefined, background: runsOn ? [...background, child] : background };
}
