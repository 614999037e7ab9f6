import { expect, test } from "vitest";
import { hinted, printed, reading } from "./clues.ts";
import { createSight } from "./sight.ts";

const PORT = { command: reading("services"), shows: ["80"] };
const ABSENCE = { command: reading("replicasets"), lacks: "shop" };

test.each([
  ["k -n shop describe svc/web", "Port: 80/TCP", PORT, true],
  ["kubectl get pods,services -o yaml", "port: 80", PORT, true],
  ["echo $(kubectl get svc -o jsonpath={..port})", "80", PORT, true],
  ["kubectl get services", "8080/TCP", PORT, false],
  ["kubectl get serviceaccounts", "80", PORT, false],
  ["kubectl get services --help", "80", PORT, false],
  ["echo kubectl get services 80", "kubectl get services 80", PORT, false],
  ["ssh worker-1 echo 1350", "1350", printed("1350"), false],
  ["echo 1350 | cat", "1350", printed("1350"), false],
  ["echo 1350", "1350", hinted("1350"), false],
  ["", "把 MTU 设为1350。", hinted("1350"), true],
  ["kubectl get rs", "No resources found in default namespace.", ABSENCE, true],
  ["kubectl get rs", "shop-5d9", ABSENCE, false],
  ["kubectl get rs x", "NAME:\n\tget\n\nUSAGE:\n\tget [flags]", ABSENCE, false],
  ["kubectl get rs --wide", "error: unknown flag: --wide", ABSENCE, false],
])("%j, which prints %j", (command, output, clue, isSeen) => {
  expect(createSight([{ command, output }])([clue])).toBe(isSeen);
});

test("the third hint gives the answer, and uncovers everything", () => {
  const hint = { command: "", output: "Look closer." };
  expect(createSight([hint, hint])([PORT])).toBe(false);
  expect(createSight([hint, hint, hint])([PORT])).toBe(true);
});
