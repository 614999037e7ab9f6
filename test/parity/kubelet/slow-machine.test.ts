// A recording has the times of its machine, and chance. The replay must take both from it: a run of the engine on another machine is the same run.
import { describe, expect, test } from "vitest";
import type { Spec } from "./one-node.ts";
import { recordOnSlowMachine, type Scenario } from "./slow-machine.ts";
import { compareRecording } from "./kubelet.ts";

const of = (script: string, more: Spec = {}): Spec => ({
  name: "c",
  image: "busybox:1.36",
  command: ["sh", "-c", script],
  ...more,
});
const pod = (container: Spec, more: Spec = {}): Spec => ({ containers: [container], ...more });
const DEAF = "trap '' TERM; while true; do sleep 0.2; done";

const GONE = {
  millis: 90,
  problem:
    'failed to pull and unpack image "localhost:5000/gone:1": failed to resolve image: localhost:5000/gone:1: not found',
};
const NO_NAME_SERVER = {
  millis: 10_010,
  problem: 'failed to pull and unpack image "registry.invalid/x:1": dial tcp: lookup registry.invalid: i/o timeout',
};

const scenarios: Readonly<Record<string, Scenario>> = {
  "a program that ends well, once and again": {
    pods: {
      never: pod(of("sleep 1"), { restartPolicy: "Never" }),
      always: pod(of("sleep 1")),
      fast: pod(of("exit 0")),
    },
    seconds: 50,
  },
  "a deadline": {
    pods: { dead: pod(of(DEAF), { activeDeadlineSeconds: 8, terminationGracePeriodSeconds: 3 }) },
    seconds: 20,
  },
  "images of a registry": {
    pods: {
      ok: pod(of("sleep 600", { image: "localhost:5000/ok:1" })),
      gone: pod(of("sleep 600", { image: "localhost:5000/gone:1" })),
      never: pod(of("sleep 600", { image: "absent:1", imagePullPolicy: "Never" })),
    },
    pulls: {
      "localhost:5000/ok:1": [{ millis: 4100, sizeBytes: 2_222_878 }],
      "localhost:5000/gone:1": [GONE, GONE, GONE, GONE, GONE, GONE],
    },
    seconds: 60,
  },
  "a name server that never answers": {
    pods: {
      x: pod(of("sleep 600", { image: "registry.invalid/x:1" })),
      y: pod(of("sleep 600", { image: "registry.invalid/y:1" })),
    },
    pulls: Object.fromEntries(
      ["x", "y"].map((it) => [`registry.invalid/${it}:1`, Array.from({ length: 9 }, () => NO_NAME_SERVER)]),
    ),
    seconds: 90,
  },
  "config that is missing": {
    pods: {
      env: pod(of("sleep 600", { envFrom: [{ configMapRef: { name: "none" } }] })),
      volume: pod(of("sleep 600"), { volumes: [{ name: "v", secret: { secretName: "none" } }] }),
    },
    seconds: 40,
  },
  "a deletion": {
    pods: { deaf: pod(of(DEAF)), polite: pod(of("trap 'exit 0' TERM; while true; do sleep 0.2; done")) },
    deletion: { at: 4000, graceSeconds: 5 },
    seconds: 15,
  },
  "a full volume": {
    pods: {
      disk: pod(
        of("sleep 3; dd if=/dev/zero of=/s/f bs=1M count=20; sleep 600", {
          volumeMounts: [{ name: "s", mountPath: "/s" }],
        }),
        {
          terminationGracePeriodSeconds: 1,
          volumes: [{ name: "s", emptyDir: { sizeLimit: "5Mi" } }],
        },
      ),
    },
    seconds: 130,
  },
};

describe.each(Object.entries(scenarios))("%s", (_, scenario) => {
  test.each([1, 2, 3])("on machine %i", (seed) => {
    expect(compareRecording(recordOnSlowMachine(scenario, seed))).toBeUndefined();
  });
});
