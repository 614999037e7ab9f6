import { specialBlocks } from "@workbook/engine";
import { expect, test } from "vitest";
import { factsOf, readAddress } from "./facts.ts";

test.each([
  ["0.0.0.0/0", "0.0.0.0 – 255.255.255.255", "4,294,967,296 (4,294,967,294 for hosts)"],
  ["192.168.1.130/26", "192.168.1.128 – 192.168.1.191", "64 (62 for hosts)"],
  ["255.255.255.255/31", "255.255.255.254 – 255.255.255.255", "2"],
])("the range of %s", (text, range, count) => {
  const read = readAddress(text);
  expect(typeof read === "string" ? read : Object.fromEntries(factsOf(read))).toMatchObject({
    Range: range,
    Addresses: count,
  });
});

test.each(["", "10.0.0", "10.0.0.256", "10.0.0.1/", "10.0.0.1/33", "10.0.0.1/8/8", "010.0.0.1"])(
  "%j is refused with a sentence",
  (text) => {
    expect(readAddress(text)).toMatch(/\.$/);
  },
);

test("every special block has its name", () => {
  const uses = specialBlocks.map(({ cidr }) => {
    const read = readAddress(cidr.replace(/\.0\/(\d+)$/, (whole, prefix) => (prefix === "32" ? whole : ".1")));
    return typeof read === "string" ? read : Object.fromEntries(factsOf(read))["Use"];
  });
  expect(uses.map((use) => use?.replace(/ \(.*/, ""))).toEqual(
    specialBlocks.map(({ name }) => (name === "multicast" ? "local network control" : name)),
  );
});
