import { readFileSync } from "node:fs";
import { digest, ENGINE_VERSION, HELP_PATH, type Recording, replay } from "@workbook/engine";
import { expect, test, vi } from "vitest";
import { createHost } from "../../src/workbench/worker/host.ts";
import { type LocalSession, startLocal } from "../../src/worker/local.ts";
import { type LabMoment, readMoment, unpackMoment } from "../../src/runtime/protocol/moment.ts";
import { manualsOf } from "../../src/runtime/simulation/manuals.ts";

// Only a browser's worker loads them.
vi.mock(import("../../src/runtime/simulation/manuals.ts"));

const LAB = "probes/slow-starter";

async function worked(): Promise<{ readonly session: LocalSession; readonly moment: LabMoment }> {
  const session = startLocal(LAB);
  for (const line of ["kubectl create configmap one", "kubectl get pods --watch", "kubectl create configmap two"]) {
    session.command(line);
    session.pass(2000);
    session.interrupt();
    session.pass(500);
  }
  const moment = await session.moment({ isShared: true });
  if (moment === undefined) throw new Error("no moment");
  return { session, moment };
}

function printed(session: LocalSession, line: string): string {
  let text = "";
  session.listen((output) => (text += output));
  session.command(line);
  return text;
}

const isDifferent = (moment: LabMoment): unknown => startLocal(LAB, {}, moment).state().frame?.isReplayDifferent;

test("a link names its engine, and its digest is compared", async () => {
  const { moment } = await worked();
  expect(moment.engineVersion).toBe(ENGINE_VERSION);
  expect(isDifferent(moment)).toBe(false);
  expect(isDifferent({ ...moment, digest: "0000000000000000" })).toBe(true);
});

test("a moment from another engine and another set-up keeps its commands and their effects", async () => {
  const { session, moment } = await worked();
  const { digest: _, ...kept } = moment;
  const old: LabMoment = {
    ...kept,
    engineVersion: "0.0.1",
    version: moment.version + 1,
    steps: 3 * moment.steps,
    inputs: moment.inputs.map((input) => ({
      ...input,
      step: 3 * input.step,
      ...(input.kind === "interrupt" ? { command: input.command + 2 } : {}),
    })),
    typed: moment.typed.map((one) => ({ ...one, command: one.command + 2 })),
  };
  const again = startLocal(LAB, {}, old);
  expect(again.state().frame).toMatchObject({ isReplayDifferent: true, now: session.state().frame?.now });
  const before = await session.typed();
  expect(printed(again, "kubectl get configmap one two -o name")).toBe("configmap/one\nconfigmap/two\n");
  expect((await again.typed()).slice(0, before.length)).toEqual(before);
});

test("the link that 0.1.0 wrote still creates its Pod", async () => {
  const link = readFileSync(new URL("../released/stored/share-link.txt", import.meta.url), "utf8");
  const session = startLocal(LAB, {}, await unpackMoment(link.trim().split("#at=")[1] ?? ""));
  expect(session.state().frame?.files["app.yaml"]).toContain("failureThreshold: 21");
  expect(printed(session, "kubectl get pods -o name")).toMatch(/^pod\/app-/);
});

test("the playground that 0.2.0 shared has the same Pods", async () => {
  const link = readFileSync(new URL("../released/stored-0.2.0/playground-link.txt", import.meta.url), "utf8");
  const session = startLocal("play/free", {}, await unpackMoment(link.trim().split("#at=")[1] ?? ""));
  expect(printed(session, "kubectl get pods -o name")).toMatch(/-8c78l\s.*-rhbf9\s.*-tq7nq\s/s);
  const again = startLocal("play/free", {}, await session.moment());
  expect(printed(again, "kubectl get pods -o name")).toMatch(/-8c78l\s.*-rhbf9\s.*-tq7nq\s/s);
  again.reset();
  expect(printed(again, "kubectl get deployments -n kube-system -o name")).toContain("metrics-server");
});

test("commands that were saved without a cluster rebuild it", async () => {
  const commands = await (await worked()).session.typed();
  const again = startLocal(LAB, {}, undefined, commands);
  expect(await again.typed()).toEqual(commands);
  expect(printed(again, "kubectl get configmap one two -o name")).toBe("configmap/one\nconfigmap/two\n");
});

test.each([undefined, { [HELP_PATH]: "{}" }])("a recording holds the digest of its replay (help: %j)", (manuals) => {
  vi.mocked(manualsOf).mockReturnValueOnce(manuals);
  const host = createHost(() => {});
  host.receive({ kind: "start", lab: LAB, files: {} });
  host.receive({ kind: "command", line: "kubectl apply -f app.yaml" });
  const recording = JSON.parse(host.queries.recording()) as Recording & { readonly digest: string };
  expect(digest(replay(recording))).toBe(recording.digest);
});

test.each([{ kind: "command" }, { kind: "unknown" }, { kind: "command", line: "ls", at: 1e12 }])(
  "a moment with the input %j is refused",
  async (damage) => {
    const inputs = [{ at: 1, step: 1, ...damage }];
    expect(readMoment(JSON.stringify({ ...(await worked()).moment, inputs }))).toBeUndefined();
  },
);
