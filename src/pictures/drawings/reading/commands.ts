// Runs a picture's commands. Each gets its own copy of the world, so none affects another, or the learner's cluster.
import { exec, trace, type World } from "@workbook/engine";
import { observe, patternOf } from "@workbook/labs";
import type { Reply } from "./marks.ts";

const TEXT_LENGTH_MAX = 200;

/** Leaves the learner's shell, which may be inside a container or in another directory. */
export function worldAfter(world: World, commands: readonly string[] = []): World {
  // What the checks have observed is kept by world, so it is copied only if necessary.
  const { shell, ...outside } = world;
  return commands.reduce<World>((before, command) => exec(before, command).world, shell ? outside : world);
}

/** Like `worldAfter`, for one world and many lists of commands, of which several may be equal. */
export function forksOf(world: World): (commands?: readonly string[]) => World {
  const forks = new Map<string, World>();
  return (commands = []) => {
    const key = JSON.stringify(commands);
    const fork = forks.get(key) ?? worldAfter(world, commands);
    forks.set(key, fork);
    return fork;
  };
}

export function linesOf(text: string): readonly string[] {
  return text.split("\n").flatMap((line) => line.replace(/\s+/g, " ").trim().slice(0, TEXT_LENGTH_MAX) || []);
}

export function outputOf(world: World, command: string): string {
  return observe(worldAfter(world), command).stdout.trim();
}

export function outputLinesOf(world: World, command: string): readonly string[] {
  return linesOf(outputOf(world, command));
}

/** What kubectl says about the picture's own command describes nothing in the learner's application. */
const OWN_ERROR = /^(?:error|Error from server|command terminated|Defaulted container)\b/;
const STATUS = /HTTP\/[\d.]+ (\d{3}.*)/;

export function replyTo(world: World, command: string, matches?: string): Reply {
  const { world: later, exitCode, stdout, stderr } = observe(worldAfter(world), command);
  const errors = linesOf(stderr).filter((line) => !OWN_ERROR.test(line));
  const status = STATUS.exec(stdout + stderr)?.[1]?.trim();
  const [body] = linesOf(stdout.replace(/<[^>]*>/g, ""));
  // An error's last part is its cause, as in `wget: can't connect to remote host: Connection refused`.
  const error = errors[0]?.replace(/.*: (?:\(\d+\) )?| after \d+ m.*/g, "");
  const isSuccess = exitCode === 0 && !/^[45]/.test(status ?? "");
  return {
    hasPassed: matches === undefined ? isSuccess : patternOf(matches).test(`${stdout}${errors.join("\n")}`.trim()),
    text: status ?? body ?? error ?? "",
    wasDropped: trace(later, world.simulation.trace?.line.id).some(({ reason }) => reason === "PacketDropped"),
  };
}

/** Tries the spare items only once all others go right, and keeps the first that goes wrong. */
export function withSpare<Item extends { readonly spare?: boolean }, Result extends { readonly isGood: boolean }>(
  items: readonly Item[],
  resultOf: (item: Item) => Result,
): readonly Result[] {
  const results = items.filter(({ spare }) => spare !== true).map((item) => resultOf(item));
  if (results.some(({ isGood }) => !isGood)) return results;
  for (const item of items.filter(({ spare }) => spare === true)) {
    const result = resultOf(item);
    if (!result.isGood) return [...results, result];
  }
  return results;
}
