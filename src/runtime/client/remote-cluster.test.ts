import { expect, test, vi } from "vitest";
import { after, fakeWorkers } from "../../../test/sessions/fake-workers.ts";
import { createHost } from "../../workbench/worker/host.ts";
import { playgroundOf } from "../protocol/playground.ts";
import { startAutosave } from "../storage/autosave.ts";
import type { SavedMoment } from "../storage/moment-store.ts";
import { startRemote } from "./remote.ts";
import { noticesText } from "../../text/notices.ts";

const GOOD = "kubectl create configmap good";
const STUCK_AT_ONCE = "kubectl create configmap at-once";
const STUCK_LATER = "kubectl create configmap later";

/** Real clusters in workers that get stuck: in one command, and when time passes after another. */
async function setUp(moment?: SavedMoment["moment"], isLevel = false) {
  let isAlwaysStuck = false;
  const workers = fakeWorkers((self) => {
    const host = createHost((event) => self.post(event));
    const inputs = ["start", "write", "pace"].map((kind) => [kind, host.receive]);
    const clock = setInterval(() => {
      if (self.state !== "working") clearInterval(clock);
      else if (isAlwaysStuck || host.queries.typed().includes(STUCK_LATER)) self.state = "stuck";
    }, 7000);
    return {
      ...host.queries,
      ...Object.fromEntries(inputs),
      command: (input) => (input.line === STUCK_AT_ONCE ? (self.state = "stuck") : host.receive(input)),
      stop: () => {},
      follow: () => self.spend(120_000),
    };
  });
  vi.stubGlobal("requestAnimationFrame", () => {});
  const session = startRemote({ lab: playgroundOf("first-steps"), files: {}, moment, isLevel });
  const transcript = { text: "" };
  const stored: SavedMoment[] = [];
  session.listen((output) => (transcript.text += output));
  startAutosave({
    session,
    moment: session.moment,
    transcript,
    store: (saved) => stored.push(saved),
    holdsFiles: true,
  });
  const wait = (seconds: number) => vi.advanceTimersByTimeAsync(seconds * 1000);
  const enter = async (...lines: string[]) => {
    for (const line of lines) {
      session.command(line);
      await wait(0.1);
    }
  };
  await wait(0.1);
  const states = () => workers.map(({ state }) => state);
  return { session, transcript, stored, wait, enter, states, stickAlways: () => (isAlwaysStuck = true) };
}

test.each([STUCK_AT_ONCE, STUCK_LATER])("a cluster that is stuck after `%s` goes on without it", async (line) => {
  const { session, transcript, stored, wait, enter, states } = await setUp();
  await enter(GOOD);
  session.write("before.yaml", "a");
  await enter(line);
  await wait(15);
  session.write("meanwhile.yaml", "b");
  const { ended } = session.state().frame!;
  const typed = session.typed();
  const files: unknown[] = [];
  session.subscribe(() => files.push(session.state().frame?.files));
  expect(await after(30, typed)).toEqual([GOOD]);
  expect(transcript.text).toContain(noticesText.restarted({ seconds: 30 }));
  expect(session.state()).toMatchObject({ status: "ready", frame: { ended: ended + 1, isBusy: false } });
  expect(files[0]).toMatchObject({ "before.yaml": "a", "meanwhile.yaml": "b" });
  await enter("kubectl get configmaps -o name");
  expect(transcript.text).toMatch(/\nconfigmap\/good\nconfigmap\/kube-root-ca.crt\n$/);
  expect(states()).toEqual(["ended", "working"]);

  const reloaded = await setUp(stored.at(-1)?.moment);
  await reloaded.wait(60);
  expect(reloaded.states()).toEqual(["working"]);
  expect(reloaded.session.state().frame?.files).toEqual(files[0]);
});

test("a stored history that gets stuck again after a reload loses its cause", async () => {
  const first = await setUp();
  await first.enter(GOOD, STUCK_LATER, "kubectl get pods");
  const { session, transcript, stored, wait } = await setUp(first.stored.at(-1)?.moment);
  await wait(45);
  expect(transcript.text).toContain(`# Taken back: ${STUCK_LATER}`);
  expect([session.state().frame?.typed, stored.at(-1)?.commands]).toEqual([[GOOD], [GOOD]]);
});

test("a cluster that is stuck whatever it has run fails with the reason, and keeps most of its history", async () => {
  const { session, stored, wait, enter, stickAlways } = await setUp();
  await enter(GOOD, `${GOOD}-2`, `${GOOD}-3`, `${GOOD}-4`);
  stickAlways();
  await wait(600);
  expect(session.state()).toMatchObject({ status: "failed", error: expect.stringContaining("no progress for 30 s") });
  expect(stored.at(-1)?.commands).toEqual([GOOD, `${GOOD}-2`]);
});

test("a chapter's commands may take minutes, and a closed session leaves no worker", async () => {
  const { session, wait, states } = await setUp();
  session.follow([], 1);
  await wait(125);
  expect(states()).toEqual(["working"]);
  session.close();
  expect([await after(60, session.typed()), states()]).toEqual(["pending", ["ended"]]);
});

test("the next session gets a kept worker, and nothing of the one before it", async () => {
  const { session, wait, states } = await setUp(undefined, true);
  session.command(GOOD);
  session.close();
  const next = startRemote({ lab: playgroundOf("first-steps"), files: {} });
  let output = "";
  next.listen((text) => (output += text));
  session.command(`${GOOD}-2`);
  await wait(1);
  expect([output, await after(1, next.typed()), states()]).toEqual(["", [], ["working"]]);
  expect(await after(60, session.typed())).toBe("pending");
});

test("a stuck worker is not kept", async () => {
  const { session, wait, enter, states } = await setUp(undefined, true);
  await enter(STUCK_AT_ONCE);
  await wait(10);
  session.close();
  expect(states()).toEqual(["ended"]);
});
