// Lines that run beside the prompt: `kubectl port-forward … &`. After POSIX.1-2024, 2.9.3.1 Asynchronous AND-OR Lists, and what bash prints at a prompt.
import type { Job } from "../client/command.ts";
import type { CommandState } from "../client/command-host.ts";
import type { CommandSettings } from "../client/command-settings.ts";
import type { Address } from "../kernel/process.ts";
import { forRange } from "../kernel/sorted-map.ts";
import type { World as Simulation } from "../kernel/world.ts";
import { parseScript } from "../posix/shell/parser.ts";
import { LAPTOP } from "./addresses.ts";

/** The line before a last `&`, where the whole input is one command: `while …; do …; done &`, but not `one; two &`. */
function lineBesides(input: string): string | undefined {
  const line = /^(.*[^&\s])\s*&\s*$/s.exec(input)?.[1];
  if (line === undefined) return undefined;
  const script = parseScript(input);
  return "kind" in script && script.kind === "background" ? line.trim() : undefined;
}

/** `kubectl proxy & sleep 1; curl …`: what runs beside, and what the prompt goes on with. */
function splitBesides(input: string): { readonly besides: string; readonly rest: string } | undefined {
  for (let at = input.indexOf("&"); at >= 0; at = input.indexOf("&", at + 1)) {
    const besides = lineBesides(input.slice(0, at + 1));
    const rest = input.slice(at + 1).trim();
    if (besides !== undefined && rest !== "" && !/^[&>]/.test(rest) && "kind" in parseScript(rest))
      return { besides, rest };
  }
  return undefined;
}

/** What runs beside the prompt, and what the prompt goes on with: nothing, where the line ends with `&`. */
export function partsOf(input: string): { readonly besides: readonly string[]; readonly rest: string } {
  const besides: string[] = [];
  let rest = input;
  for (let split = splitBesides(rest); split !== undefined; split = splitBesides(rest)) {
    besides.push(split.besides);
    rest = split.rest;
  }
  const last = lineBesides(rest);
  return last === undefined ? { besides, rest } : { besides: [...besides, last], rest: "" };
}

/** What opens a port of this machine: whoever types on wants to ask there. */
export const SERVES: RegExp = /^kubectl\s.*\b(?:proxy|port-forward)\b/;

/** Whether a command has opened its port, or has ended without. */
export function isServing(state: unknown): boolean {
  const { listening = [], exitCode } = state as CommandState;
  return listening.length > 0 || exitCode !== undefined;
}

/** Where the commands of the learner's machine run: `laptop/command-7`. */
export function addressOf(command: number): Address {
  return `${LAPTOP}/command-${command}`;
}

function running(simulation: Simulation): readonly (readonly [Address, CommandState])[] {
  const found: (readonly [Address, CommandState])[] = [];
  forRange(simulation.residents, { from: addressOf(0), to: `${LAPTOP}/command.` }, (resident, address) => {
    const state = resident.state as CommandState;
    if (state.exitCode === undefined) found.push([address, state]);
  });
  return found;
}

/** The jobs that have not ended, oldest first. */
export function jobsOf(simulation: Simulation): readonly Job[] {
  return running(simulation)
    .flatMap(([address, { settings }]) =>
      settings.job === undefined ? [] : [{ number: settings.job, line: settings.line, address }],
    )
    .toSorted((one, other) => one.number - other.number);
}

/** The ports of this machine that running commands serve. */
export function listenersOf(simulation: Simulation): NonNullable<CommandSettings["servers"]> {
  return running(simulation).flatMap(([, state]) => state.listening ?? []);
}
