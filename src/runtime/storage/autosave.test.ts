import { afterEach, expect, test } from "vitest";
import { startAutosave } from "./autosave.ts";
import type { SavedMoment } from "./moment-store.ts";
import { type LocalSession, startLocal } from "../../worker/local.ts";
import type { LabMoment } from "../protocol/moment.ts";

const LAB = "probes/slow-starter";
const settled = (): Promise<void> => new Promise((resolve) => void setImmediate(resolve));
const stops: (() => void)[] = [];
const stored: SavedMoment[] = [];

afterEach(() => {
  for (const stop of stops.splice(0)) stop();
  stored.length = 0;
});

function lived(): { readonly session: LocalSession; readonly keeper: ReturnType<typeof startAutosave> } {
  const session = startLocal(LAB);
  const store = (one: SavedMoment): void => void stored.push(one);
  const keeper = startAutosave({ session, moment: () => session.moment(), transcript: { text: "$ \n" }, store });
  stops.push(keeper.stop);
  return { session, keeper };
}

const kept = (): LabMoment | undefined => stored.at(-1)?.moment;

test("a command that has ended is kept at once", async () => {
  const { session } = lived();
  session.command("kubectl create configmap one");
  session.pass(1_000);
  await settled();
  expect(kept()?.typed).toMatchObject([{ line: "kubectl create configmap one", to: expect.any(Number) }]);
  expect(stored.at(-1)?.commands).toEqual(["kubectl create configmap one"]);
});

test("a command that has ended is kept without asking the worker, which a closed tab would not hear", async () => {
  const session = startLocal(LAB);
  const store = (one) => void stored.push(one);
  stops.push(startAutosave({ session, moment: () => new Promise(() => {}), transcript: { text: "" }, store }).stop);
  for (const terminal of [undefined, 1]) {
    session.command(`kubectl create configmap in-${terminal}`, undefined, terminal);
    for (let count = 0; count < 3; count++) session.pass(500);
    await settled();
    expect(kept()?.typed.at(-1)).toMatchObject({ line: expect.stringContaining(`in-${terminal}`) });
  }
});

test("a command is kept while it still runs, and so is a cluster that is stopped", async () => {
  const { session } = lived();
  session.command("kubectl get pods --watch");
  await settled();
  expect(kept()?.typed).toHaveLength(1);
  session.pass(5_000);
  session.setPace(0);
  await settled();
  expect(kept()?.now).toBe((await session.moment())?.now);
});

test("what is on its way to the store when the lab is begun anew does not arrive", async () => {
  const { session, keeper } = lived();
  session.command("kubectl create configmap one");
  keeper.forget();
  await settled();
  expect(kept()).toBeUndefined();
});
