// date of GNU coreutils 9.1 and BusyBox 1.36, on a machine whose time zone is UTC. It cannot set the clock.
import { DATE_FORMAT, dateText, unknownConversion } from "../../formats/date-text.ts";
import { type Line, parseLine } from "../../formats/grammar.ts";
import { fail, notSimulated, type ToolResult, stdoutResult, type TextCall } from "../tool.ts";
import { parseDate } from "./date-input.ts";

/** By option and value. */
const FORMATS: Readonly<Record<string, string>> = {
  "R=": "%a, %d %b %Y %T %z",
  "I=": "%F",
  "I=date": "%F",
  "I=hours": "%FT%H%:z",
  "I=minutes": "%FT%R%:z",
  "I=s": "%FT%T%:z",
  "I=seconds": "%FT%T%:z",
  "rfc-3339=date": "%F",
  "rfc-3339=seconds": "%F %T%:z",
};

const BUSYBOX_DATE = /^(?:@-?\d+|\d{4}-\d\d-\d\d(?: \d\d:\d\d(?::\d\d)?)?)$/;

interface DateCall extends TextCall {
  /** The time of a file's last change, if it exists. Without this function, `-r` is not simulated. */
  readonly modifiedAt?: (path: string) => number | undefined;
}

/** @param zone the variable TZ */
export function date(call: DateCall, now: number, zone = ""): ToolResult {
  const grammar = `u|utc|universal d|date= r|reference= R|rfc-email|rfc-2822 I|iso-8601? ${call.dialect === "gnu" ? "rfc-3339=" : ""}`;
  const line = parseLine(grammar, call.words.slice(1), { syntax: "getopt" });
  const { refusal, has, value, given, operands } = line;
  if (refusal !== undefined) return notSimulated("date", refusal.word);
  const formats = [
    ...given.filter(([name]) => !["u", "d", "r"].includes(name)).map((option) => FORMATS[option.join("=")]),
    ...operands.map((word) => (word.startsWith("+") ? word.slice(1) : undefined)),
  ];
  if (formats.length > 1 || formats.includes(undefined)) return notSimulated("date", call.words.slice(1).join(" "));
  const [format = DATE_FORMAT] = formats;
  const unknown = unknownConversion(format);
  if (unknown !== undefined) return notSimulated("date", unknown);
  const millis = has("r") ? timeOfFile(call, line) : timeOf(call, value("d"), now);
  if (typeof millis !== "number") return millis;
  const stdout = `${dateText(format, millis)}\n`;
  if (has("u") || /^(?:|(?:Etc\/)?UTC)$/.test(zone)) return stdoutResult(stdout);
  return { ...notSimulated("date", `TZ=${zone}`, { instead: "this is UTC", code: 0 }), stdout };
}

function timeOfFile({ dialect, modifiedAt }: DateCall, { has, value }: Line): number | ToolResult {
  if (modifiedAt === undefined || has("d")) return notSimulated("date", "-r here", { instead: "use stat -c %Y FILE" });
  const path = value("r") ?? "";
  const subject = dialect === "gnu" ? path : `can't stat '${path}'`;
  return modifiedAt(path) ?? fail(`date: ${subject}: No such file or directory`);
}

function timeOf({ dialect }: TextCall, text: string | undefined, now: number): number | ToolResult {
  if (text === undefined) return now;
  const millis = dialect === "gnu" || BUSYBOX_DATE.test(text) ? parseDate(text, now) : undefined;
  if (millis === "invalid" && dialect === "gnu") return fail(`date: invalid date '${text}'`);
  if (typeof millis === "number") return millis;
  return notSimulated("date", `the date '${text}'`, { instead: "use 'YYYY-MM-DD hh:mm:ss' or @SECONDS" });
}
