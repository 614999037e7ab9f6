import { readFileSync } from "node:fs";
import { expect, test } from "vitest";

// The sandbox shares /dev with the machine, and nginx deletes its PID file when it exits.
test("no server of the sandbox has a device as its PID file", () => {
  expect(readFileSync(`${import.meta.dirname}/prelude.sh`, "utf8").match(/\bpid \/dev\/\w+/g)).toBeNull();
});
