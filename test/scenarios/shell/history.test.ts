import { boot, exec, workers } from "@workbook/engine";
import { expect, test } from "vitest";

const start = exec(boot(workers(1), { seed: 1 }), "kubectl run web --image=nginx; kubectl run box --image=busybox -- sleep 1d; sleep 20");
const typed = (...lines: readonly string[]): string => lines.reduce(({ world }, line) => exec(world, line), start).terminal;
const BASH = ["history -c", "ssh worker-1", "kubectl exec -it web -- bash"];

test.each(BASH)("after %s, history lists the lines of that shell", (login) => {
  expect(typed(login, "echo 'a'", "history")).toBe("    1  echo 'a'\n    2  history\n");
  expect(typed(login, "pwd", "history 1 | cat")).toBe("    2  history 1 | cat\n");
  expect(typed(login, "pwd", "history -c", "history")).toBe("    1  history\n");
});

test("the laptop's history lacks a session's lines, and a remote command has none", () => {
  expect(typed("history -c", "ssh worker-1", "history -c", "exit", "history")).toBe("    1  ssh worker-1\n    2  history\n");
  expect(typed("ssh worker-1 history")).toBe("");
});

test("ash counts from 0, dash has no history, and neither expands it", () => {
  expect(typed("kubectl exec -it box -- sh", "pwd", "history")).toBe("   0 pwd\n   1 history\n");
  expect(typed("kubectl exec -it box -- sh", "!!")).toContain("!!: not found");
  expect(typed("kubectl exec -it web -- sh", "history")).toContain("history: not found");
});

test.each(BASH)("after %s, bash's other uses of the history are not simulated", (login) => {
  for (const line of ["!!", "sudo !!", "!1", "!-1", "!ec", "echo !$", "^a^b", "fc -l", "bind -l"])
    expect(typed(login, "echo a", line), line).toMatch(/^[^\n]*not simulated[^\n]*\n$/);
  expect(typed(login, String.raw`! echo ' !! ' \!! a!=b $(( !0 )) # !!`)).toBe(" !!  !! a!=b 1\n");
});
