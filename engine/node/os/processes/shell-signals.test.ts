// The expected outcomes are those of bash 5.2, dash 0.5.12 and BusyBox 1.35, run as process 1 of a PID namespace and as
// ordinary processes.
import { expect, test } from "vitest";
import { DEBIAN_LAYER } from "../../applications/images/layer.ts";
import { openShell } from "../shell/shell.ts";
import { advance, nextAt, signal } from "./advance.ts";
import { contextForTests } from "./context-for-tests.ts";

/** Sends the signal after one second. Returns `seconds exit-code output`. */
function outcome(shell: string, script: string, name: string, isInit: boolean): string {
  const { disk } = contextForTests();
  let context = contextForTests({ disk: { ...disk, layer: DEBIAN_LAYER } });
  let task = openShell(script, isInit ? 1 : 7, context, { interpreter: shell });
  context = { ...context, now: 1000 };
  task = signal(task, name, context, isInit);
  while (task.kind !== "exited") {
    const now = nextAt(task, context.now);
    if (now === undefined) return "runs on";
    context = { ...context, now };
    task = advance(task, context);
  }
  return [context.now / 1000, task.code, ...context.log.map(({ text }) => text)].join(" ");
}

const SLEEPS = "trap 'echo trap:$?' EXIT; sleep 5; echo on";
const WAITS = "trap 'echo trap:$?' EXIT; sleep 5 & wait; echo on";
const EXITS = "trap 'echo trap; exit 7' EXIT; sleep 5; echo on";
const NO_TRAP = "sleep 5; echo on";
const UNMOVED = "5 0 on trap:0";

test.for([
  ["bash", SLEEPS, "TERM", "1 143 trap:0", "1 143 trap:0"],
  ["bash", SLEEPS, "HUP", "1 129 trap:0", "1 129 trap:0"],
  ["bash", SLEEPS, "USR1", "1 138 trap:0", "1 138 trap:0"],
  ["bash", SLEEPS, "ABRT", "1 134 trap:0", "1 139 trap:0"],
  ["bash", SLEEPS, "PWR", "1 158", UNMOVED],
  ["bash", SLEEPS, "INT", UNMOVED, UNMOVED],
  ["bash", SLEEPS, "QUIT", UNMOVED, UNMOVED],
  ["bash", SLEEPS, "KILL", "1 137", "1 137"],
  ["bash", WAITS, "INT", "1 130 trap:130", "1 130 trap:130"],
  ["bash", EXITS, "TERM", "1 143 trap", "1 143 trap"],
  ["bash", NO_TRAP, "TERM", "1 143", "5 0 on"],
  ["bash", `trap '' EXIT; ${NO_TRAP}`, "TERM", "1 143", "5 0 on"],
  ["bash", "trap 'sleep 2; echo trap' EXIT; while true; do sleep 9; done", "TERM", "3 143 trap", "3 143 trap"],
  ["bash", "trap 'echo begun; sleep 5; echo done' EXIT; true", "TERM", "1 143 begun", "1 143 begun"],
  ["dash", SLEEPS, "TERM", "1 143", UNMOVED],
  ["dash", SLEEPS, "QUIT", "1 131", UNMOVED],
  ["dash", SLEEPS, "INT", "5 130", "5 130 trap:130"],
  ["dash", WAITS, "INT", "1 130", "1 130 trap:130"],
  ["dash", EXITS, "INT", "5 130", "5 7 trap"],
  ["ash", SLEEPS, "TERM", "1 143", UNMOVED],
  ["ash", SLEEPS, "QUIT", UNMOVED, UNMOVED],
  ["ash", SLEEPS, "INT", "5 130", "5 130 trap:130"],
  ["ash", NO_TRAP, "INT", "5 130", "5 130"],
] as const)("%s runs `%s` and gets %s", ([shell, script, name, asChild, asInit]) => {
  expect([outcome(shell, script, name, false), outcome(shell, script, name, true)]).toEqual([asChild, asInit]);
});
