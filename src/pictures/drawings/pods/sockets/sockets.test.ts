import { exec } from "@workbook/engine";
import { prepare } from "@workbook/labs";
import { expect, test } from "vitest";
import { officePod, twoServersLab } from "../../../../../test/labs/small-labs.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";
import type { Sketch } from "../../sketch/model.ts";
import { faultsIn } from "../../../../../test/labs/sketch-faults.ts";

const lab = twoServersLab();
const { start } = prepare(lab);

test.each([
  [8080, 8080, "admin: crashes: port 8080 is in use"],
  [8081, 8080, "admin's probe: tests shop instead"],
  [8081, 8081, undefined],
])("if admin listens on %i and is probed on %i, the fault is %s", (listensOn, probedOn, fault) => {
  const applied = exec(start, `kubectl apply -f - <<'END'\n${officePod(listensOn, probedOn)}END`).world;
  expect(faultsIn(liveDrawing(lab, [start, exec(applied, "sleep 30").world]))[0]).toBe(fault);
});

test("the picture of a Pod that is not applied yet does not say which ports it wants", () => {
  const { diagram } = liveDrawing(lab, [start])!.snapshot.pictures[0] as Sketch;
  expect(diagram?.links.map(({ from }) => from)).toEqual(["service 80", "service 81"]);
});
