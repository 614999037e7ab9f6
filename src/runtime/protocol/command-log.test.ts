import { expect, test } from "vitest";
import { commandLines, type CommandLog, commandsUntil, withEnd, withInterrupt, withStart } from "./command-log.ts";

function typed(): CommandLog {
  const first = withEnd(withStart([], { command: 1, line: "kubectl apply -f a.yaml", from: 100 }), 1, 140);
  const interrupted = withInterrupt(withStart(first, { command: 2, line: "kubectl get pods -w", from: 500 }), 2);
  const watch = withEnd(interrupted, 2, 5000);
  const third = withEnd(withStart(watch, { command: 3, line: "kubectl wait pod/a", from: 5640 }), 3, 9000);
  return withStart(third, { command: 4, line: "kubectl get pods", from: 9500 });
}

test("the time between two commands becomes a sleep, an interrupt becomes a timeout", () => {
  expect(commandLines(typed(), 0)).toEqual([
    "sleep 0.1",
    "kubectl apply -f a.yaml",
    "sleep 0.36",
    "timeout 4.5 kubectl get pods -w",
    "sleep 0.64",
    "kubectl wait pod/a",
    "sleep 0.5",
    "kubectl get pods",
  ]);
});

test("going back in time takes back what was typed later", () => {
  expect(commandLines(commandsUntil(typed(), 5000), 0)).toEqual([
    "sleep 0.1",
    "kubectl apply -f a.yaml",
    "sleep 0.36",
    "timeout 4.5 kubectl get pods -w",
  ]);
});

test("a pause before the first command counts too", () => {
  expect(commandLines(withStart([], { command: 1, line: "ls", from: 3000 }), 1000)).toEqual(["sleep 2.0", "ls"]);
});
