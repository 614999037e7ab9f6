import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { precomputeLab } from "../../tools/site-data/precompute-lab.ts";
import { createHost } from "../../workbench/worker/host.ts";
import { startAutosave } from "../storage/autosave.ts";
import type { SavedMoment } from "../storage/moment-store.ts";
import { type Cluster, clusterSession } from "./cluster-session.ts";
import { startPrecomputed } from "./precomputed-cluster.ts";
import { createStore } from "./store.ts";

const LAB = "etcd/spare-members";
const PUT = "etcdctl put teapots 4";

const tick = () => new Promise(setImmediate);

/** A session whose worker gets its messages only once the test calls `arrive`. */
async function open() {
  const store = createStore();
  const messages: (() => void)[] = [];
  let host: ReturnType<typeof createHost>;
  const cluster = startPrecomputed(precomputeLab(labOf(LAB)!), store, ({ dispatch }): Cluster => {
    host = createHost(dispatch);
    messages.push(() => host.receive({ kind: "start", lab: LAB, files: {} }));
    return {
      send: (input) => void messages.push(() => host.receive(input)),
      ask: (name, args) =>
        new Promise((resolve) => {
          messages.push(() => resolve({ kind: "done", value: host.queries[name](args as never) as never }));
        }),
    };
  });
  const session = clusterSession(store, cluster);
  const transcript = { text: "" };
  const stored: SavedMoment[] = [];
  session.listen((output) => (transcript.text += output));
  const { stop } = startAutosave({ session, transcript, moment: session.moment, store: (saved) => stored.push(saved) });
  const arrive = async () => {
    for (let step = 0; step < 20; step += 1) {
      for (const handle of messages.splice(0)) handle();
      if (host.queries.typed().length > 0 && step > 0) host.pass(100, () => true);
      await tick();
    }
    stop();
  };
  const enter = (line: string) => (session.command(line), tick());
  await tick();
  return { session, transcript, stored, arrive, enter, frame: () => store.state().frame! };
}

test("a first command is answered and stored before the engine is there, and is not printed twice", async () => {
  const { session, transcript, stored, arrive, enter, frame } = await open();
  const before = await session.picture([]);
  await enter(PUT);
  expect(transcript.text).toBe("OK\n");
  expect(stored.at(-1)?.commands).toEqual([PUT]);
  expect(await session.picture([])).not.toEqual(before);
  const counts: number[] = [];
  session.subscribe(() => counts.push(frame().ended));
  await arrive();
  expect(transcript.text).toBe("OK\n");
  expect(new Set(counts)).toEqual(new Set([1]));
});

test.each([
  ["a first", []],
  ["a second", [PUT]],
])("%s command that only the engine can answer waits for it, and says so", async (_, earlier) => {
  const { transcript, arrive, enter, frame } = await open();
  for (const line of [...earlier, "etcdctl get teapots --print-value-only"]) await enter(line);
  expect(frame().awaitsEngine).toBe(true);
  await arrive();
  expect(transcript.text).toBe(earlier.length > 0 ? "OK\n4\n" : "5\n");
  expect(frame().awaitsEngine).toBeUndefined();
});

test("a precomputed command is not used after another input", async () => {
  const { transcript, session, enter } = await open();
  session.write("notes.txt", "mine");
  await enter(PUT);
  expect(transcript.text).toBe("");
});

test("starting over before the engine is there takes the first command back", async () => {
  const { session, stored, arrive, enter, frame } = await open();
  await enter(PUT);
  session.reset();
  await arrive();
  expect(frame().typed).toEqual([]);
  expect(stored.at(-1)?.commands).toEqual([]);
});
