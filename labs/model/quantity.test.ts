import { describe, expect, test } from "vitest";
import type { Unit } from "./prediction.ts";
import { countOf, quantityOf, secondsOf } from "./quantity.ts";

describe("a time as people write it", () => {
  const cases: readonly (readonly [says: string, answer: unknown, seconds: number | undefined])[] = [
    ["a bare number is seconds", 31, 31],
    ["a bare number as text is seconds", "31", 31],
    ["a unit with a space", "31 s", 31],
    ["a unit without a space", "31s", 31],
    ["a unit written out", "31 seconds", 31],
    ["minutes", "0.5 min", 30],
    ["milliseconds", "15000 ms", 15],
    ["a decimal comma", "12,5", 12.5],
    ["a Chinese unit", "17 秒", 17],
    ["as Go prints durations", "1m1s", 61],
    ["with a tilde", "~31 s", 31],
    ["a negative number is none", -1, undefined],
    ["infinity is none", Number.POSITIVE_INFINITY, undefined],
    ["an unknown unit is none", "31 parsecs", undefined],
    ["a name of Object.prototype is no unit", "1 constructor", undefined],
    ["nothing is none", "", undefined],
    ["a list is none", [31], undefined],
    ["a very long text is not read", "1".repeat(100), undefined],
  ];
  test.each(cases)("%s", (_, answer, seconds) => {
    expect(secondsOf(answer)).toBe(seconds);
  });
});

describe("a count", () => {
  const cases: readonly (readonly [says: string, answer: unknown, count: number | undefined])[] = [
    ["a number", 3, 3],
    ["as text", " 3 ", 3],
    ["with a word", "3 times", 3],
    ["with a Chinese word", "3次", 3],
    ["half a time is none", 1.5, undefined],
    ["a time is none", "3 s", undefined],
  ];
  test.each(cases)("%s", (_, answer, count) => {
    expect(countOf(answer)).toBe(count);
  });
});

describe("other quantities", () => {
  const cases: readonly (readonly [says: string, answer: unknown, unit: Unit, value: number | undefined])[] = [
    ["a percentage", "40 %", "percent", 40],
    ["a bare percentage", 40, "percent", 40],
    ["a prefix length", "/25", "count", 25],
    ["thousands separators", "4,096", "count", 4096],
    ["a decimal comma is no count", "4,5", "count", undefined],
    ["full-width digits and a full stop", "３０ 秒。", "s", 30],
    ["a leading zero", "030", "s", 30],
    ["bytes with a thousands separator", "1,450 bytes", "bytes", 1450],
    ["a size in lower case", "128 mib", "bytes", 134_217_728],
    ["mebibytes", "128Mi", "bytes", 134_217_728],
    ["megabytes are not mebibytes", "128 MB", "bytes", 128_000_000],
    ["a small m is a thousandth, as in Kubernetes", "128m", "bytes", 0.128],
    ["bytes alone", "134217728", "bytes", 134_217_728],
    ["seconds are no bytes", "128 s", "bytes", undefined],
    ["thousandths of a CPU", "500m", "cpu", 0.5],
    ["CPUs", "1.5 cores", "cpu", 1.5],
    ["memory is no CPU", "128Mi", "cpu", undefined],
    ["bare milliseconds", 32, "ms", 32],
    ["milliseconds with their unit", "32 ms", "ms", 32],
    ["seconds as milliseconds", "1.5 s", "ms", 1500],
    ["a fraction", "1/3", "number", 1 / 3],
    ["nothing is divided by zero", "1/0", "number", undefined],
    ["a name of Object.prototype is no unit", "1constructor", "bytes", undefined],
  ];
  test.each(cases)("%s", (_, answer, unit, value) => {
    expect(quantityOf(answer, unit)).toBe(value);
  });
});
