import { exec } from "@workbook/engine";
import { labOf } from "@workbook/labs";
import { expect, test } from "vitest";
import { prepareLab } from "../../../../runtime/simulation/labs/labs.ts";
import { liveDrawing } from "../../../worker/lab-picture/live.ts";

function drawWithAdminOn(port: string, command: string): string {
  const lab = labOf("pods/two-servers-one-port")!;
  const { start } = prepareLab(lab.id);
  const manifest = lab.solution.files["office.yaml"].replace("Port: 8081", "Port: 8080").replace("8081", port);
  const applied = exec(start, `kubectl apply -f - <<'END'\n${manifest}END`).world;
  const { world, terminal: output } = exec(applied, `sleep 30; ${command}`);
  return JSON.stringify(liveDrawing(lab, [start, world], [{ command, output }]));
}

test("why a container crashes is covered until its log is read", () => {
  const command = "kubectl logs office -c admin";
  const covered = drawWithAdminOn("8080", "date");
  expect(covered).toContain(command);
  expect(covered).not.toContain("portInUse");
  expect(drawWithAdminOn("8080", command)).toContain("portInUse");
});

test("where a probe leads after the learner's change is not covered", () => {
  expect(drawWithAdminOn("8081", "date")).toContain("testsOther");
});
