import { labs, taskOf, words } from "@workbook/labs";
import { expect, test } from "vitest";
import { benchCard } from "../../../../cards/lab-cards.ts";
import { listSteps } from "./steps.ts";
import { partsOfTask } from "./task-parts.ts";

test.each([
  ["Try:\n\n```sh\nls\npwd\n```\n\nThen go on.", ["ls\npwd"]],
  ["Try:\n\n`curl $HOST`\n\n`kubectl get pods`\n", ["curl $HOST", "kubectl get pods"]],
  ["Look.\n\n`kubectl logs` must work.\n\n`https://example.com`", []],
])("the task %j can run %j", (task, expected) => {
  expect(partsOfTask(task).flatMap(({ commands }) => commands ?? [])).toEqual(expected);
});

test("a task says to log in before it offers to run a node's command", () => {
  const early = labs.filter(({ id }) => /```sh\nip /.test(taskOf(id).split("ssh ")[0]));
  expect(early.map(({ id }) => id)).toEqual([]);
});

test("a command that ends a step can be run", () => {
  const steps = labs.flatMap((lab) => listSteps(benchCard(lab, words, 0, labs)));
  const parts = steps.flatMap(({ text = "" }) => partsOfTask(text));
  expect(parts.flatMap(({ markdown }) => /\n\n`[^`]+`$/.exec(markdown) ?? [])).toEqual([]);
});
