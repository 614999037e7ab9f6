import { fileURLToPath } from "node:url";
import { expect, test } from "vitest";
import { cases } from "./controllers.ts";
import { readRecording } from "./recording.ts";
import { play, restartControllers } from "./replay.ts";

const DATA = fileURLToPath(new URL("../data/controllers", import.meta.url));

// From 100 on: recorded with test/parity/controllers/record-controllers.ts on 1.34.3 with the gates of 1.36, and the names that hashes give in 1.36.
test.each([...cases(DATA)])("$name: the engine's controllers write what the recorded ones wrote", ({ compare }) => {
  expect(compare()).toBeUndefined();
});

test("controllers that are killed at any moment of a rollout bring it to the same end", () => {
  const recording = readRecording(DATA, "01-deploy-create");
  for (let at = 460; at < 700; at += 20) {
    const { seen } = play(recording, [{ at, change: restartControllers }]);
    const pods = new Set(
      seen
        .filter(({ object, type }) => object.kind === "Pod" && type === "ADDED")
        .map(({ object }) => object.metadata.uid),
    );
    const last = seen.findLast(({ object }) => object.kind === "Deployment");
    const { readyReplicas, replicas } = (last?.object.status ?? {}) as {
      readonly readyReplicas?: number;
      readonly replicas?: number;
    };
    expect([at, pods.size, replicas, readyReplicas]).toEqual([at, 3, 3, 3]);
  }
});
