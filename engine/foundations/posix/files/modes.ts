// Permission bits and sizes as text.
import type { FileStat } from "./files.ts";

const CLASS_MASKS: Readonly<Record<string, number>> = { u: 0o4700, g: 0o2070, o: 0o1007, a: 0o7777 };
const PERMISSION_BITS: Readonly<Record<string, number>> = { r: 0o444, w: 0o222, x: 0o111, s: 0o6000, t: 0o1000 };

/** Without `u`, `g`, `o` or `a`, the umask 022 applies. */
const UNMASKED = 0o7755;

function bitsOf(letters: string, table: Readonly<Record<string, number>>): number {
  return [...letters].reduce((sum, letter) => sum | (table[letter] ?? 0), 0);
}

/** Applies an octal (`755`) or symbolic (`u+x,go-w`) mode. Returns undefined if it is invalid. */
export function applyModeChange(change: string, before: number, isDirectory: boolean): number | undefined {
  if (/^0?[0-7]{1,4}$/.test(change)) return Number.parseInt(change, 8);
  let mode = before;
  for (const clause of change.split(",")) {
    const [, users = "", sign, letters = ""] = /^([ugoa]*)([-+=])([rwxXst]*)$/.exec(clause) ?? [];
    if (sign === undefined) return undefined;
    const mask = users === "" ? UNMASKED : bitsOf(users, CLASS_MASKS);
    const permissions =
      bitsOf(isDirectory || (mode & 0o111) !== 0 ? letters.toLowerCase() : letters, PERMISSION_BITS) & mask;
    if (sign === "=") mode &= ~bitsOf(users || "a", CLASS_MASKS);
    mode = sign === "-" ? mode & ~permissions : mode | permissions;
  }
  return mode;
}

const TYPES = { directory: "d", file: "-", link: "l", device: "c", socket: "s" } as const;

/** `drwxr-xr-x`, `drwxrwxrwt`. */
export function modeText({ kind, mode, isBlock }: Pick<FileStat, "kind" | "mode" | "isBlock">): string {
  const triples = ["s", "s", "t"].map((special, index) => {
    const bits = mode >> (6 - 3 * index);
    const isSpecial = (mode & (0o4000 >> index)) !== 0;
    const last = bits & 1 ? (isSpecial ? special : "x") : isSpecial ? special.toUpperCase() : "-";
    return `${bits & 4 ? "r" : "-"}${bits & 2 ? "w" : "-"}${last}`;
  });
  return (isBlock === true ? "b" : TYPES[kind]) + triples.join("");
}

/** `4.0K`, `252.0G`. Source: BusyBox libbb/human_readable.c; test/parity/data/kubelet/28-inside-a-pod, `df -h`. */
export function humanSize(bytes: number): string {
  let value = bytes;
  let tenths = 0;
  let unit = "";
  for (const next of ["K", "M", "G", "T"]) {
    if (value < 1024) break;
    tenths = Math.floor(((value % 1024) * 10 + 512) / 1024);
    value = Math.floor(value / 1024);
    unit = next;
  }
  if (tenths === 10) return `${value + 1}.0${unit}`;
  return unit === "" ? String(bytes) : `${value}.${tenths}${unit}`;
}

/** GNU rounds up, and shows a decimal only below 10. */
export function sizeText(bytes: number, isGnu: boolean): string {
  if (!isGnu || bytes < 1024) return humanSize(bytes);
  let value = bytes / 1024;
  let unit = 0;
  for (; value >= 1024 && unit < 3; unit++) value /= 1024;
  return `${value > 9.9 ? Math.ceil(value) : (Math.ceil(value * 10) / 10).toFixed(1)}${"KMGT".charAt(unit)}`;
}
