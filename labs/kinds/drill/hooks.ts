// Reads a lifecycle hook without running it. Only a sleep that is certain to happen counts.
import type { Api } from "@workbook/engine";
import { SHELL, shellCallOf, type Statement, statementsOf, unwrapped } from "./statements.ts";

export interface Hook {
  /** `sleep` does nothing else. `broken` has a sleep that fails, and `late` one that follows a command to stop. */
  readonly kind: "none" | "sleep" | "broken" | "late" | "other";
  /** How many whole seconds it sleeps while the application still runs. Whatever else it does is assumed to take no time. */
  readonly seconds: number;
}

const SLEEP = /^(?:\S*\/)?sleep$/;
const STOP = /kill|quit|stop|shutdown|terminate|\bhalt\b/i;

/** What follows such a word may not run. */
const CONTROL = /^(?:if|while|until|for|case|exit|false|function)$|\(\)/;

/** These images have neither a shell nor `sleep`, except in their variants for debugging. */
const BARE_IMAGE = /distroless|chiseled|[-:/]scratch\b|^cgr\.dev\/|^ko(?:\.local)?[:/]/;
const DEBUG_IMAGE = /:.*(?:debug|-dev\b)/;

const UNIT_SECONDS: Readonly<Record<string, number>> = { "": 1, s: 1, m: 60, h: 3600, d: 86_400 };

export function hookOf(container: Api.Container, event: "preStop" | "postStart"): Hook {
  const handler = container.lifecycle?.[event];
  if (handler === undefined) return { kind: "none", seconds: 0 };
  if (handler.sleep !== undefined) return { kind: "sleep", seconds: handler.sleep.seconds };
  const command = handler.exec?.command ?? [];
  return /\bsleep\b/.test(command.join(" ")) ? hookOfCommand(command, container) : { kind: "other", seconds: 0 };
}

function hookOfCommand(command: readonly string[], container: Api.Container): Hook {
  const { image = "" } = container;
  const [program = "", ...rest] = unwrapped(command);
  const isStandard = SHELL.test(program) || /^(?:(?:\/usr)?\/bin\/)?sleep$/.test(program);
  const isMissing = isStandard && BARE_IMAGE.test(image) && !DEBUG_IMAGE.test(image);
  // No shell splits the words of a hook, so `sleep 10` as one word names a program that does not exist.
  if (isMissing || /\s/.test(program)) return { kind: "broken", seconds: 0 };
  if (SLEEP.test(program) && durationOf(rest) === undefined) return { kind: "broken", seconds: 0 };
  if (!SHELL.test(program)) return hookOfStatements([{ words: [program, ...rest], end: "" }]);
  const { operand, isScript } = shellCallOf(rest);
  if (!isScript) return { kind: /^sleep\b/.test(operand) ? "broken" : "other", seconds: 0 };
  return hookOfStatements(statementsOf(operand, container.env));
}

function hookOfStatements(statements: readonly Statement[]): Hook {
  let seconds = 0;
  const ended = (kind: Hook["kind"]): Hook => ({ kind, seconds: Math.floor(seconds) });
  for (const [index, { words, end }] of statements.entries()) {
    const [program = "", ...operands] = words;
    if (CONTROL.test(program)) return ended("other");
    if (!SLEEP.test(program)) {
      if (!isStopping(words)) continue;
      return ended(statements.slice(index).some((later) => SLEEP.test(later.words[0] ?? "")) ? "late" : "other");
    }
    const isUncertain = end === "&" || statements[index - 1]?.end === "||" || /\$[\w{]/.test(operands.join());
    if (isUncertain) return ended("other");
    const duration = durationOf(operands);
    if (duration === undefined) return ended("broken");
    seconds += duration;
  }
  return ended(statements.every(({ words }) => SLEEP.test(words[0] ?? "")) ? "sleep" : "other");
}

function isStopping(words: readonly string[]): boolean {
  return !/^(?:\S*\/)?(?:echo|printf|touch|rm|logger)$/.test(words[0] ?? "") && STOP.test(words.join(" "));
}

/** Source: sleep(1), which adds its operands. */
function durationOf(operands: readonly string[]): number | undefined {
  const durations = operands.map((operand) => {
    const [, count, unit = ""] = /^(\d+\.?\d*|\.\d+)([smhd]?)$/.exec(operand === "infinity" ? "1d" : operand) ?? [];
    return Number(count) * (UNIT_SECONDS[unit] ?? 1);
  });
  const total = durations.reduce((sum, duration) => sum + duration, 0);
  return operands.length === 0 || Number.isNaN(total) ? undefined : total;
}

/** The container's preStop hook with a longer sleep, in the form that it has. Any other hook is left alone. */
export function lengthenedHook(container: Api.Container, seconds: number): Api.LifecycleHandler | undefined {
  const { kind } = hookOf(container, "preStop");
  const command = container.lifecycle?.preStop?.exec?.command;
  // The kubelet sleeps by itself, so this needs nothing in the image.
  if (kind === "none" || (kind === "sleep" && command === undefined)) return { sleep: { seconds } };
  if (kind !== "sleep" || command === undefined) return undefined;
  if (!/^(?:\S+ -c )?\S*sleep +[\d.]+s?;?\s*$/.test(command.join(" "))) return undefined;
  const last = (command.at(-1) ?? "").replace(/[\d.]+(?=s?;?\s*$)/, String(seconds));
  return { exec: { command: [...command.slice(0, -1), last] } };
}
