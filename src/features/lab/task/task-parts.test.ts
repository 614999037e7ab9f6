import { labs, taskOf } from "@workbook/labs";
import { expect, test } from "vitest";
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
