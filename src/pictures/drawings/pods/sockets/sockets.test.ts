import { exec } from "@workbook/engine";
import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { prepareLab } from "../../../../runtime/simulation/labs/labs.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";

test.each([
  ["portInUse", "8080", "kubectl logs office -c admin"],
  ["testsOther", "8081", "kubectl describe pod office"],
])("%s, with admin on port %s, is covered until %j", (cause, port, command) => {
  const lab = labOf("pods/two-servers-one-port")!;
  const { start } = prepareLab(lab.id);
  const manifest = lab.solution.files["office.yaml"].replace("Port: 8081", "Port: 8080").replace("8081", port);
  const applied = exec(start, `kubectl apply -f - <<'END'\n${manifest}END`).world;
  const { world, terminal: output } = exec(applied, `sleep 30; ${command}`);
  const covered = JSON.stringify(liveDrawing(lab, [start, world]));
  expect(covered).toContain(command);
  expect(covered).not.toContain(cause);
  expect(JSON.stringify(liveDrawing(lab, [start, world], [{ command, output }]))).toContain(cause);
});
