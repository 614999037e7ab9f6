// The lines of the shop's logs that say why something failed.
import type { World } from "@workbook/engine";
import { tryLines } from "../../sketch/commands.ts";

/** The pattern's group is the part of a line that is shown. */
const ORDER_ERRORS = { api: / ERROR POST \/orders: (.*)/, web: / ERROR (?:POST \/orders: )?(.*)/ };

function linesOf(world: World, source: string): readonly string[] {
  return tryLines(world, `kubectl logs -n default ${source} --tail=30`).stdout.split("\n").filter(Boolean);
}

/** `api` is nearer to the cause, so `web` is asked only if the order never arrived there. */
export function orderErrorIn(world: World): string | undefined {
  for (const [app, pattern] of Object.entries(ORDER_ERRORS)) {
    const errors = linesOf(world, `-l app=${app} --ignore-errors`).flatMap((line) => pattern.exec(line)?.[1] ?? []);
    if (errors.length > 0) return `${app}: ${errors.at(-1)}`;
  }
  return undefined;
}

/** Its last error, or else its last line. */
export function lastErrorOf(world: World, pod: string): string | undefined {
  const lines = linesOf(world, pod);
  return lines.findLast((line) => /error/i.test(line)) ?? lines.at(-1);
}
