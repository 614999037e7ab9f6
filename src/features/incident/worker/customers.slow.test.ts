import { advance, exec, type World } from "@workbook/engine";
import { drawIncident, generate, stageStarter } from "@workbook/labs";
import { expect, test } from "vitest";
import { dataFiles } from "../../../lab-files/generated.ts";
import { VIEW_OPTIONS } from "../../../runtime/protocol/view-request.ts";
import { createLabState, historyOf, type LabState } from "../../../runtime/simulation/lab-state.ts";
import { fork, setHead } from "../../../runtime/simulation/run.ts";
import { serveView } from "../../../pictures/worker/views/serve-view.ts";
import { worldAt } from "../../../runtime/simulation/timeline.ts";

const customersOf = (state: LabState, shown: World) => state.lab.traits.monitor(historyOf(state, shown)).customers;

test("an incident's requests count from the ticket, and every view can draw its cluster", () => {
  const { lab } = generate(drawIncident(dataFiles, { seed: 1, level: 1, cause: 4 }), dataFiles);
  const { world } = stageStarter(lab);
  const held = createLabState(lab, 0, world);
  held.typed = ["sleep 3", "ls"].map((line, command) => ({ command, line, from: held.origin + 1000 * command }));
  const { spans, commandsAt } = customersOf(held, world);
  expect(commandsAt).toEqual([1000]);
  expect(spans.map(({ from, failed }) => [from < 0, failed > 0])).toEqual([
    [true, false],
    [true, true],
  ]);
  const looks = Object.keys(VIEW_OPTIONS).map((name) => serveView(held, world, { name, options: {} }));
  expect(looks.filter(({ kind }) => kind === "failed")).toEqual([]);
});

test("a rewind discards an incident's report", () => {
  const { lab } = generate(drawIncident(dataFiles, { seed: 2, level: 1, cause: 4 }), dataFiles);
  const held = createLabState(lab, 0, stageStarter(lab).world);
  setHead(held, exec(advance(held.head, { for: 5000 }), "report service/api 100%").world);
  const report = (): string => exec(held.head, "cat report.txt").stdout;
  expect(report()).toBe("service/api 100%\n");
  held.past = held.origin + 1000;
  fork(held);
  expect(report()).toBe("");
});

test("slow requests stay slow after the cluster has forgotten them, and after a rewind", () => {
  const { lab } = generate(
    drawIncident(dataFiles, { seed: 1, level: 1, cause: 66, generation: { number: 2, routines: 0 } }),
    dataFiles,
  );
  const { world } = stageStarter(lab);
  const held = createLabState(lab, 0, world);
  const slowIn = (shown: World) =>
    customersOf(held, shown)
      .spans.filter(({ to }) => to > 0)
      .map(({ from, requests, slow }) => [from < 0, slow === requests]);
  // One step that is longer than the cluster remembers.
  setHead(held, advance(world, { for: 400_000 }));
  expect(slowIn(held.head)).toEqual([[true, true]]);
  expect(customersOf(held, held.head).millis).toBeGreaterThan(1000);
  const counted = (shown: World) => customersOf(held, shown).spans.reduce((sum, { requests }) => sum + requests, 0);
  expect(counted(held.head) - counted(world)).toBe(40);
  expect(counted(worldAt(held.timeline, held.origin + 100_000)) - counted(world)).toBe(10);
});
