import { expect, test } from "vitest";
import { chooseStartState } from "../storage/start-state.ts";
import { startLocal } from "../../worker/local.ts";
import { type LabMoment, packMoment, readMoment, unpackMoment } from "./moment.ts";

async function lived(): Promise<LabMoment> {
  const session = startLocal("probes/slow-starter");
  session.command("kubectl apply -f app.yaml");
  session.setPace(20);
  session.pass(3000);
  const moment = await session.moment({ isShared: true });
  if (moment === undefined) throw new Error("no moment");
  return moment;
}

test("a moment fits into a link and comes out of it unchanged", async () => {
  const moment = await lived();
  const text = await packMoment(moment);
  expect(text).toMatch(/^[\w-]+$/);
  expect(text.length).toBeLessThan(2_000);
  expect(await unpackMoment(text)).toEqual(moment);
});

test.each([
  ["no letters of a link", "%%%"],
  ["not deflated", "AAAA"],
  ["cut short", "q1YqTs5ITcxVslJQ"],
  ["empty", ""],
])("a damaged link has no moment in it: %s", async (_, text) => {
  expect(await unpackMoment(text)).toBeUndefined();
});

test("a link that unpacks to too much is refused", async () => {
  const moment = { ...(await lived()), lab: "x".repeat(2_000_000) };
  expect(await unpackMoment(await packMoment(moment))).toBeUndefined();
});

test.each([
  ["no JSON", "{"],
  ["another schema", `{"schema":"workbook.moment/v9"}`],
  ["a broken input", `{"schema":"workbook.moment/v1","lab":"a","version":1,"steps":1,"now":1,"typed":[],"inputs":[7]}`],
  [
    "an endless time",
    `{"schema":"workbook.moment/v1","lab":"a","version":1,"steps":1,"now":1e12,"typed":[],"inputs":[]}`,
  ],
])("stored text that is no moment is refused: %s", (_, text) => {
  expect(readMoment(text)).toBeUndefined();
});

const DAY = 86_400_000;

test.each([
  ["incident/a", 9 * DAY, 10 * DAY, true],
  ["incident/a", 9 * DAY, 12 * DAY, false],
  ["incident/a", 90 * DAY, 90 * DAY, false],
  ["probes/slow-starter", 9 * DAY, 9 * DAY, false],
])("a history of %s from %d to %d ms is within the limit: %s", (lab, at, now, isRead) => {
  const inputs = [{ kind: "command", line: "ls", at, step: 1 }];
  const moment = { schema: "workbook.moment/v1", lab, version: 1, steps: 1, now, typed: [], inputs };
  expect(readMoment(JSON.stringify(moment)) !== undefined).toBe(isRead);
});

test("days between a lab's start and the first input are not simulated", async () => {
  const moment = await lived();
  const inputs = moment.inputs.map((input) => ({ ...input, at: input.at + 3 * DAY }));
  const { frame } = startLocal(moment.lab, {}, { ...moment, inputs, typed: [], now: moment.now + 3 * DAY }).state();
  expect(frame?.now).toBe(moment.now - moment.inputs[0].at);
});

async function openedWith(input: object): ReturnType<typeof chooseStartState> {
  const inputs = [{ step: 0, at: 0, ...input }];
  const moment = { schema: "workbook.moment/v1", lab: "a", version: 1, steps: 1, now: 1, typed: [], inputs };
  return chooseStartState({
    lab: "a",
    link: await packMoment(moment as LabMoment),
    kept: undefined,
    commands: undefined,
  });
}

test.each([
  { kind: "request", request: {} },
  { kind: "request", request: { method: "GET", path: "/" }, as: {} },
  { kind: "fault", fault: { kind: "unknown" } },
  { kind: "fault", fault: { kind: "constructor" } },
  { kind: "fault", fault: { kind: "kill" } },
  { kind: "fault", fault: { kind: "traffic" } },
  { kind: "fault", fault: { kind: "traffic", client: { name: "a" } } },
  { kind: "fault", fault: { kind: "partition", id: "a", between: 1 } },
  { kind: "fault", fault: { kind: "command", line: 7 } },
])("a link with the input %j is unreadable", async (input) => {
  expect(await openedWith(input)).toMatchObject({ isFromLink: false, isLinkUnreadable: true });
});

test.each([
  { kind: "command", line: "kubectl scale deployment web --replicas 20000" },
  { kind: "file", path: "a.yaml", text: "spec:\n  replicas: 20000\n" },
  { kind: "request", request: { method: "PATCH", path: "/", body: { spec: { replicas: 20_000 } } }, as: null },
])("a link with the input %j is refused with its position", async (input) => {
  expect(await openedWith(input)).toMatchObject({ isFromLink: false, linkExcess: { step: 1, replicas: 20_000 } });
});

test("a moment that names no engine is read as one of the first", () => {
  const stored = { schema: "workbook.moment/v1", lab: "a/b", version: 1, inputs: [], steps: 0, now: 0, typed: [] };
  expect(readMoment(JSON.stringify(stored))).toEqual({ ...stored, engineVersion: "0.1.0" });
});
