import { expect, test } from "vitest";
import { compare, maskOutput } from "./etcd.ts";

const PAGES = "not simulated: bbolt's pages, so the quota is used up by another number of values";
const VERSION =
  "the recording is of 3.5, where ETCDCTL_API selects an API; the workbook's etcdctl is 3.6, which only warns about the variable";

/** What is not equal, and why. A line that becomes equal, or a new one that differs, fails the test. */
const known: readonly (readonly [string, string])[] = [
  ["ETCDCTL_API=2 etcdctl ls /", VERSION],
  ["ETCDCTL_API=2 etcdctl set a b", VERSION],
  ["ETCDCTL_API=3 etcdctl get foo", VERSION],
  ["etcdctl snapshot status s.db", "the recording is of 3.5, and 3.6 has this command only in etcdutl"],
  ["etcdctl alarm list -w json", PAGES],
  ["etcdctl endpoint status", PAGES],
  ["etcdctl compact REVISION", PAGES],
];

test("etcdctl and etcdutl print what Debian's etcd 3.5.30 prints, after masking ids, times and sizes", () => {
  const { compared, differences } = compare();
  expect(differences.map((one) => one.line)).toEqual(known.map(([line]) => line));
  expect(compared).toBeGreaterThan(200);
});

test("the mask leaves what matters", () => {
  expect(maskOutput("1\nlease 694d8a8e9e0b2f01 granted with TTL(60s)\n")).toBe("1\nlease ID granted with TTL(60s)\n");
  expect(maskOutput("http://127.0.0.1:12379, ddd67b312462fd7b, 3.5.30, 20 kB, true, false, 2, 9, 9, \n")).toBe(
    "http://etcd-N:2379, ID, VERSION, SIZE, true, false, 2, 9, 9, \n",
  );
});
