import { classOf, parseIpv4, specialBlockOf } from "@workbook/engine";
import type { LabCode } from "../../../model/lab-code.ts";
import type { Truth } from "../../../model/run.ts";

const CLASSES = ["a", "b", "c", "d", "e"] as const;
/** The examples in the task. */
const EXAMPLES: Readonly<Record<(typeof CLASSES)[number], string>> = {
  a: "1226.4.0.9",
  b: "150.20.7.1",
  c: "201.8.8.30",
  d: "230.1.2.3",
  e: "247.0.0.5",
};
/** Default masks of the classes that had one. Source: RFC 791, 3.2; RFC 950. */
const MASKS: Readonly<Record<string, number>> = { a: 8, b: 16, c: 24 };

export const code: LabCode = { calculated };

const OCTETS = Array.from({ length: 256 }, (_, octet) => octet);

/** Read from the leading bits and the registry of special addresses. */
function calculated(): Truth {
  const loopback = OCTETS.find((octet) => specialBlockOf(`${octet}.0.0.1`)?.name === "loopback");
  const bad = CLASSES.find((name) => parseIpv4(EXAMPLES[name]) === undefined);
  return {
    "bad-row": bad ?? "",
    why: "octet",
    loopback: loopback ?? 0,
    classes: Object.fromEntries(CLASSES.map((name) => [name, rowOf(name, loopback ?? 0)])),
  };
}

/** For class A the reserved ends, 0 and 127, may be counted or not. */
function rowOf(name: string, loopback: number): Truth {
  const octets = OCTETS.filter((octet) => classOf(`${octet}.0.0.0`) === name.toUpperCase());
  const first = octets[0] ?? 0;
  const last = octets.at(-1) ?? 0;
  const mask = MASKS[name];
  return {
    bits: commonBits(octets),
    from: first === 0 ? [first, 1] : first,
    to: last === loopback ? [last, last - 1] : last,
    ...(mask === undefined ? {} : { mask }),
  };
}

/** The leading bits that all of these have in common. */
function commonBits(octets: readonly number[]): string {
  const bitStrings = octets.map((octet) => octet.toString(2).padStart(8, "0"));
  let length = 0;
  while (length < 8 && bitStrings.every((bits) => bits[length] === bitStrings[0]?.[length])) length += 1;
  return bitStrings[0]?.slice(0, length) ?? "";
}
